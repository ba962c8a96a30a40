/** Times that are too short for a medium or a disk only make a swarm slower: everybody is admitted all the same. */
import { describe, expect, test } from 'vitest';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { inCampaign, sampled } from '../support/campaign.ts';
import { makeStage, type Stage, type StageOptions } from './stage.ts';

const MINUTE_MS = 60_000;
/** One hop over Mosquitto on the same host. */
const QUICK_MS = RADIO_PROFILES.lan.hopMs;

/** A swarm with the timing of a local network, on a medium and on disks that take as long as they like. */
function slowStage(hopMs: number, saveMs: number, options: StageOptions = {}): Stage {
  const stage = makeStage({ speed: 60, radio: { ...RADIO_PROFILES.lan, hopMs }, ...options });
  for (const host of stage.swarm.hosts) slowDown(host, saveMs);
  return stage;
}

function slowDown({ disk }: Stage['swarm']['hosts'][number], saveMs: number): void {
  const save = disk.save.bind(disk);
  disk.save = (bytes, _takesMs, done) => save(bytes, saveMs, done);
}

describe('all robots are admitted although', () => {
  sampled(test).each([
    ['frames and saves are both slow', 80, 100],
    ['frames take 80 ms', 80, 1],
    ['frames take 250 ms', 250, 1],
    ['a save takes 80 ms', QUICK_MS, 80],
    ['a save takes 250 ms', QUICK_MS, 250],
  ] as const)('%s', (_, hopMs, saveMs) => {
    const { run, tally } = slowStage(hopMs, saveMs);
    run(5 * MINUTE_MS);
    expect(Math.min(...tally.entriesOf)).toBeGreaterThan(0);
  });

  inCampaign(() => {
    test('frames take 100 ms, and nine robots guard the pad themselves', () => {
      const { run, tally } = slowStage(100, 1, { robots: 9, guard: 'robots', speed: 600 });
      run(2 * MINUTE_MS);
      expect(Math.min(...tally.entriesOf)).toBeGreaterThan(0);
    });

    test('frames take up to 250 ms, and overtake each other', () => {
      const { run, tally } = slowStage(50, 1, { impairments: { late: 1, lateMs: 200 } });
      run(5 * MINUTE_MS);
      expect(Math.min(...tally.entriesOf)).toBeGreaterThan(0);
    });
  });
});

test('a robot with a slow disk becomes the leader and remains it', () => {
  const { swarm, run } = makeStage({ speed: 1 });
  run(MINUTE_MS);
  const r5 = swarm.hostOf('r5')!;
  slowDown(r5, 200);
  let elections = 0;
  swarm.observers.push({
    onEvent: (host, event) => {
      if (event.event === 'leader' && event.leader === host.index) elections += 1;
    },
  });
  r5.crash('fault', false);
  run(2000);
  r5.start();
  run(3 * MINUTE_MS);
  expect(elections).toBeLessThan(5);
  expect(swarm.hostOf('r1')!.role!.describe().leader).toBe('r5');
});
