/** The first page that an owner reads. test/system/machines/first-charge.test.ts follows its steps. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const page = readFileSync(new URL('../../docs/start/first-charge.md', import.meta.url), 'utf8');

test('"First charge" has at most 871 words, and no protocol terms', () => {
  expect(page.trim().split(/\s+/).length).toBeLessThanOrEqual(871);
  expect(page).not.toMatch(/\b(token(?!=)|lease|vote|epoch)/i);
});
