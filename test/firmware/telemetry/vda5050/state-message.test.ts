import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { VDA_VERSIONS, type VdaVersion } from '../../../../firmware/settings/swarm-config.ts';
import { dialectOf } from '../../../../firmware/telemetry/vda5050/dialect.ts';
import { InstantActionTracker } from '../../../../firmware/telemetry/vda5050/instant-action-tracker.ts';
import { MessageErrors } from '../../../../firmware/telemetry/vda5050/message-errors.ts';
import { robotFacts } from '../../../../firmware/telemetry/vda5050/robot-facts.ts';
import {
  headerSource,
  type StateInput,
  stateMessage,
} from '../../../../firmware/telemetry/vda5050/state-message.ts';
import { problemsOf } from './official.ts';
import { oddState, PHASES, robotState, soundState } from './states.ts';

// Messages are looked at as they travel: as JSON.
function messageOf(version: VdaVersion, state: object, more: Partial<StateInput> = {}) {
  const dialect = dialectOf(version);
  const facts = robotFacts('r1', state);
  const header = headerSource({
    version: dialect.version,
    serialNumber: 'orchard.r1',
    wallMs: () => 1_795_233_681_306.079,
  });
  const input = { facts, actions: [], actionsFull: false, messageErrors: [], ...more };
  return JSON.parse(JSON.stringify({ ...header(), ...stateMessage(dialect, input) }));
}

describe.each(VDA_VERSIONS)('VDA 5050 %s', (version) => {
  test('the message satisfies the official schema for a robot in any phase', async () => {
    for (const phase of PHASES) {
      const message = messageOf(version, robotState({ phase }));
      expect(problemsOf(version, 'state', message)).toEqual([]);
    }
    await fc.assert(
      fc.property(soundState, (state) => {
        expect(problemsOf(version, 'state', messageOf(version, state))).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  test('the message satisfies the schema even for an invalid state from the radio', async () => {
    await fc.assert(
      fc.property(oddState, (state) => {
        expect(problemsOf(version, 'state', messageOf(version, state))).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  test('instant actions and errors of any length satisfy the schema', () => {
    const long = 'x\u0000\ud800'.repeat(1000);
    const errors = new MessageErrors(dialectOf(version));
    const book = new InstantActionTracker((_, reason) => errors.add('chargingFailed', reason, {}));
    for (let i = 0; i < 40; i++) {
      errors.add('unsupportedAction', `${i} ${long}`, { actionId: String(i) });
      book.note({ actionId: String(i), actionType: 'dance' }, 'FAILED', null);
    }
    book.begin({ actionId: 'b', actionType: 'startCharging' }, 'charge');
    book.answered('b', { status: 'error', error: long }, null);
    const message = messageOf(version, robotState(), {
      actions: book.states,
      actionsFull: book.isFull,
      messageErrors: errors.all,
    });
    expect(problemsOf(version, 'state', message)).toEqual([]);
    const states = message[dialectOf(version).instantActionStates];
    expect(states).toHaveLength(32);
    expect(states.at(-1).actionStatus).toBe('FAILED');
    // Eight errors about messages, and in 3.0 one about the dropped actions.
    expect(message.errors).toHaveLength(version === '3.0' ? 9 : 8);
    expect(JSON.stringify(message).length).toBeLessThan(20_000);
  });

  test('the schema rejects incomplete or invalid messages', () => {
    const good = messageOf(version, robotState({ fault: 'stuck' }));
    expect(problemsOf(version, 'state', good)).toEqual([]);
    for (const key of Object.keys(good).filter((key) => key !== 'information')) {
      const { [key]: _, ...rest } = good;
      expect(problemsOf(version, 'state', rest), key).not.toEqual([]);
    }
    const broken = [
      { ...good, timestamp: 'yesterday' },
      { ...good, headerId: 1.5 },
      { ...good, operatingMode: 'WORKING' },
      { ...good, driving: null },
      { ...good, errors: [{ ...good.errors[0], errorLevel: 'GRAVE' }] },
      { ...good, errors: [{ errorLevel: 'FATAL' }] },
      { ...good, information: [{ infoType: 'phase', infoLevel: 'WARN' }] },
    ];
    for (const message of broken) {
      expect(problemsOf(version, 'state', message), JSON.stringify(message)).not.toEqual([]);
    }
  });

  test('driving is true unless the robot is known to be stationary', () => {
    const driving = (state: object) => messageOf(version, robotState(state)).driving;
    expect(driving({ phase: 'working', place: 'away' })).toBe(true);
    expect(driving({ phase: 'approaching', place: 'approaching' })).toBe(true);
    expect(driving({ phase: 'leaving', place: 'leaving' })).toBe(true);
    expect(driving({ phase: 'charging', place: 'docked' })).toBe(false);
    expect(driving({ phase: 'parked', place: 'away' })).toBe(false);
    expect(driving({ phase: 'fault', place: 'approaching' })).toBe(false);
  });
});

const power = (state: object) => messageOf('3.0', robotState(state)).powerSupply;

test('the battery level is in whole percent, with the field names of the version', () => {
  expect(power({ battery: 53.7 })).toEqual({ stateOfCharge: 54, charging: false });
  const old = messageOf('2.1', robotState({ battery: 53.7, charging: true }));
  expect(old.batteryState).toEqual({ batteryCharge: 54, charging: true });
});

test('charging follows the measurement, or being on the pad if there is no sensor', () => {
  expect(power({ phase: 'charging', charging: null }).charging).toBe(true);
  expect(power({ phase: 'charging', charging: false }).charging).toBe(false);
  expect(power({ phase: 'waiting', charging: null }).charging).toBe(false);
});

test('an unknown battery level is reported as empty, with an error', () => {
  const message = messageOf('3.0', robotState({ battery: null }));
  expect(message.powerSupply.stateOfCharge).toBe(0);
  expect(message.errors).toMatchObject([{ errorType: 'BATTERY_UNKNOWN', errorLevel: 'URGENT' }]);
});

test.each([
  ['3.0', 'ROBOT_FAULT', 'ROBOT_ALARM', 'URGENT'],
  ['2.1', 'robotFault', 'robotAlarm', 'WARNING'],
] as const)('in %s, a %s is fatal, and a %s is %s', (version, fault, alarm, level) => {
  const state = robotState({
    phase: 'fault',
    fault: 'wheel blocked',
    alarms: [{ code: 'no-charge', reason: 'no charge flows' }],
  });
  const code = (referenceValue: string) => ({
    errorReferences: [{ referenceKey: 'code', referenceValue }],
  });
  expect(messageOf(version, state).errors).toEqual([
    {
      errorType: fault,
      errorLevel: 'FATAL',
      errorDescription: 'wheel blocked',
      ...code('other-fault'),
    },
    {
      errorType: alarm,
      errorLevel: level,
      errorDescription: 'no charge flows',
      ...code('no-charge'),
    },
  ]);
  expect(messageOf(version, robotState()).errors).toEqual([]);
});

test('a joining robot is in STARTUP in 3.0, and a non-voting member reports an error', () => {
  const joining = robotState({ standing: 'joining' });
  expect(messageOf('3.0', joining).operatingMode).toBe('STARTUP');
  expect(messageOf('2.1', joining).operatingMode).toBe('AUTOMATIC');
  const { operatingMode, errors } = messageOf('3.0', robotState({ standing: 'outsider' }));
  expect(operatingMode).toBe('AUTOMATIC');
  expect(errors).toMatchObject([{ errorType: 'ROBOT_OUTSIDER' }]);
});

test('information includes the wait reason, but no countdown that changes every second', () => {
  const waiting = { pad: 'p1', reason: 'pad-starting', position: 2, secondsLeft: 9 };
  const message = messageOf('3.0', { ...robotState({ phase: 'waiting' }), waiting });
  expect(problemsOf('3.0', 'state', message)).toEqual([]);
  expect(message.information).toContainEqual({
    infoType: 'waiting',
    infoLevel: 'INFO',
    infoDescriptor: expect.stringMatching(/^[^9]*p1[^9]*2[^9]*$/),
    infoReferences: [
      { referenceKey: 'pad', referenceValue: 'p1' },
      { referenceKey: 'reason', referenceValue: 'pad-starting' },
    ],
  });
  for (const odd of [7, [], { ...waiting, pad: {} }, { ...waiting, reason: '' }])
    expect(robotFacts('r1', { waiting: odd }).waiting).toBeNull();
});

test('information includes the phase, pad, queue position and leader', () => {
  const queued = { pad: 'p2', holder: 'r3', queue: ['r2', 'r1', 'r4'] };
  const waiting = robotState({ phase: 'waiting', pads: [queued], held: true, via: 'p1' });
  expect(messageOf('3.0', waiting).information).toMatchInlineSnapshot(`
    [
      {
        "infoDescriptor": "waiting",
        "infoLevel": "INFO",
        "infoReferences": [],
        "infoType": "phase",
      },
      {
        "infoDescriptor": "position 2 of 3 in the queue for p2",
        "infoLevel": "INFO",
        "infoReferences": [
          {
            "referenceKey": "pad",
            "referenceValue": "p2",
          },
          {
            "referenceKey": "place",
            "referenceValue": "2",
          },
          {
            "referenceKey": "length",
            "referenceValue": "3",
          },
        ],
        "infoType": "queue",
      },
      {
        "infoDescriptor": "on hold: the robot does not request a pad automatically",
        "infoLevel": "INFO",
        "infoReferences": [],
        "infoType": "hold",
      },
      {
        "infoDescriptor": "r2",
        "infoLevel": "DEBUG",
        "infoReferences": [
          {
            "referenceKey": "epoch",
            "referenceValue": "2",
          },
        ],
        "infoType": "leader",
      },
      {
        "infoDescriptor": "p1",
        "infoLevel": "DEBUG",
        "infoReferences": [],
        "infoType": "gateway",
      },
    ]
  `);
  const charging = robotState({
    phase: 'charging',
    pads: [{ pad: 'p2', holder: 'r1', queue: [] }],
  });
  expect(messageOf('2.1', charging).information[0]).toEqual({
    infoType: 'phase',
    infoLevel: 'INFO',
    infoDescription: 'charging',
    infoReferences: [{ referenceKey: 'pad', referenceValue: 'p2' }],
  });
});

test('messages are numbered, and have UTC timestamps with milliseconds', () => {
  const times = [0, 1_795_233_681_306.079];
  const next = headerSource({ version: '3.0.0', serialNumber: 's', wallMs: () => times.shift()! });
  expect([next(), next()]).toMatchObject([
    { headerId: 0, timestamp: '1970-01-01T00:00:00.000Z' },
    { headerId: 1, timestamp: '2026-11-21T04:01:21.306Z' },
  ]);
});

test('each alarm is an error, and invalid entries are left out', () => {
  const alarms = [
    { code: 'program-alarm', reason: 'the bin is full' },
    null,
    { code: 'no-charge', reason: 'dry' },
  ];
  expect(messageOf('3.0', robotState({ alarm: 'the bin is full', alarms })).errors).toMatchObject([
    { errorDescription: 'the bin is full', errorReferences: [{ referenceValue: 'program-alarm' }] },
    { errorDescription: 'dry', errorReferences: [{ referenceValue: 'no-charge' }] },
  ]);
});
