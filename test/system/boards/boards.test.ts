/**
 * Three robots and a pad as real processes, each with johnny-five on a virtual Arduino that runs real firmware behind
 * a pty: RoostFirmata for the robots and the pad. What counts is seen at the pins.
 *
 * Durations are measured in emulated time, so a stall of the machine does not count. Each test has its own swarm.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import type { BoardLine } from '../../integration/processes/boards.ts';
import type { TraceLine } from '../../integration/processes/judge.ts';
import {
  charges,
  closures,
  drives,
  leases,
  outside,
  type Span,
  visits,
} from '../../integration/processes/pins.ts';
import {
  type Launch,
  monoMs,
  roost,
  type Swarm,
  withSwarm,
} from '../../integration/processes/swarm.ts';
import { until } from '../../support/until.ts';
import { emulatedBetween, emulatedMs } from './emulated-time.ts';

/** Batteries live so much faster; motors and relays do not. */
const SPEED = 100;
const OPTIONS = {
  robots: 3,
  boards: { speed: SPEED, battery: 38 },
  speed: SPEED,
  // A charge takes about six seconds and work fifteen, which a real gauge would only do when faulty.
  charging: '{ requestBelow: 35, chargeTo: 55, settleMs: 0 }',
  waitTimeoutMs: 90_000,
  timeoutMs: 585_000,
};
/** Below `requestBelow`, so that the start is the same on a fast and a slow machine. */
const LOW_AT_START = { speed: SPEED, battery: 33 };
/** From a command to the contacts of the relay, over a serial line on a busy machine; without one the dead-man takes longer. */
const SLACK_MS = 1000;
/** The dead-man of the firmware, and the delay of the relay together. */
const DEAD_MAN_MS = 2500;
/** Much longer than the dead-man, and short enough to wait for its end. */
const DOCKED_LEASE_MS = 12_000;
const withShortDockedLease: Launch = (id, args) =>
  roost(id, [...args, '--set', `timing.dockedLeaseMs=${DOCKED_LEASE_MS}`]);
const TEST_MS = 600_000;
/** On a busy machine, virtual boards start late or stop responding for a while. */
const SLOW_BOARDS = ['board-unavailable', 'input-unreported', 'gauge-silent'] as const;

const open = ({ untilMs }: Span) => untilMs === Number.POSITIVE_INFINITY;

/** A robot that starts with a low battery first backs off, in case it stands halfway onto a pad. */
function drivesAfterStart(seen: readonly BoardLine[], traced: readonly TraceLine[]): Span[] {
  return drives(seen).filter(({ who, fromMs, untilMs }) => {
    const first = seen.find(
      ({ event, board, left, right }) => event === 'motors' && board === who && (left || right),
    )!;
    const isBackward = first.left! + first.right! < 0;
    const next = visits(traced).find((visit) => visit.who === who)!;
    const isShort = Math.min(untilMs, next.fromMs) - fromMs < SLACK_MS;
    return !(first.mono === fromMs && isBackward && isShort);
  });
}

/** What is wrong at the pins, by the traces of the members. */
function atThePins(swarm: Swarm): string[] {
  const emulated = <Line extends { mono: number }>(line: Line): Line => ({
    ...line,
    mono: emulatedMs(stalls, line.mono),
  });
  const stalls = swarm.boards.lines().filter(({ event }) => event === 'missed');
  const seen = swarm.boards.lines().map(emulated);
  const traced = swarm.lines().map(emulated);
  const held = leases(traced, 'p1');
  const anyRobot = { slackMs: SLACK_MS, sameWho: false };
  const sameRobot = { slackMs: SLACK_MS, sameWho: true };
  return [
    ...outside('a closed relay', closures(seen), held, anyRobot),
    ...outside('a charge', charges(seen), closures(seen), { ...anyRobot, slackMs: 0 }),
    ...outside('a charge', charges(seen), held, sameRobot),
    ...outside('turning motors', drivesAfterStart(seen, traced), visits(traced), sameRobot),
  ];
}

/**
 * The gauge alarms that no lost board explains. With `settleMs: 0`, the gap between a
 * reconnect and the first battery reading raises an alarm.
 */
function unexplainedGaugeAlarms(swarm: Swarm): TraceLine[] {
  const alarms = swarm.lines().filter(({ event }) => event === 'alarm');
  const lostBefore = ({ from, mono }: TraceLine) =>
    alarms.some((one) => one.code === 'board-unavailable' && one.from === from && one.mono <= mono);
  return alarms.filter((alarm) => alarm.code === 'gauge-silent' && !lostBefore(alarm));
}

/** Waits for a charge that has just begun. */
async function charging(swarm: Swarm): Promise<Span> {
  let last: Span | undefined;
  const begun = monoMs();
  await until(
    'a robot charges',
    () => {
      last = charges(swarm.boards.lines()).at(-1);
      return last !== undefined && open(last) && last.fromMs > begun;
    },
    swarm.waitTimeoutMs,
  );
  return last!;
}

/** How long the relay stays closed after a fault at `faultMs`, in emulated time. */
async function closedAfter({ boards, waitTimeoutMs }: Swarm, faultMs: number): Promise<number> {
  // The answer follows all earlier events.
  await boards.send('stats');
  const closure = () => closures(boards.lines()).findLast(({ fromMs }) => fromMs <= faultMs)!;
  await until('the closure ends', () => !open(closure()), waitTimeoutMs);
  return emulatedBetween(boards.lines(), faultMs, closure().untilMs);
}

/** Every robot charges once more, in order. */
async function goesOn(swarm: Swarm, robots = swarm.busy): Promise<void> {
  const before = monoMs();
  await until(
    `each of ${robots.join()} charges`,
    () =>
      robots.every((robot) =>
        charges(swarm.boards.lines()).some(({ who, fromMs }) => who === robot && fromMs > before),
      ),
    swarm.waitTimeoutMs * 3,
  );
}

// One swarm at a time: its four emulated boards need up to a whole core to keep up with real time.
describe('three robots and a pad on virtual Arduinos', () => {
  test(
    'the dead-man switch opens the relay when the pad is killed or frozen during a charge',
    () =>
      withSwarm(
        { ...OPTIONS, name: 'boards-dead-man', launch: withShortDockedLease },
        async (swarm) => {
          swarm.startAll();
          await charging(swarm);
          await swarm.kill('p1');
          expect(await closedAfter(swarm, monoMs())).toBeLessThan(DEAD_MAN_MS);
          swarm.start('p1');

          await charging(swarm);
          await swarm.freeze('p1');
          expect(await closedAfter(swarm, monoMs())).toBeLessThan(DEAD_MAN_MS);
          // Its lease ends meanwhile, so its first act after the thaw is not to close it again.
          await sleep(DOCKED_LEASE_MS);
          const closed = closures(swarm.boards.lines()).length;
          const thawed = swarm.mark();
          swarm.thaw('p1');
          await swarm.line('the pad wakes up', ({ from }) => from === 'p1', thawed);
          const admitted = await swarm.line(
            'the pad admits again',
            ({ from, event }) => from === 'p1' && event === 'admit',
            thawed,
          );
          const again = closures(swarm.boards.lines()).slice(closed);
          expect(again.filter(({ fromMs }) => fromMs < admitted.mono)).toEqual([]);
          await charging(swarm);
        },
      ),
    TEST_MS,
  );

  test(
    'an unplugged board, a reset, garbage on the line and the wrong firmware leave no relay closed',
    () =>
      withSwarm({ ...OPTIONS, name: 'boards-trouble' }, async (swarm) => {
        const { boards } = swarm;
        const closedAfterCommand = async (command: string) =>
          closedAfter(swarm, (await boards.send(command)).mono);
        const alarm = (pattern: RegExp, since: number) =>
          swarm.line(
            `an alarm like ${pattern}`,
            ({ from, event, reason }) =>
              from === 'p1' && event === 'alarm' && pattern.test(reason!),
            since,
          );
        swarm.startAll();

        await charging(swarm);
        let mark = swarm.mark();
        expect(await closedAfterCommand('cut p1')).toBeLessThan(DEAD_MAN_MS);
        await alarm(/p1/, mark);
        await boards.send('plug p1');

        await charging(swarm);
        expect(await closedAfterCommand('reset p1')).toBeLessThan(SLACK_MS);

        await charging(swarm);
        await boards.send('garbage p1 2000');
        const { who } = await charging(swarm);

        mark = swarm.mark();
        expect(await closedAfterCommand('firmware p1 standard')).toBeLessThan(SLACK_MS);
        await alarm(/StandardFirmata/, mark);
        const closed = closures(boards.lines()).length;
        // It would wait for its charge for a while, and nobody else would come.
        swarm.process(who).signal('SIGTERM');
        await swarm.process(who).ended;
        await swarm.line(
          'the pad refuses somebody',
          ({ from, event, reason }) => from === 'p1' && event === 'refuse' && reason === 'fault',
          mark,
        );
        expect(closures(boards.lines())).toHaveLength(closed);
        await boards.send('firmware p1 roost');
        swarm.start(who);
        await charging(swarm);
      }),
    TEST_MS,
  );

  test(
    'robots take turns, one without its board leaves the queue, and one that misses the pad retries',
    () =>
      withSwarm({ ...OPTIONS, boards: LOW_AT_START, name: 'boards-share' }, async (swarm) => {
        const { boards } = swarm;
        swarm.startAll();
        await goesOn(swarm);
        expect(swarm.judge({ expectedAlarms: SLOW_BOARDS })).toEqual([]);
        expect(unexplainedGaugeAlarms(swarm)).toEqual([]);

        const { who: inside } = await charging(swarm);
        const [lost, missing] = swarm.busyBut(inside);

        const mark = swarm.mark();
        await boards.send(`unplug ${lost}`);
        const unplugged = monoMs();
        await swarm.line(
          `${lost} says that its board is gone`,
          ({ from, event }) => from === lost && event === 'alarm',
          mark,
        );
        await swarm.line(
          `${lost} has a fault`,
          ({ from, event, phase }) => from === lost && event === 'body' && phase === 'fault',
          mark,
        );
        await boards.send(`miss ${missing} 2`);
        await goesOn(swarm, [inside, missing!]);
        const turned = drives(boards.lines()).filter(({ who }) => who === lost);
        expect(turned.some(({ fromMs }) => fromMs > unplugged)).toBe(false);

        await boards.send(`plug ${lost}`);
        await goesOn(swarm, [lost!]);
        expect(atThePins(swarm)).toEqual([]);
        expect(charges(boards.lines()).length).toBeGreaterThanOrEqual(6);
        // Each charge has filled a battery, and nothing else has.
        const last = new Map<string, number>();
        for (const { event, board, on, percent } of boards.lines()) {
          if (event !== 'charging') continue;
          const before = last.get(board!) ?? 100;
          if (on) expect(percent).toBeLessThanOrEqual(before);
          else expect(percent).toBeGreaterThan(before);
          last.set(board!, percent!);
        }
      }),
    TEST_MS,
  );
});
