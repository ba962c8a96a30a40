/** The simulator's checks catch each occupancy mutant on a link that loses frames. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import type { Summary } from '../../sim/campaign/summary.ts';
import { readScenario } from '../../sim/file/read.ts';
import { run as runScenario } from '../../sim/run/run.ts';
import { run } from '../bin/run-roost.ts';
import { scratchFolder } from '../support/scratch.ts';
import { LANE } from './catalogue/lane.ts';
import { OCCUPANCY } from './catalogue/occupancy.ts';
import { mutantNamed } from './catalogue.ts';

const SIM = [
  '--import',
  join(import.meta.dirname, 'from-environment.ts'),
  join(import.meta.dirname, '../../bin/main.ts'),
  'sim',
];
const SITE = {
  robots: 3,
  speed: 1,
  timing: 'wifi',
  for: '20m',
  padSensors: false,
  padRelays: false,
  minimalPrograms: true,
};

const SETS_OUT = '20s, charge-robot: r1';
const STUCK = [SETS_OUT, '35s, stick: r1, both: true'];
const DIES_ON_ITS_WAY = [SETS_OUT, '35s, switch-off: r1'];
const DIES_DOCKED = [SETS_OUT, '80s, switch-off: r1'];
const PUT_ON_PAD = ['30s, drive-fault: r1', '40s, carry: r1, pad: p1'];
const FORGETS = [SETS_OUT, '80s, drive-fault: r1', '90s, crash: r1, for: 5s'];

const WITH_CONTACTS = { program: '{ sensors: [contacts] }' };

/** The events before r2 needs the pad, and the settings that differ. */
type Case = [events: string[], settings?: object];

const CASES: Record<string, Case> = {
  'expiry-reported-as-departure': [
    [...STUCK, '36s, deafen: p1, to: r1', '37s, charge-robot: r2', '2m, switch-off: r1'],
  ],
  'guess-blocks-every-pad': [
    [
      SETS_OUT,
      '80s, hold-robot: r1',
      '81s, ignore-alarms: all',
      '90s, switch-off: r1, for: 4m',
      '100s, carry: r1',
    ],
    { pads: 2 },
  ],
  'guess-clears-the-record': [['19s, full-disk: r1, for: 72s', ...FORGETS]],
  'lane-released-by-restart': [FORGETS],
  'exit-of-removed-robot-dropped': [[SETS_OUT, '80s, change-members: r1, how: remove']],
  'presence-not-recorded': [[...PUT_ON_PAD, '2m, switch-off: r1']],
  'presence-not-announced': [PUT_ON_PAD],
  'lane-not-announced': [
    [
      ...STUCK,
      '36s, ignore-alarms: all',
      '40s, release-pad: p1',
      '2m, lose-disk: p1, for: 5s',
      '2m, crash: r2, for: 5s',
    ],
    { robots: 2 },
  ],
  'new-card-learns-nothing': [[...DIES_DOCKED, '90s, lose-disk: p1, for: 5s']],
  'lane-not-recorded': [DIES_ON_ITS_WAY],
  'left-robot-ignored': [DIES_ON_ITS_WAY, { guard: 'robots' }],
  'left-robot-does-not-answer': [
    [
      SETS_OUT,
      '35s, partition: [r1], for: 1m',
      '36s, release-robot: r1',
      '37s, ignore-alarms: all',
      '37s, hold-robot: r1',
      '38s, charge-robot: r2',
    ],
  ],
  'robot-clears-another': [[...DIES_ON_ITS_WAY, '2m, carry: r3, pad: p1', '3m, release-robot: r3']],
  'open-sensor-clears': [
    [SETS_OUT, '82s, release-robot: r1', '85.8s, switch-off: r1'],
    { padSensors: true, leave: '4s' },
  ],
  'plain-release-clears': [[...DIES_ON_ITS_WAY, '36s, ignore-alarms: all', '40s, release-pad: p1']],
  'statement-clears-a-later-stay': [
    [
      SETS_OUT,
      '80s, partition: [r1], for: 30s',
      '81s, carry: r1',
      '82s, release-pad: p1, moved: r1',
      '90s, switch-off: r2, for: 4m',
      '3m, charge-robot: r1',
      '195s, stick: r1, both: true',
      '196s, ignore-alarms: all',
      // After a restart, the robot no longer knows that it set out after the statement.
      '200s, crash: r1, for: 5s',
    ],
    { guard: 'robots', program: '{ sensors: [] }' },
  ],
  'statement-clears-every-robot': [
    [...DIES_ON_ITS_WAY, '36s, ignore-alarms: all', '2m, release-pad: p1, moved: r3'],
    { program: '{ sensors: [] }' },
  ],
  'statement-outranks-contacts': [
    [SETS_OUT, '80s, drive-fault: r1', '81s, ignore-alarms: all', '2m, release-pad: p1, moved: r1'],
    WITH_CONTACTS,
  ],
  'fault-hides-contacts': [
    [
      '30s, drive-fault: r1',
      '35s, switch-off: r1, for: 20s',
      '40s, carry: r1, pad: p1',
      '41s, ignore-alarms: all',
    ],
    WITH_CONTACTS,
  ],
};

const scratch = scratchFolder();

const RUNS: [string, Case][] = [...Object.entries(CASES), ['left-robot-ignored', [DIES_DOCKED]]];

test('every occupancy mutant has a case', () => {
  expect([...OCCUPANCY, ...LANE].filter(({ name }) => !(name in CASES))).toEqual([]);
});

describe.each([0.01, 0.1])('at a frame loss of %d,', (loss) => {
  test.each(RUNS)('run %$ fails only with %s', async (name, [events, settings]) => {
    const file = join(scratch, `${name}-${loss}.yaml`);
    const start = [`0s, weather: { loss: ${loss} }`, '1s, set-batteries: all, to: 50'];
    const script = [...start, ...events, '6m, charge-robot: r2'].map(
      (event) => `\n  - { at: ${event} }`,
    );
    const lines = Object.entries({ ...SITE, ...settings, script: script.join('') });
    writeFileSync(file, lines.map((line) => line.join(': ')).join('\n'));
    const { stdout } = await run(process.execPath, [...SIM, file, '--json'], {
      env: { MUTANT: name },
    });
    const { failures } = JSON.parse(stdout) as Summary;
    // Safety or liveness: several checks may be the first to notice.
    expect(failures.map(({ promise }) => promise[0])).toEqual([mutantNamed(name).endangers[0]]);
    expect(runScenario(readScenario(file), { crypto: nodeCrypto }).failure).toBeNull();
  });
});
