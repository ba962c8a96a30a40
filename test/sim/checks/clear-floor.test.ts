/** S10 notices a guard that admits a robot although it knows of another. */
import { describe, expect, test } from 'vitest';
import { ClearFloor } from '../../../sim/checks/clear-floor.ts';
import { Stays } from '../../../sim/checks/stays.ts';
import { robotBodyOf } from '../../../sim/world/body.ts';
import { WIFI_TIMING } from '../../../src/radio/timing.ts';
import type { BodyCommand } from '../../../src/roles/index.ts';
import { sampled } from '../../support/campaign.ts';
import { GUARDS, makeLab } from '../lab.ts';

type Lab = ReturnType<typeof makeLab>;

const CORRIDOR = 2;

/** The guards of these pads admit r2, whatever they know. Returns the violation or the exceptions. */
function sendAnyway({ swarm, r2, run }: Lab, pads: readonly number[], command: BodyCommand) {
  run(100);
  for (const judge of swarm.observers) {
    if (!(judge instanceof Stays || judge instanceof ClearFloor)) continue;
    for (const pad of pads) {
      const entry = { pad, fence: { epoch: 999, counter: 1 } };
      for (const acceptor of swarm.acceptorsOf(pad).filter(({ alive }) => alive))
        judge.onEvent(acceptor, { event: 'admit', robot: r2.index, ...entry });
      judge.onEvent(r2, { event: 'enter', untilMs: 0, ...entry });
    }
    judge.onDrive(r2, command);
  }
  return swarm.failure?.promise ?? Object.keys(swarm.exceptions);
}

const FATES: Record<string, (lab: Lab) => void> = {
  'has died': ({ r1 }) => r1.crash('fault', false),
  'is frozen': ({ r1 }) => r1.freeze(),
  'has restarted': ({ r1, reboot }) => reboot(r1),
};

sampled(describe).each(GUARDS)('in a corridor with the guard %s,', (guard) => {
  function stopInCorridor(prepare: (lab: Lab) => void = () => {}) {
    const timing = { ...WIFI_TIMING, leaseMs: 60_000 };
    const lab = makeLab({ guard, pads: 2, corridors: 1, timing });
    const body = robotBodyOf(lab.r1)!;
    prepare(lab);
    lab.r1.command('charge');
    lab.run(25_000);
    body.setDefects({ stuck: 'both' });
    expect(lab.swarm.robotsInTheWay(CORRIDOR)).toEqual([lab.r1]);
    const pad = 1 - body.pad;
    return { ...lab, send: () => sendAnyway(lab, [pad, CORRIDOR], { do: 'approach', pad }) };
  }

  test.each(Object.entries(FATES))('a robot that %s is in the way', (_, befall) => {
    const lab = stopInCorridor();
    befall(lab);
    expect(lab.send()).toBe('S10');
  });

  test('a robot is also in the way of one that leaves a pad', () => {
    const lab = stopInCorridor(({ dock, r2 }) => dock(r2));
    lab.r1.crash('fault', false);
    expect(sendAnyway(lab, [CORRIDOR], { do: 'leave' })).toBe('S10');
  });

  test.each<[string, (lab: Lab) => void, unknown]>([
    ['a plain release is no excuse', ({ release }) => release(CORRIDOR), 'S10'],
    [
      'a false statement is counted',
      ({ declareMoved, r1 }) => declareMoved(r1, CORRIDOR),
      ['false-statement'],
    ],
    ['a robot that was carried away is not in the way', ({ carryAway, r1 }) => carryAway(r1), []],
  ])('%s', (_, act, verdict) => {
    const lab = stopInCorridor();
    lab.r1.crash('fault', false);
    act(lab);
    expect(lab.send()).toEqual(verdict);
  });
});

test.each([
  [false, ['placed-or-released']],
  [true, 'S10'],
])('for a flat robot that is put on a pad (woken: %s), the verdict is %j', (isWoken, verdict) => {
  const lab = makeLab();
  const pad = lab.swarm.padControllers[0]!;
  lab.r1.crash('battery empty', false);
  robotBodyOf(lab.r1)!.putOnPad(0);
  if (isWoken) pad.command('charge');
  lab.reboot(pad);
  expect(sendAnyway(lab, [0], { do: 'approach', pad: 0 })).toEqual(verdict);
});
