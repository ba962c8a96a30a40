/** Whoever reads a fault of a pad in the log finds it, word for word, in docs/run/alarms.md. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { PAD_MESSAGES } from '../../hardware/pad/pad-messages.ts';

const root = join(import.meta.dirname, '../..');
const page = readFileSync(join(root, 'docs/run/alarms.md'), 'utf8');

/** As on the page: N for a number, PIN for a pin. */
const said: readonly string[] = Object.values(PAD_MESSAGES).map((labels) => {
  if (typeof labels === 'string') return labels;
  const text = (labels as (...values: unknown[]) => string)(
    ...(labels === PAD_MESSAGES.unread ? [['PIN']] : [1.5, 3]),
  );
  return text.replaceAll(/\d+(\.\d+)?/g, 'N');
});

test.each(said)('fault: %s', (text) => {
  expect(page).toContain(`| ${text} |`);
});

test('the alarms of the role, too', () => {
  const source = readFileSync(join(root, 'src/roles/pad-alarms.ts'), 'utf8');
  const alarms = [...source.matchAll(/^const [A-Z_]+ = '(.+)';$/gm)].map(([, text]) => text);
  expect(alarms.length).toBeGreaterThan(1);
  for (const alarm of alarms) expect(page).toContain(`| ${alarm} |`);
});

test('what is wrong with a current sensor, too', () => {
  const source = readFileSync(join(root, 'hardware/drivers/current.ts'), 'utf8');
  const problems = [...source.matchAll(/`\$\{name\} ([^`]+)`/g)].map(([, text]) => text);
  expect(problems.length).toBeGreaterThan(1);
  for (const problem of problems) expect(page).toContain(`| the current sensor at A0 ${problem} |`);
});
