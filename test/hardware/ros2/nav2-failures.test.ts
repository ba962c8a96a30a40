/** A robot is never reported as away while Nav2 fails, is silent or is called back. */

import { describe, expect, onTestFinished, test } from 'vitest';
import { openRos2Body } from '../../../hardware/ros2/ros2-body.ts';
import type { SocketListener } from '../../../hardware/ros2/rosbridge.ts';
import { FakeClock } from '../../support/clock.ts';
import { BOARD } from './stage.ts';

const SUCCEEDED = { result: true, status: 4, values: {} };
const CANCELED = { result: true, status: 5, values: { success: false } };
/** What the docking server answers when it knows of no dock that the robot is in. */
const NOT_IN_A_DOCK = { result: true, status: 6, values: { success: true, error_code: 0 } };
const ANSWER_TIMEOUT_MS = 10_000;
const UNDOCKING_TIMEOUT_MS = 30_000;

interface Sent {
  readonly op: string;
  readonly id: string;
  readonly action: string;
  readonly service: string;
}

/** The test plays rosbridge, which answers only service calls by itself: Nav2 claims to be active, and cancellations time out. */
async function openRobot(start: 'away' | 'docked') {
  const time = FakeClock.withoutIo();
  const sent: Sent[] = [];
  const saved: number[] = [];
  const listeners: SocketListener[] = [];
  const opening = openRos2Body(BOARD, {
    clock: time,
    makeTimer: time.makeTimer,
    onReport() {},
    pads: ['p1'],
    memory: {
      remembered: Uint8Array.of(start === 'docked' ? 1 : 0),
      store: { save: async ([byte]) => void saved.push(byte!) },
    },
    openSocket(_url, listener) {
      listeners.push(listener);
      queueMicrotask(() => listener.onOpen());
      const send = (text: string): void => {
        const message: Sent = JSON.parse(text);
        sent.push(message);
        if (message.op !== 'call_service') return;
        const response = {
          op: 'service_response',
          id: message.id,
          ...(message.service.endsWith('/get_state')
            ? { result: true, values: { current_state: { id: 3 } } }
            : { result: false, values: 'Timeout' }),
        };
        queueMicrotask(() => listener.onText(JSON.stringify(response)));
      };
      return { send, close() {} };
    },
  });
  await time.pass(4000);
  const body = await opening;
  onTestFinished(async () => {
    await Promise.all([body.close(), time.pass(1000)]);
  });
  const goals = () => sent.filter(({ op }) => op === 'send_action_goal');
  const receive = async (text: string) => {
    listeners.at(-1)!.onText(text);
    await time.pass(1);
  };
  const answer = (op: string, fields: object, goal = -1) =>
    receive(JSON.stringify({ op, id: goals().at(goal)!.id, ...fields }));
  return {
    ...{ body, time, saved, receive },
    actions: () => goals().map(({ action }) => action),
    /** The action of each goal whose cancellation was requested. */
    cancelled: () => [
      ...new Set(sent.filter(({ op }) => op === 'cancel_action_goal').map((one) => one.action)),
    ],
    cancelRequests: () => sent.filter(({ op }) => op === 'cancel_action_goal').length,
    feedback: (state: number) => answer('action_feedback', { values: { state } }),
    finish: (result: object, goal?: number) => answer('action_result', result, goal),
    async command(what: 'approach' | 'leave' | 'work' | 'wait' | 'stop') {
      body.command(
        what === 'approach' || what === 'wait' ? { do: what, pad: 0, ahead: 0 } : { do: what },
      );
      await time.pass(1);
    },
  };
}

describe('a robot that cannot undock', () => {
  test.each([
    ['Nav2 aborts with a known code', { ...NOT_IN_A_DOCK, values: { error_code: 905 } }],
    ['Nav2 aborts with an unknown code', { ...NOT_IN_A_DOCK, values: { error_code: 999 } }],
    ['another client cancels the goal', CANCELED],
    ['rosbridge rejects the goal', { result: false, status: 4, values: 'no action server' }],
  ])('stays on the pad with an alarm when %s', async (_, result) => {
    const robot = await openRobot('docked');
    await robot.command('leave');
    // This rosbridge confirms no cancellation, so the first one may have been Roost's own.
    const goals = Array(result === CANCELED ? 2 : 1).fill('/undock_robot');
    for (const _ of goals) await robot.finish(result);
    expect(robot.body.report()).toMatchObject({ place: 'leaving', fault: null });
    expect(robot.body.report().alarm).toMatchSnapshot();
    expect(robot.actions()).toEqual(goals);
    expect(robot.saved).toEqual([]);
  });

  test('stays on the pad with an alarm when Nav2 never answers', async () => {
    const robot = await openRobot('docked');
    await robot.command('leave');
    await robot.time.pass(UNDOCKING_TIMEOUT_MS + ANSWER_TIMEOUT_MS - 10);
    expect(robot.cancelled()).toEqual([]);
    await robot.time.pass(10);
    expect(robot.cancelled()).toEqual(['/undock_robot']);
    expect(robot.body.report().place).toBe('leaving');
    expect(robot.body.report().alarm).toMatchSnapshot();
  });
});

describe('an approach', () => {
  test.each(['work', 'wait'] as const)('is reversed by the command %s', async (what) => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.feedback(3);
    await robot.command(what);
    expect(robot.cancelled()).toEqual(['/dock_robot']);
    await robot.finish(CANCELED);
    expect(robot.actions()).toEqual(['/dock_robot', '/undock_robot']);
    expect(robot.body.report().place).toBe('leaving');
    await robot.finish(SUCCEEDED);
    expect(robot.body.report().place).toBe('away');
  });

  test('that succeeds just after the command to leave is followed by undocking', async () => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.command('leave');
    await robot.finish(SUCCEEDED);
    expect(robot.body.report().place).toBe('leaving');
    expect(robot.actions()).toEqual(['/dock_robot', '/undock_robot']);
  });

  test('ignores text that is not JSON', async () => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.receive('{"op":"action_res');
    await robot.finish(SUCCEEDED);
    expect(robot.body.report()).toMatchObject({ place: 'docked', fault: null });
  });
});

describe('a docking goal that a hung Nav2 does not answer', () => {
  test('counts as having entered the dock, so the robot backs out before it is away', async () => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.time.pass(2 * ANSWER_TIMEOUT_MS);
    await robot.finish(NOT_IN_A_DOCK);
    expect(robot.actions()).toEqual(['/dock_robot', '/undock_robot', '/backup']);
    expect(robot.body.report().place).toBe('leaving');
    expect(robot.saved).toEqual([1]);
    await robot.finish(SUCCEEDED);
    expect(robot.body.report().place).toBe('away');
    expect(robot.saved).toEqual([1, 0]);
  });

  test('is cancelled repeatedly until it ends, in case Nav2 accepts it late', async () => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.time.pass(ANSWER_TIMEOUT_MS);
    const first = robot.cancelRequests();
    await robot.time.pass(1000);
    expect([first, robot.cancelRequests()]).toEqual([2, 6]);
    await robot.finish(CANCELED);
    await robot.time.pass(5000);
    expect(robot.cancelRequests()).toBe(6);
    expect(robot.body.report()).toMatchObject({ place: 'away', fault: null });
  });

  test('is cancelled when its feedback stops during a retry', async () => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.feedback(3);
    await robot.feedback(2);
    await robot.time.pass(ANSWER_TIMEOUT_MS);
    expect(robot.cancelled()).toEqual(['/dock_robot']);
  });

  test('passes neither its cancellation nor its late result on to the next goal', async () => {
    const robot = await openRobot('away');
    await robot.command('approach');
    await robot.feedback(3);
    await robot.command('leave');
    await robot.time.pass(ANSWER_TIMEOUT_MS + 2000);
    await robot.finish(SUCCEEDED, 0);
    expect(robot.actions()).toEqual(['/dock_robot', '/undock_robot']);
    expect(robot.cancelled()).toEqual(['/dock_robot']);
    expect(robot.body.report().place).toBe('leaving');
  });
});
