/** Runs that broke a promise once, shrunk to a script: each keeps all of them now. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { readScenario } from '../../sim/file/read.ts';
import { run } from '../../sim/run/run.ts';
import { sampled } from '../support/campaign.ts';

const FOLDER = join(import.meta.dirname, 'regressions');

sampled(test).each(readdirSync(FOLDER))('%s violates no guarantee', (name) => {
  const { failure, entries } = run(readScenario(join(FOLDER, name), []), { crypto: nodeCrypto });
  expect(failure).toBeNull();
  expect(entries).toBeGreaterThan(0);
});
