/** An operator puts a flat robot on a pad, and has the pad power it until it can boot. */
import { expect, test } from 'vitest';
import { bodyOf, expectToCharge, MINUTE_MS, open, restart, type YardOptions } from './yard.ts';

function withFlatRobot(options: Partial<YardOptions> = {}) {
  const yard = open({ seed: 16, robots: 3, ...options });
  const body = bodyOf(yard.host('r1'));
  body.carryAway(0);
  body.command({ do: 'approach', pad: 0 });
  yard.run(MINUTE_MS);
  expect([body.onPad, yard.host('r1').alive, yard.swarm.givesCharge(0)]).toEqual([0, false, false]);
  return { ...yard, body, pad: yard.host('p1') };
}

test.each([false, true])(
  'the pad gives power for ten minutes, and admits nobody (sensorless: %s)',
  (sensorless) => {
    const { swarm, run, pad, body, host, logged } = withFlatRobot({ sensorless });
    pad.command('charge');
    bodyOf(host('r2')).carryAway(30);
    run(10 * MINUTE_MS - 1);
    expect([swarm.givesCharge(0), logged('admit')]).toEqual([true, []]);
    host('r2').command('hold');
    run(2);
    expect([swarm.failure, swarm.givesCharge(0)]).toEqual([null, false]);
    expect(body.batteryPercent).toBeGreaterThan(3);
  },
);

test('the robot boots, and charges under a lease without undocking', () => {
  const { swarm, run, pad, body, host, logged } = withFlatRobot();
  pad.command('charge');
  run(4 * MINUTE_MS);
  host('r1').start();
  run(2 * MINUTE_MS);
  expect(logged('wake').map(({ event }) => event.seconds)).toEqual([600, 0]);
  expect([logged('admit').length, swarm.outcomes.total.dockings]).toEqual([1, 1]);
  run(100 * MINUTE_MS);
  expect(swarm.failure).toBeNull();
  expect(body.batteryPercent).toBeGreaterThan(85);
});

test.each(['release', 'hold', 'a fault', 'a restart', 'a freeze', 'the robot is taken off'])(
  'the power stays off after %s',
  (what) => {
    const yard = withFlatRobot();
    const { swarm, run, pad, body } = yard;
    pad.command('charge');
    run(MINUTE_MS);
    expect(swarm.givesCharge(0)).toBe(true);
    if (what === 'release' || what === 'hold') pad.command(what);
    else if (what === 'a restart') restart(yard, pad, 100);
    else if (what === 'a freeze') pad.freeze();
    else if (what === 'a fault') {
      swarm.setPadFault(pad, 'too hot');
      swarm.setPadFault(pad, null);
    } else {
      body.carryAway(1);
      body.command({ do: 'approach', pad: 0 });
    }
    run(2000);
    expect(swarm.givesCharge(0)).toBe(false);
    run(MINUTE_MS);
    expect([swarm.failure, swarm.givesCharge(0)]).toEqual([null, false]);
  },
);

test.each(['is empty', 'is on hold', 'has a fault', 'is in use'])(
  'a pad that %s wakes no robot',
  (what) => {
    const isOccupied = what === 'is on hold' || what === 'has a fault';
    const yard = isOccupied ? withFlatRobot() : open({ seed: 17, robots: 3 });
    const pad = yard.host('p1');
    if (what === 'is on hold') pad.command('hold');
    if (what === 'has a fault') yard.swarm.setPadFault(pad, 'too hot');
    if (what === 'is in use') expectToCharge(yard, yard.host('r1'));
    pad.command('charge');
    yard.run(1000);
    expect(yard.logged('wake')).toEqual([]);
    expect(yard.swarm.givesCharge(0)).toBe(what === 'is in use');
  },
);

test('a pad without a sensor admits no robot during a wake, although all of them are running', () => {
  const { run, host, logged } = open({ seed: 16, robots: 3, sensorless: true });
  host('p1').command('charge');
  run(2 * MINUTE_MS);
  host('r2').command('charge');
  run(7 * MINUTE_MS);
  expect(logged('admit')).toEqual([]);
  run(3 * MINUTE_MS);
  expect(logged('admit')).toHaveLength(1);
});
