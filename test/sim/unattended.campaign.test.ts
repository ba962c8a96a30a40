/** Block working needs no person as long as every robot comes back. */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { parseScenario } from '../../sim/file/read.ts';
import { run } from '../../sim/run/run.ts';
import { RandomStream } from '../../sim/world/random-stream.ts';

const HOURS = 48;

/** One reboot an hour. Every third one stops a robot on its way to the pad. */
function reboots(members: readonly string[]) {
  const random = new RandomStream(1, 'reboots');
  return Array.from({ length: HOURS }, (_, hour) => {
    const seconds = 3600 * hour + 60 + random.below(1800);
    const member = random.pick(members);
    const crash = { at: `${seconds + 15}s`, crash: member, for: '60s' };
    const setsOut = hour % 3 === 0 && member !== 'p1';
    return setsOut ? [{ at: `${seconds}s`, 'charge-robot': member }, crash] : [crash];
  }).flat();
}

test.each([
  ['controller', ['r1', 'r2', 'r3', 'p1']],
  ['robots', ['r1', 'r2', 'r3']],
])(
  'with the guard %s, two days of stalling Wi-Fi and reboots leave no battery empty',
  (guard, members) => {
    const file = {
      robots: 3,
      guard,
      speed: 1,
      radio: 'wifi',
      for: `${HOURS}h`,
      padSensors: false,
      padRelays: false,
      minimalPrograms: true,
      charging: { requestBelow: 30, topUpBelow: 50, chargeTo: 90, criticalBelow: 10 },
      script: [{ at: '0s', 'ignore-alarms': 'all' }, ...reboots(members)],
    };
    const scenario = parseScenario(JSON.stringify(file), 'unattended.yaml');
    const { failure, outcomes } = run(scenario, { crypto: nodeCrypto });
    expect(failure).toBeNull();
    expect(outcomes).toMatchObject({ ranEmpty: 0, sentToOccupiedPad: 0 });
    expect(outcomes.chargesCompleted).toBeGreaterThan(HOURS / 4);
  },
);
