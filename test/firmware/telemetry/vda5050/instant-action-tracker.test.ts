import { expect, test } from 'vitest';
import { InstantActionTracker } from '../../../../firmware/telemetry/vda5050/instant-action-tracker.ts';
import { robotFacts } from '../../../../firmware/telemetry/vda5050/robot-facts.ts';
import { robotState } from './states.ts';

const start = { actionId: 's', actionType: 'startCharging' };
const stop = { actionId: 'e', actionType: 'stopCharging' };
const ok = { status: 'ok' } as const;

function book() {
  const failures: string[] = [];
  const made = new InstantActionTracker(({ actionId }, reason) =>
    failures.push(`${actionId}: ${reason}`),
  );
  const facts = (phase: string, more: object = {}) =>
    robotFacts('r1', robotState({ phase, ...more }));
  return {
    made,
    failures,
    facts,
    /** The robot goes through these phases; its statuses after each. */
    through: (...phases: string[]) =>
      phases.map((phase) => {
        made.follow(facts(phase));
        return made.states.map(({ status }) => status).join();
      }),
  };
}

test('startCharging finishes when charging starts, however long the queue is', () => {
  const { made, failures, facts, through } = book();
  made.begin(start, 'charge');
  made.answered('s', ok, facts('working'));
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
  const { made, facts } = book();
  made.begin(start, 'charge');
  made.answered('s', ok, facts('charging'));
  expect(made.states[0]?.status).toBe('FINISHED');
});

test('startCharging fails if the robot refuses, gives up, goes on hold or has a fault', () => {
  const refused = book();
  refused.made.begin(start, 'charge');
  refused.made.answered('s', { status: 'error', error: 'the battery is full' }, null);
  expect(refused.failures).toEqual(['s: the battery is full']);

  const turned = book();
  turned.made.begin(start, 'charge');
  turned.made.answered('s', ok, turned.facts('leaving'));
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
  held.made.begin(start, 'charge');
  held.made.answered('s', ok, held.facts('working'));
  held.made.follow(held.facts('working', { held: true }));
  expect(held.failures).toMatchInlineSnapshot(`
    [
      "s: the robot was put on hold",
    ]
  `);

  const broken = book();
  broken.made.begin(start, 'charge');
  broken.made.answered('s', ok, broken.facts('waiting'));
  broken.made.follow(broken.facts('fault', { fault: 'wheel blocked' }));
  expect(broken.failures).toMatchInlineSnapshot(`
    [
      "s: the robot has a fault: wheel blocked",
    ]
  `);
});

test('startCharging keeps running for a robot that was already on hold', () => {
  const { made, facts } = book();
  made.follow(facts('working', { held: true }));
  made.begin(start, 'charge');
  made.answered('s', ok, facts('working', { held: true }));
  made.follow(facts('requesting', { held: true }));
  expect(made.states[0]?.status).toBe('RUNNING');
});

test('stopCharging finishes when charging has stopped', () => {
  const { made, facts, through } = book();
  made.begin(stop, 'release');
  made.answered('e', ok, facts('charging'));
  expect(made.states[0]?.status).toBe('RUNNING');
  expect(through('charging', 'leaving')).toEqual(['RUNNING', 'FINISHED']);
});

test.each(['approaching', 'charging'])(
  'stopCharging ends when the next state shows the robot %s in a new turn',
  (phase) => {
    const { made, facts } = book();
    const turn = (counter: number) =>
      facts(phase, { pads: [{ pad: 'p1', fence: [2, counter], holder: 'r1', occupied: true }] });
    made.follow(turn(3));
    made.begin(stop, 'release');
    made.answered('e', ok, turn(3));
    expect(made.states[0]?.status).toBe('RUNNING');
    made.follow(turn(4));
    expect(made.states[0]?.status).toBe('FINISHED');
  },
);

test('stopCharging cancels a startCharging in progress', () => {
  const { made, failures, facts } = book();
  made.begin(start, 'charge');
  made.answered('s', ok, facts('approaching'));
  made.begin(stop, 'release');
  made.answered('e', ok, facts('approaching'));
  expect(failures).toMatchInlineSnapshot(`
    [
      "s: canceled by stopCharging",
    ]
  `);
});

test.each(['waiting', 'charging'])(
  'a state of %s from before stopCharging does not end the next startCharging',
  (phase) => {
    const { made, facts, through } = book();
    const before = facts(phase);
    made.begin(stop, 'release');
    made.answered('e', ok, before);
    made.begin(start, 'charge');
    made.answered('s', ok, before);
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
  atWork.made.begin(stop, 'release');
  atWork.made.answered('e', error, atWork.facts('working'));
  expect(atWork.made.states).toEqual([{ ...stop, status: 'FINISHED', result: error.error }]);
  const waiting = book();
  waiting.made.begin(stop, 'release');
  waiting.made.answered('e', error, waiting.facts('waiting'));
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
