import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { numberOf } from '../../../firmware/store/counted-state.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { SEED } from '../../../support/seed.ts';
import { until } from '../../../support/until.ts';

const folder = scratchFolder();

test('kill -9 during a save leaves the complete old or new state', async () => {
  const script = join(import.meta.dirname, '../../../firmware/store/save-forever.ts');
  const random = new RandomStream(SEED, 'kill times');
  let next = 1;
  for (let round = 0; round < 12; round++) {
    const child = spawn(process.execPath, [script, folder, String(next)]);
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.stdout.on('data', (chunk) => {
      output += chunk;
    });
    await until('the first save', () => output.includes('\n'), 60_000);
    await sleep(random.between(0, 20));
    child.kill('SIGKILL');
    await new Promise((resolve) => child.once('close', resolve));
    const acknowledged = Number(output.slice(0, output.lastIndexOf('\n')).split('\n').at(-1));
    const found = numberOf(Uint8Array.from(readFileSync(join(folder, 'r1.state'))));
    expect(found).toBeGreaterThanOrEqual(acknowledged);
    next = found + 1;
  }
  expect(next).toBeGreaterThan(12);
});
