import { expect, test } from 'vitest';
import { InstantActionTracker } from '../../../../firmware/telemetry/vda5050/instant-action-tracker.ts';
import { robotFacts } from '../../../../firmware/telemetry/vda5050/robot-facts.ts';
import { robotState } from './states.ts';

type Answer = Parameters<InstantActionTracker['answered']>;

const start = { actionId: 's', actionType: 'startCharging' };
const stop = { actionId: 'e', actionType: 'stopCharging' };
const ok = { status: 'ok' } as const;

const facts = (phase: string, more: object = {}) =>
  robotFacts('r1', robotState({ phase, ...more }));

function book() {
  const failures: string[] = [];
  const made = new InstantActionTracker(({ actionId }, reason) =>
    failures.push(`${actionId}: ${reason}`),
  );
  return {
    made,
    failures,
    /** Begins an action, which the robot answers in this state. */
    begin(action: typeof start, state: Answer[2], outcome: Answer[1] = ok) {
      made.begin(action, action === start ? 'charge' : 'release');
      made.answered(action.actionId, outcome, state);
    },
    /** The robot goes through these phases; its statuses after each. */
    through: (...phases: string[]) =>
      phases.map((phase) => {
        made.follow(facts(phase));
        return made.states.map(({ status }) => status).join();
      }),
  };
}

test('startCharging finishes when charging starts, however long the queue is', () => {
  const { made, failures, begin, through } = book();
  begin(start, facts('working'));
  expect(through('working', 'requesting', 'waiting', 'approaching')).toEqual([
    'RUNNING',
    'RUNNING',
    'RUNNING',
    'RUNNING',
  ]);
  made.follow(facts('charging', { charging: false }));
  expect(made.states[0]?.status).toBe('RUNNING');
  const pads = [{ pad: 'p1', holder: 'r1', queue: [] }];
  made.follow(facts('charging', { charging: true, pads }));
  expect(made.states).toMatchInlineSnapshot(`
    [
      {
        "actionId": "s",
        "actionType": "startCharging",
        "result": "charging on p1",
        "status": "FINISHED",
      },
    ]
  `);
  // What comes later changes nothing.
  expect(through('leaving', 'working', 'fault')).toEqual(['FINISHED', 'FINISHED', 'FINISHED']);
  expect(failures).toEqual([]);
});

test('startCharging finishes immediately if the robot is already charging', () => {
  const { made, begin } = book();
  begin(start, facts('charging'));
  expect(made.states[0]?.status).toBe('FINISHED');
});

test('startCharging fails if the robot refuses, gives up, goes on hold or has a fault', () => {
  const refused = book();
  refused.begin(start, null, { status: 'error', error: 'the battery is full' });
  expect(refused.failures).toEqual(['s: the battery is full']);

  const turned = book();
  turned.begin(start, facts('leaving'));
  expect(turned.through('working', 'requesting', 'working')).toEqual([
    'RUNNING',
    'RUNNING',
    'FAILED',
  ]);
  expect(turned.failures).toMatchInlineSnapshot(`
    [
      "s: the robot abandoned its request for a pad",
    ]
  `);

  const held = book();
  held.begin(start, facts('working'));
  held.made.follow(facts('working', { held: true }));
  expect(held.failures).toMatchInlineSnapshot(`
    [
      "s: the robot was put on hold",
    ]
  `);

  const broken = book();
  broken.begin(start, facts('waiting'));
  broken.made.follow(facts('fault', { fault: 'wheel blocked' }));
  expect(broken.failures).toMatchInlineSnapshot(`
    [
      "s: the robot has a fault: wheel blocked",
    ]
  `);
});

test('startCharging keeps running for a robot that was already on hold', () => {
  const { made, begin } = book();
  made.follow(facts('working', { held: true }));
  begin(start, facts('working', { held: true }));
  made.follow(facts('requesting', { held: true }));
  expect(made.states[0]?.status).toBe('RUNNING');
});

test('stopCharging finishes when charging has stopped', () => {
  const { made, begin, through } = book();
  begin(stop, facts('charging'));
  expect(made.states[0]?.status).toBe('RUNNING');
  expect(through('charging', 'leaving')).toEqual(['RUNNING', 'FINISHED']);
});

test.each(['approaching', 'charging'])(
  'stopCharging ends when the next state shows the robot %s in a new turn',
  (phase) => {
    const { made, begin } = book();
    const turn = (counter: number) =>
      facts(phase, { pads: [{ pad: 'p1', fence: [2, counter], holder: 'r1', occupied: true }] });
    made.follow(turn(3));
    begin(stop, turn(3));
    expect(made.states[0]?.status).toBe('RUNNING');
    made.follow(turn(4));
    expect(made.states[0]?.status).toBe('FINISHED');
  },
);

test('stopCharging cancels a startCharging in progress', () => {
  const { failures, begin } = book();
  begin(start, facts('approaching'));
  begin(stop, facts('approaching'));
  expect(failures).toMatchInlineSnapshot(`
    [
      "s: canceled by stopCharging",
    ]
  `);
});

test.each(['waiting', 'charging'])(
  'a state of %s from before stopCharging does not end the next startCharging',
  (phase) => {
    const { begin, through } = book();
    const before = facts(phase);
    begin(stop, before);
    begin(start, before);
    expect(through('working', 'waiting', 'charging')).toEqual([
      'FINISHED,RUNNING',
      'FINISHED,RUNNING',
      'FINISHED,FINISHED',
    ]);
  },
);

test('stopCharging is a no-op for a working robot, and fails for a queued one', () => {
  const error = { status: 'error', error: 'the robot is not on a pad' } as const;
  const atWork = book();
  atWork.begin(stop, facts('working'), error);
  expect(atWork.made.states).toEqual([{ ...stop, status: 'FINISHED', result: error.error }]);
  const waiting = book();
  waiting.begin(stop, facts('waiting'), error);
  expect(waiting.failures).toEqual(['e: the robot is not on a pad']);
});

test('the robot’s state does not affect an action until it has accepted the command', () => {
  const { made, through } = book();
  made.begin(start, 'charge');
  expect(through('requesting', 'working')).toEqual(['RUNNING', 'RUNNING']);
});

test('keeps at most 16 running and 32 total actions, and reports evictions until cleared', () => {
  const { made } = book();
  const begun = Array.from({ length: 17 }, (_, i) =>
    made.begin({ ...start, actionId: `b${i}` }, 'charge'),
  );
  expect(begun.filter((taken) => taken)).toHaveLength(16);
  for (let i = 0; i < 16; i++) made.note({ ...stop, actionId: `n${i}` }, 'FAILED', null);
  expect(made.isFull).toBe(false);
  made.note({ ...stop, actionId: 'n16' }, 'FAILED', null);
  expect(made.isFull).toBe(true);
  expect(made.states).toHaveLength(32);
  expect(made.knows('n0')).toBe(false);
  expect(made.knows('b0')).toBe(true);
  made.clear();
  expect(made.isFull).toBe(false);
  expect(made.states.map(({ actionId }) => actionId)).toEqual(
    Array.from({ length: 16 }, (_, i) => `b${i}`),
  );
});
