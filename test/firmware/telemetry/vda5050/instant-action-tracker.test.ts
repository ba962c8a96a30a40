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

test('startCharging ends when charge flows, however long the queue', () => {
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

test('startCharging is over at once for a robot that charges', () => {
  const { made, facts } = book();
  made.begin(start, 'charge');
  made.answered('s', ok, facts('charging'));
  expect(made.states[0]?.status).toBe('FINISHED');
});

test('startCharging fails when the robot refuses, gives up, holds or breaks', () => {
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

test('a robot that was told to hold before is sent all the same', () => {
  const { made, facts } = book();
  made.follow(facts('working', { held: true }));
  made.begin(start, 'charge');
  made.answered('s', ok, facts('working', { held: true }));
  made.follow(facts('requesting', { held: true }));
  expect(made.states[0]?.status).toBe('RUNNING');
});

test('stopCharging ends when no charge flows any more', () => {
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

test('stopCharging calls off a startCharging that is under way', () => {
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

test('stopCharging of a robot at work has nothing to do; of one in a queue it fails', () => {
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

test('before the robot has taken a command, its state says nothing about it', () => {
  const { made, through } = book();
  made.begin(start, 'charge');
  expect(through('requesting', 'working')).toEqual(['RUNNING', 'RUNNING']);
});

test('is bounded: 16 under way, 32 in all, and what had to go is told until it is cleared', () => {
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
