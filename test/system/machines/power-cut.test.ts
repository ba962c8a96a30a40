/**
 * The power fails in the middle of flashing, on a machine with a disk that loses what wasn't synced. The old release,
 * or the new one when all of it was there, starts at the next boot, whole; and flashing again succeeds.
 *
 * Three points here; ROOST_POWER_CUTS=20 tries twenty: two of three while the release is copied.
 */

import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { makeMachine } from './machine.ts';
import { poll } from './poll.ts';
import { flashLines, shortenTrials, tinyRelease } from './tiny-firmware.ts';

const scratch = scratchFolder();
const CUTS = Number(process.env.ROOST_POWER_CUTS ?? 3);

/** Random content is neither linked from an earlier release nor copied in an instant. */
const largeRelease = (version: string) =>
  tinyRelease(scratch, version, 'runs', randomBytes(6_000_000).toString('base64'));

test(`a board boots a complete release after power cuts at ${CUTS} points of flashing`, {
  timeout: CUTS * 300_000,
}, async () => {
  const board = makeMachine({ diskMegabytes: 1500 });
  shortenTrials(board);
  await board.boot();
  const first = await board.exec(flashLines(board, scratch, tinyRelease(scratch, '1.0.1')));
  expect(first).toMatchObject({ code: 0 });
  const readsCurrent = () => board.run('basename $(readlink /opt/roost/current/release)');

  const before = performance.now();
  const whole = await board.exec(flashLines(board, scratch, largeRelease('1.0.2')));
  expect(whole).toMatchObject({ code: 0 });
  const wholeMs = performance.now() - before;
  const [, from, to] = /copied in (\S+) (\S+)/.exec(whole.stderr) ?? [];
  const copyMs = (Number(to) - Number(from)) * 1000;
  expect(copyMs).toBeGreaterThan(0);
  let running = await readsCurrent();

  const random = new RandomStream(SEED, 'power cuts');
  for (let cut = 0; cut < CUTS; cut++) {
    const next = largeRelease(`1.1.${cut}`);
    // What is sent is on the disk before: only what the guard writes can be lost.
    const lines = flashLines(board, scratch, next);
    await board.run('sync');
    // Two of three while it is copied; the third while it is switched and tried.
    const share = (cut + random.between(0, 1)) / CUTS;
    const afterMs = Math.round(
      cut % 3 < 2 ? share * copyMs * 1.2 : copyMs + share * (wholeMs - copyMs),
    );
    const flashing = board.exec(lines);
    await sleep(afterMs);
    await board.powerCut();
    await flashing;
    await board.boot();
    const isWell = async () =>
      (await board.exec('systemctl is-active roost-robot')).stdout === 'active\n' &&
      (await board.run('/opt/roost/guard/slots result')) !== 'trial';
    await poll(`the member runs after a cut at ${afterMs} ms`, isWell);
    await board.run('cd /opt/roost/current/release && sha256sum --strict --quiet -c SHA256SUMS');
    const now = await readsCurrent();
    expect([running, next.id]).toContain(now);
    process.stderr.write(
      `power cut ${cut + 1} of ${CUTS}, after ${afterMs} ms (copying takes ${Math.round(copyMs)}, all ${Math.round(wholeMs)}): ${now === running ? 'the old' : 'the new'} release runs\n`,
    );
    const again = await board.exec(flashLines(board, scratch, next));
    expect(again, again.stderr).toMatchObject({ code: 0 });
    running = await readsCurrent();
    expect(running).toBe(next.id);
  }
});
