/** Matching replies to commands that have no transaction. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseCommand } from '../../../firmware/telemetry/index.ts';
import { SEED } from '../../support/seed.ts';
import { MonitorStage, START_MS } from './stage.ts';

const HOLD = 'robots/r1/cmd/hold';

function reply(stage: MonitorStage, error: string | null): void {
  stage.hear(`${HOLD}/reply`, { status: error ? 'error' : 'ok', error, transaction: null });
}

function results({ history, nowMs }: MonitorStage): string[] {
  history.flush();
  const { commands } = history.queries.commands({ fromMs: START_MS, toMs: nowMs });
  return commands.map(({ outcome, error }) => error ?? outcome).reverse();
}

test('each command of a burst gets its own result, although refusals overtake', async () => {
  const payload = fc.constantFrom<object>(
    {},
    { pad: 'p2' },
    { pad: 'p9' },
    { reason: 'a\nb' },
    { why: 'x' },
    { transaction: 'x'.repeat(65) },
  );
  const property = fc.property(fc.array(payload, { minLength: 2 }), (payloads) => {
    const stage = new MonitorStage();
    const errors = payloads.map((one) => {
      stage.hear(HOLD, one);
      const parsed = parseCommand('hold', Buffer.from(JSON.stringify(one)));
      if ('error' in parsed) return parsed.error;
      return parsed.pad === 'p9' ? 'unknown pad p9; use one of p1, p2' : null;
    });
    for (const error of errors.toSorted((a, b) => Number(!a) - Number(!b))) reply(stage, error);
    expect(results(stage)).toEqual(errors.map((error) => error ?? 'ok'));
  });
  await fc.assert(property, { seed: SEED, numRuns: 30 });
});

test('the refusal of a busy member belongs to the first command beyond its limit', () => {
  const stage = new MonitorStage();
  const busy = 'too many commands are in progress; try again later';
  for (let count = 0; count < 18; count += 1) stage.hear(HOLD, {});
  for (const error of [busy, ...Array(17).fill(null)]) reply(stage, error);
  expect(results(stage)).toEqual([...Array(16).fill('ok'), busy, 'ok']);
});

test('a command does not expire together with an earlier one that was lost', async () => {
  const stage = new MonitorStage();
  for (const pauseMs of [4000, 3000, 0]) {
    stage.hear(HOLD, {});
    await stage.wait(pauseMs);
  }
  for (const error of [null, 'already on hold']) reply(stage, error);
  expect(results(stage)).toEqual(['no-answer', 'ok', 'already on hold']);
});
