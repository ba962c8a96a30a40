// Each test is a transcript: what is wrong with a scenario file, and all that is said of it.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { readScenario } from '../../../sim/file/read.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

/** The text of the error about a file with these words. */
function complaint(text: string): string {
  const file = join(folder, 'storm.yaml');
  writeFileSync(file, text);
  return complaintAbout(file);
}

function complaintAbout(file: string): string {
  try {
    readScenario(file);
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    return `\n${(error as Error).message.replaceAll(`${folder}/`, '')}\n`;
  }
  return 'nothing';
}

/** About a script with these happenings. */
function ofScript(...events: string[]): string {
  return complaint(`script:\n${events.map((event) => `  - ${event}\n`).join('')}`);
}

test('a valid file has no problems', () => {
  expect(complaint('seed: 7\nscript:\n  - { at: 10s, crash: r2, for: 3s }\n')).toBe('nothing');
});

test('all problems are reported in file order', () => {
  const text = `sed: 3
seed: seven
robots: 65
pads: 0
guard: robot
radio: hc13
timing: { leaseMs: 3s, profile: lna }
for: 10
speed: 0
drift: 3
charging: { requestBelow: 95 }
queue: { maxOvertaken: 3 }
faults: [crash, crsh]
gains:
  - { from: r1, to: r2 }
hidden: [[r1], r3]
script:
  - { at: -3s, crash: r2 }
  - { at: 12, crash: r2, for: 0s }
  - { at: 10s, crahs: r2 }
  - { at: 12 sek, crash: r2 }
  - { at: 3, crash: r2, freeze: r3 }
  - { at: 11s, freeze: robot2, for: 3s, torn: true }
  - crash r2
  - { at: 3s }
  - { lose: r2/3, to: p1 }
  - { at: 3s, lose: r2/1/3, to: all }
  - { at: 10s, partition: r2 }
  - { at: 20s, weather: { loss: 1.2, fog: 3 } }
  - { at: 20s, weather: { late: 0.1 } }
  - { at: 15s, heal: al }
  - { at: 25s, replay: r1, to: r2, count: 0 }
  - { at: 25s, drift: r1, rate: fast }
  - { at: 26s, slow: r1, for: 3s }
  - { at: 26s, miss-dock: p1 }
  - { at: 26s, step: r1, by: 3 w }
  - { at: 27s, break-pad: r1 }
  - { at: 27s, lose-gauge: p1, for: 1s }
expect: S1
`;
  expect(complaint(text)).toMatchInlineSnapshot(`
    "
    storm.yaml has 43 problems
      storm.yaml:1:1: unknown setting 'sed'; did you mean 'seed'?
      storm.yaml:2:7: seed must be a number, but is the string 'seven'; for example, use seed: 1
      storm.yaml:3:9: robots must be at most 64, but is 65; use a lower value
      storm.yaml:4:7: pads must be at least 1, but is 0; use a higher value
      storm.yaml:5:8: invalid value for guard: 'robot'; did you mean 'robots'?
      storm.yaml:6:8: invalid value for radio: 'hc13'; did you mean 'hc12'?
      storm.yaml:7:20: timing.leaseMs must be a number, but is the string '3s'; for example, use leaseMs: 2000
      storm.yaml:7:33: invalid value for timing.profile: 'lna'; did you mean 'lan'?
      storm.yaml:8:6: for needs a unit, but is the number 10; for example, use for: 10m
      storm.yaml:9:8: speed must be greater than 0, but is 0; use a higher value
      storm.yaml:10:8: drift must be at most 0.5, but is 3; use a lower value
      storm.yaml:11:27: chargeTo (90) must be greater than requestBelow (95); raise chargeTo, or a robot would request a pad again right after charging
      storm.yaml:12:10: unknown setting 'maxOvertaken' in queue; did you mean 'maxOvertakes'?
      storm.yaml:13:17: invalid value for faults.1: 'crsh'; did you mean 'crash'?
      storm.yaml:15:5: gains.0.gainDb is required (the change in signal strength, in decibels); for example, add gainDb: -20
      storm.yaml:16:10: hidden.0 must have at least 2 entries, but has 1; for example, use [r1, r3]
      storm.yaml:16:16: hidden.1 must be a list, but is the string 'r3'; for example, use [r1, r3]
      storm.yaml:18:11: invalid value for script.0.at: '-3s'; it must not be negative, so remove the minus sign
      storm.yaml:19:11: script.1.at needs a unit, but is the number 12; for example, use at: 12.5s
      storm.yaml:19:31: invalid value for script.1.for: '0s'; it must be greater than 0
      storm.yaml:20:16: unknown key 'crahs' in script.2; did you mean 'crash'?
      storm.yaml:21:11: invalid value for script.3.at: '12 sek'; use a duration such as 500ms, 12.5s, 10m or 2h
      storm.yaml:22:5: script.4 contains more than one event: crash and freeze; use a separate entry for each event
      storm.yaml:23:24: invalid value for script.5.freeze: 'robot2'; use the ID of a robot (r1, r2, ...), a pad (p1, p2, ...) or a corridor (w1, w2, ...)
      storm.yaml:23:41: unknown setting 'torn' in script.5; use one of: at, freeze, for
      storm.yaml:24:5: script.6 must be a mapping, but is the string 'crash r2'; use the form - { at: 10s, crash: r2, for: 3s }
      storm.yaml:25:5: script.7 has no event name; add one of: crash, lose-disk, freeze, deafen, mute, slow-air, partition, weather, replay, slow, drift, step, exhaust, slow-disk, slow-disks, read-only-disk, full-disk, break-pad, lose-gauge, miss-dock, die-on-pad, release-pad, hold-pad, drain-pad, lead, shut-down, update, new-program, change-members, travel, router-restart, pad-coverage, switch-off, remove-sensor, back-up, restore, stick, jam, ignore-leave, ignore-stop, misalign, slip-off, loosen-contacts, swap-pads, self-dock, put-on-pad, drive-off, flicker-dock, flicker-charging, offset-gauge, jump-gauge, freeze-gauge, blank-gauge, pause-charge, drive-fault, lose-navigation, heal, settle, link-down, link-freeze, step-wall-clock, dead-charger, weak-charger, slow-charger, block-approach, set-batteries, swap-battery, carry, hold-robot, park-robot, plug-in, charge-robot, charge-pad, release-robot, ignore-alarms, repair, reconcile, old-guard, disable-robot, lose, double, delay, flip, cut, merge
      storm.yaml:26:13: invalid value for script.8.lose: 'r2/3'; use a frame name from a trace: sender/boot/sequence, for example r2/3/17
      storm.yaml:27:7: script.9.at is not allowed, because a frame fault occurs when the frame is sent; remove it
      storm.yaml:27:33: invalid value for script.9.to: 'all'; use the ID of a robot (r1, r2, ...), a pad (p1, p2, ...) or a corridor (w1, w2, ...)
      storm.yaml:28:27: script.10.partition must be a list, but is the string 'r2'; for example, use partition: [r1, r2]
      storm.yaml:29:33: script.11.weather.loss must be at most 1, but is 1.2; use a lower value
      storm.yaml:29:38: unknown setting 'fog' in script.11.weather; use one of: loss, duplication, late, flips, cuts, merges, lateBy, burst
      storm.yaml:30:25: invalid value for script.12.weather: { late: 0.1 }; late requires a maximum delay, for example lateBy: 300ms
      storm.yaml:31:22: invalid value for script.13.heal: 'al'; did you mean 'all'?
      storm.yaml:32:43: script.14.count must be at least 1, but is 0; use a higher value
      storm.yaml:33:33: script.15.rate must be a number, but is the string 'fast'; for example, use rate: 0.001
      storm.yaml:34:5: script.16.by is required (the delay); for example, add by: 200ms
      storm.yaml:35:27: invalid value for script.17.miss-dock: 'p1'; use a robot ID, for example r1
      storm.yaml:36:30: invalid value for script.18.by: '3 w'; use a duration such as 500ms, 12.5s, 10m or 2h, with a minus sign to go back in time
      storm.yaml:37:27: invalid value for script.19.break-pad: 'r1'; use a pad ID, for example p1
      storm.yaml:38:28: invalid value for script.20.lose-gauge: 'p1'; use a robot ID, for example r1
      storm.yaml:39:9: expect must be a mapping, but is the string 'S1'; for example, use expect: { promise: S1 }
    "
  `);
});

test('contradictions are reported together with other problems', () => {
  const text = `robots: 3
zones: 2
guard: robots
for: 1m
timing: { leaseMs: 30 }
speed: 0.01
gains:
  - { from: r1, to: r1, gainDb: -20 }
  - { from: r1, to: r2, gainDb: -20 }
  - { from: r1, to: r2, gainDb: -30 }
  - { from: r1, to: r3, gainDb: -20 }
hidden: [[r1, r3, r3], [r1, r9]]
colour: red
script:
  - { at: 5s, crash: p1 }
`;
  expect(complaint(text)).toMatchInlineSnapshot(`
    "
    storm.yaml has 11 problems
      storm.yaml:2:8: a script requires a single zone, but there are 2 zones; set zones: 1, or remove the script
      storm.yaml:5:20: leaseMs (30) must be at least 4 times slotMs (25), or a lease would expire before it could be renewed; set leaseMs to at least 100
      storm.yaml:5:20: leaseMs (30) is too short for a robot that takes 50000 ms to leave the pad; set leaseMs to more than 100000
      storm.yaml:5:20: leaseMs (30) must be greater than the heartbeat interval beatMs (300); set leaseMs to several times beatMs
      storm.yaml:8:5: from and to are both r1; use two different members
      storm.yaml:10:5: gains.1 already sets the gain from r1 to r2; remove one of the two entries
      storm.yaml:11:5: this gain has no effect, because hidden puts r1 and r3 out of range of each other; remove one of the two entries
      storm.yaml:12:19: r3 is listed twice; list each member only once
      storm.yaml:12:29: hidden.1.1 refers to robot r9, which does not exist; use one of r1 to r3, or set robots: 9
      storm.yaml:13:1: unknown setting 'colour'; use one of: seed, robots, late, visitors, pads, corridors, guard, waitUntilClear, padSensors, padRelays, minimalPrograms, remembersPlace, makesWay, anonymous, radio, links, stalls, copiesPerSecond, timing, zones, for, speed, bodies, drift, charging, starts, leave, jobs, battery, padRates, rescue, rescuePercent, program, help, fleet, queue, faults, gains, hidden, expect, script
      storm.yaml:15:22: script.0.crash refers to p1, which is guarded by the robots and has no controller; use a robot ID, or set guard: controller
    "
  `);
});

test('invalid YAML is rejected', () => {
  expect(complaint('seed: 1\nseed: 2\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:2:1: duplicate setting; remove one of the two
    "
  `);
  expect(complaint('script:\n  - { at: 3s, crash: r1\nseed: 3\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:3:1: invalid YAML: Flow map in block collection must be sufficiently indented and end with a }; indent all entries of a mapping or list by the same amount
    "
  `);
});

test('an unusable file is rejected', () => {
  expect(complaintAbout(join(folder, 'none.yaml'))).toMatchInlineSnapshot(`
    "
    none.yaml: file not found; check the path of the scenario file
    "
  `);
  expect(complaintAbout(`${folder}/.`)).toMatchInlineSnapshot(`
    "
    .: expected a file, but found a directory; specify a scenario file in it, for example calm.yaml
    "
  `);
  expect(complaint('# later\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:1:1: the file is empty; add a setting, for example robots: 5
    "
  `);
  expect(complaint('- crash\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:1:1: the file must contain a YAML mapping of settings; add a setting, for example robots: 5
    "
  `);
});

test('empty settings are reported', () => {
  expect(complaint('gains:\nscript:\nfaults:\n')).toMatchInlineSnapshot(`
    "
    storm.yaml has 3 problems
      storm.yaml:1:1: gains must be a list, but is empty; for example, use gains: [{ from: r1, to: r3, gainDb: -20 }]
      storm.yaml:2:1: script must be a list, but is empty; for example, use script: [{ at: 10s, crash: r2, for: 3s }]
      storm.yaml:3:1: faults must be a string or a list, but is empty; for example, use faults: all
    "
  `);
});

test('an invalid value is not also checked for contradictions', () => {
  expect(complaint('charging: { chargeTo: -5 }\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:1:23: charging.chargeTo must be at least 0, but is -5; use a higher value
    "
  `);
});

test('names of JavaScript built-ins get no special treatment', () => {
  expect(complaint('__proto__: { robots: 3 }')).toContain("'__proto__'");
  expect(ofScript('{ at: 3s, constructor: r1 }')).toContain("'constructor'");
  expect(ofScript('{ at: 3s, __proto__: r1 }')).toContain("'__proto__'");
});

describe('members', () => {
  test('that do not exist are rejected', () => {
    expect(
      ofScript(
        '{ at: 1s, crash: r6 }',
        '{ at: 2s, freeze: p2 }',
        '{ at: 3s, partition: [r1, r7] }',
        '{ at: 4s, replay: r8/1/3, to: r9 }',
        '{ at: 5s, die-on-pad: r99 }',
        '{ lose: p13/1/3, to: r10 }',
      ),
    ).toMatchInlineSnapshot(`
      "
      storm.yaml has 8 problems
        storm.yaml:2:22: script.0.crash refers to robot r6, which does not exist; use one of r1 to r5, or set robots: 6
        storm.yaml:3:23: script.1.freeze refers to pad p2, which does not exist; use p1, or set pads: 2
        storm.yaml:4:31: script.2.partition.1 refers to robot r7, which does not exist; use one of r1 to r5, or set robots: 7
        storm.yaml:5:23: script.3.replay refers to robot r8, which does not exist; use one of r1 to r5, or set robots: 8
        storm.yaml:5:35: script.3.to refers to robot r9, which does not exist; use one of r1 to r5, or set robots: 9
        storm.yaml:6:27: script.4.die-on-pad refers to robot r99, which does not exist; use one of r1 to r5
        storm.yaml:7:13: script.5.lose refers to pad p13, which does not exist; use p1
        storm.yaml:7:26: script.5.to refers to robot r10, which does not exist; use one of r1 to r5, or set robots: 10
      "
    `);
  });
  test('do not include pads without a controller', () => {
    const script = 'script: [{ at: 1s, mute: p1 }, { at: 1s, mute: p2 }]';
    expect(complaint(`guard: robots\n${script}\n`)).toMatchInlineSnapshot(`
      "
      storm.yaml has 2 problems
        storm.yaml:2:26: script.0.mute refers to p1, which is guarded by the robots and has no controller; use a robot ID, or set guard: controller
        storm.yaml:2:48: script.1.mute refers to pad p2, which does not exist; use p1, or set pads: 2
      "
    `);
  });
  test('include such a pad as the receiver of a frame, as --shrink writes it', () => {
    const text = 'guard: robots\nscript: [{ lose: r1/1/2, to: p1 }, { lose: r1/1/2, to: p2 }]\n';
    expect(complaint(text)).toContain('script.1.to refers to pad p2, which does not exist');
    expect(complaint(text)).not.toContain('script.0');
  });
  test('are not checked while their count is invalid', () => {
    expect(complaint('robots: 5x\nscript: [{ at: 1s, crash: r64 }]\n')).toMatchInlineSnapshot(`
      "
      storm.yaml:1:9: robots must be a number, but is the string '5x'; for example, use robots: 5
      "
    `);
  });
});

describe('the order of events', () => {
  test('events out of time order are rejected', () => {
    expect(
      ofScript('{ at: 12s, crash: r1 }', '{ lose: r1/1/1, to: r2 }', '{ at: 11s, freeze: r2 }'),
    ).toMatchInlineSnapshot(`
      "
      storm.yaml:4:11: this event is earlier than the previous one, at 12s; list the events in chronological order
      "
    `);
    expect(ofScript('{ at: 12s, crash: r1 }', '{ at: 12s, freeze: r2 }')).toBe('nothing');
    const twice = ofScript(
      '{ at: 12s, mute: r1 }',
      '{ at: 3s, mute: r1 }',
      '{ at: 11s, heal: all }',
    );
    expect(twice.match(/:\d+:\d+: .*\b12s\b/g)).toHaveLength(2);
  });
  test('an event after the end of the run is rejected', () => {
    expect(ofScript('{ at: 10m, crash: r1 }', '{ at: 2h, heal: all }')).toMatchInlineSnapshot(`
      "
      storm.yaml has 2 problems
        storm.yaml:2:11: script.0 would never happen, because the run ends at 10m; use an earlier time, or make the run longer with the for setting
        storm.yaml:3:11: script.1 would never happen, because the run ends at 10m; use an earlier time, or make the run longer with the for setting
      "
    `);
    expect(ofScript('{ at: 599s, crash: r1, for: 1h }')).toBe('nothing');
  });
  test('a member that is down cannot crash, freeze or slow down', () => {
    expect(
      ofScript(
        '{ at: 1s, crash: r1, for: 3s }',
        '{ at: 2s, crash: r1, for: 30s }',
        '{ at: 3s, lose-disk: r1, for: 1s }',
        '{ at: 3s, freeze: r1 }',
        '{ at: 3s, slow: r1, by: 1s }',
        '{ at: 3s, deafen: r1 }',
        '{ at: 3.9s, crash: r1, for: 1s }',
        '{ at: 4s, crash: r1 }',
      ),
    ).toMatchInlineSnapshot(`
      "
      storm.yaml has 5 problems
        storm.yaml:3:22: r1 is already down from 1s to 4s; end the earlier event sooner, or remove one of the two
        storm.yaml:4:26: r1 is already down from 1s to 4s; end the earlier event sooner, or remove one of the two
        storm.yaml:5:23: r1 is already down from 1s to 4s; end the earlier event sooner, or remove one of the two
        storm.yaml:6:21: r1 is already down from 1s to 4s; end the earlier event sooner, or remove one of the two
        storm.yaml:8:24: r1 is already down from 1s to 4s; end the earlier event sooner, or remove one of the two
      "
    `);
  });
  test('a permanent crash outlasts a heal', () => {
    expect(
      ofScript('{ at: 1s, lose-disk: r1 }', '{ at: 2s, heal: all }', '{ at: 3s, crash: r1 }'),
    ).toMatchInlineSnapshot(`
      "
      storm.yaml:4:22: r1 is already down from 1s onward; end the earlier event sooner, or remove one of the two
      "
    `);
  });
  test('a lasting fault cannot begin again before it ends', () => {
    for (const verb of ['freeze: r1', 'deafen: r1', 'mute: r1', 'slow: r1, by: 1s']) {
      const begin = `{ at: 1s, ${verb}, for: 3s }`;
      expect(ofScript(begin, `{ at: 2s, ${verb} }`)).toMatchSnapshot(verb);
      expect(ofScript(begin, `{ at: 4s, ${verb} }`)).toBe('nothing');
      expect(ofScript(begin, '{ at: 2s, heal: all }', `{ at: 2s, ${verb} }`)).toBe('nothing');
    }
  });
  test('a temporary crash can be made permanent', () => {
    const [first, second] = ['{ at: 1s, crash: r1, for: 3s }', '{ at: 2s, crash: r1 }'];
    expect(ofScript(first, second, '{ at: 3s, heal: all }')).toBe('nothing');
    expect(ofScript(first, second, '{ at: 5s, freeze: r1 }')).toMatchInlineSnapshot(`
      "
      storm.yaml:4:23: r1 is already down from 2s onward; end the earlier event sooner, or remove one of the two
      "
    `);
    expect(ofScript(second, '{ at: 3s, crash: r1 }')).toMatch(/storm\.yaml:3:\d+: r1 .*\b2s\b/);
  });
  test('a heal restarts a member that is temporarily down', () => {
    const script = ['{ at: 1s, crash: r1, for: 1m }', '{ at: 2s, heal: all }'];
    expect(ofScript(...script, '{ at: 3s, crash: r1, for: 3s }')).toBe('nothing');
  });
  test('a frozen member can crash, and restarts unfrozen', () => {
    expect(
      ofScript(
        '{ at: 1s, freeze: r1 }',
        '{ at: 2s, crash: r1, for: 1s }',
        '{ at: 3s, freeze: r1 }',
      ),
    ).toBe('nothing');
  });
  test('different cuts of one member add up', () => {
    const cuts = ['deafen: r1', 'mute: r1', 'partition: [r1]', 'partition: [r1, r2]'];
    expect(ofScript(...cuts.map((cut) => `{ at: 1s, ${cut} }`))).toBe('nothing');
  });
});

test('a replayed frame may target its sender', () => {
  expect(ofScript('{ at: 3s, replay: r1/3/4, to: r1 }', '{ flip: r1/3/4, to: r1 }')).toBe(
    'nothing',
  );
});

test('a cut that separates no members is rejected', () => {
  expect(
    ofScript(
      '{ at: 1s, partition: [r1, r2, r3, r4, r5, p1] }',
      '{ at: 2s, partition: [r1, r2, r1] }',
    ),
  ).toMatchInlineSnapshot(`
    "
    storm.yaml has 2 problems
      storm.yaml:2:26: the partition lists every member; leave at least one member on each side
      storm.yaml:3:35: r1 is listed twice; list each member only once
    "
  `);
  const some = '{ at: 1s, partition: [r1, r2, r3, r4, r5] }';
  expect(ofScript(some)).toBe('nothing');
  expect(complaint(`guard: robots\nscript: [${some}]\n`)).toMatch(/^\nstorm\.yaml:2:31: /);
});

test('waitUntilClear can be stated, but not turned off', () => {
  expect(complaint('waitUntilClear: true\n')).toBe('nothing');
  expect(complaint('waitUntilClear: false\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:1:17: waitUntilClear: every pad waits until a failed robot is out of the way, and this cannot be turned off; remove the setting
    "
  `);
});

test('an impossible membership change is rejected', () => {
  expect(complaint('robots: 4\nlate: 2\nvisitors: 2\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:3:11: no robot can be the leader, because late (2) and visitors (2) leave no voting member among 4 robots; reduce late and visitors to at most 3 in total
    "
  `);
  expect(complaint('anonymous: true\nfaults: [all, travel]\n')).toMatchInlineSnapshot(`
    "
    storm.yaml:1:12: anonymous cannot be combined with travel, because identical robots have no fixed IDs; remove either anonymous or travel
    "
  `);
});

test('mistakes in the fleet are located', () => {
  const text = `starts: 6am
jobs: { work: 20, idle: 5m }
fleet:
  - { robot: r9, pads: [p2] }
  - { robot: r1, charging: { chargeTo: 30 } }
  - { robot: r1, leave: 10m }
`;
  expect(complaint(text)).toMatchSnapshot();
});
