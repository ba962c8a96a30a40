/** Some members never hear each other, and everybody charges all the same: whoever hears both helps. */
import { describe, expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage, type Stage, type StageOptions } from './stage.ts';

const MINUTE_MS = 60_000;

type Radio = 'hc12' | 'lan' | 'sik';

/** Batteries last: nobody asks for the pad but who is told to. */
function stageOn(radio: Radio, options: StageOptions = {}): Stage {
  const { robots = 3, guard } = options;
  const timing = timingOf(radio, { robots, passive: guard === 'robots', relayed: false });
  return makeStage({
    seed: 142,
    robots,
    speed: 1,
    radio: RADIO_PROFILES[radio],
    timing,
    ...options,
  });
}

function part({ swarm }: Stage, one: Host, other: Host): void {
  swarm.air.setLink(one.station, other.station, false);
  swarm.air.setLink(other.station, one.station, false);
}

const onPad = ({ checks }: Stage): string[] =>
  checks.exclusion.occupants(0).map(({ name }) => name);

/** It has charged last, and rests with the token. */
function giveToken({ run }: Stage, robot: Host): void {
  robot.command('charge');
  run(MINUTE_MS);
  robot.command('release');
  run(MINUTE_MS);
}

sampled(describe).each([
  ['hc12', 3],
  ['lan', 3],
  ['sik', 5],
] as const)('on %s with %i robots', (radio, robots) => {
  const leads = `r${robots}`;

  test('a robot that the leader does not hear stays on the pad', () => {
    const stage = stageOn(radio, { robots });
    const [r1, leader] = ['r1', leads].map((name) => stage.swarm.hostOf(name)!);
    stage.run(2 * MINUTE_MS);
    r1!.command('charge');
    stage.run(MINUTE_MS);
    expect(onPad(stage)).toEqual(['r1']);
    part(stage, r1!, leader!);
    stage.run(5 * MINUTE_MS);
    expect(onPad(stage)).toEqual(['r1']);
  });

  test.each([
    ['r2', 'r2'],
    ['the leader', leads],
  ])('other members relay a request to %s, which holds the idle token', (_, rests) => {
    const stage = stageOn(radio, { robots });
    const [r1, holder] = ['r1', rests].map((name) => stage.swarm.hostOf(name)!);
    stage.run(2 * MINUTE_MS);
    giveToken(stage, holder!);
    part(stage, r1!, holder!);
    r1!.command('charge');
    stage.run(3 * MINUTE_MS);
    expect(onPad(stage)).toEqual(['r1']);
  });

  test('a leader that receives no frames does not keep the pad', () => {
    const stage = stageOn(radio, { robots });
    const { swarm, run } = stage;
    const leader = swarm.hostOf(leads)!;
    run(5 * MINUTE_MS);
    giveToken(stage, leader);
    for (const { station } of swarm.hosts)
      if (station !== leader.station) swarm.air.setLink(station, leader.station, false);
    leader.command('charge');
    run(1000);
    for (const name of ['r1', 'r2']) swarm.hostOf(name)!.command('charge');
    run(10 * MINUTE_MS);
    expect(onPad(stage)).not.toEqual([]);
  });

  test.each(['first start', 'new card'])(
    'a pad out of the leader’s reach gets its epoch: %s',
    (when) => {
      const stage = stageOn(radio, { robots });
      const { swarm, run } = stage;
      const [r1, leader, p1] = ['r1', leads, 'p1'].map((name) => swarm.hostOf(name)!);
      if (when === 'new card') run(2 * MINUTE_MS);
      part(stage, leader!, p1!);
      if (when === 'new card') {
        p1!.loseDisk();
        run(1000);
        p1!.start();
      }
      run(2 * MINUTE_MS);
      r1!.command('charge');
      run(5 * MINUTE_MS);
      expect(onPad(stage)).toEqual(['r1']);
    },
  );
});
