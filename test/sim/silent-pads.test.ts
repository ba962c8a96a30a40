/** A pad that does not answer, or is blocked, keeps nobody from the others; and whom it alone does not hear keeps nobody from it. */
import { describe, expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { inCampaign, sampled } from '../support/campaign.ts';
import { makeStage, type Stage } from './stage.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const SPEED = 60;

/** Those whose batteries run empty from now on. */
function flatOnes({ swarm }: Stage): string[] {
  const flat: string[] = [];
  swarm.observers.push({
    onDown: ({ name }, reason) => reason === 'battery empty' && flat.push(name),
  });
  return flat;
}

function die(host: Host): void {
  host.crash('fault', false);
  host.dead = true;
}

describe('with another pad', () => {
  sampled(test).each([
    [2, 2],
    [4, 2],
    [6, 3],
  ])('none of %i robots runs empty when one of %i pads stays offline', (robots, pads) => {
    const stage = makeStage({ robots, pads, speed: SPEED });
    const flat = flatOnes(stage);
    stage.run((2 * HOUR_MS) / SPEED);
    die(stage.swarm.hostOf('p1')!);
    stage.run((16 * HOUR_MS) / SPEED);
    expect(flat).toEqual([]);
  });

  inCampaign(() => {
    sampled(test).each([2, 3])(
      'no robot runs empty behind one that has broken down on a pad (seed %i)',
      (seed) => {
        const stage = makeStage({ seed, robots: 4, pads: 2, speed: SPEED });
        const flat = flatOnes(stage);
        const { swarm, run } = stage;
        run((2 * HOUR_MS) / SPEED);
        const onPad = () => swarm.robots.find(({ body }) => body?.onPad === 0);
        while (!onPad()) run(1000);
        die(onPad()!);
        run((16 * HOUR_MS) / SPEED);
        expect(flat).toEqual([]);
      },
    );
  });
});

sampled(describe).each(['hc12', 'lan', 'sik'] as const)('on %s', (radio) => {
  test.each([
    ['neither hears the other', true, true],
    ['it does not hear the pad', true, false],
    ['the pad does not hear it', false, true],
  ])('a robot that does not reach the pad lets others pass: %s', (_, toRobot, toPad) => {
    const timing = timingOf(radio, { robots: 3, passive: false, relayed: false });
    const options = { seed: 142, robots: 3, speed: 1, radio: RADIO_PROFILES[radio], timing };
    const { swarm, run, checks } = makeStage(options);
    run(2 * MINUTE_MS);
    const [r1, r2, p1] = ['r1', 'r2', 'p1'].map((name) => swarm.hostOf(name)!);
    if (toRobot) swarm.air.setLink(p1!.station, r1!.station, false);
    if (toPad) swarm.air.setLink(r1!.station, p1!.station, false);
    r1!.command('charge');
    run(1000);
    r2!.command('charge');
    run(3 * MINUTE_MS);
    expect(checks.exclusion.occupants(0).map(({ name }) => name)).toEqual(['r2']);
  });
});
