/** What a robot that does not arrive costs the others, and what a slow one still gets. */
import { expect, test } from 'vitest';
import { robotBodyOf } from '../../sim/world/body.ts';
import { batteryDay, HOUR_MS, LEVELS, MINUTE_MS, PACK } from './battery-day.ts';

/** Without a known trip, in minutes (docs/run/supervision.md). */
const DEADLINE = 10;

/** Each approach of r1 is held up for `delay` minutes, and its battery lasts `hours`. */
function play({ delay, hours, isWanted }: { delay: number; hours: number; isWanted: boolean }) {
  const turns: number[] = [];
  let hasDocked = false;
  const { outcomes } = batteryDay(
    {
      robots: 2,
      forMs: 5 * HOUR_MS,
      charging: LEVELS,
      battery: { ...PACK, workMs: 100 * HOUR_MS, chargeMs: 10 * MINUTE_MS },
      fleet: { r1: { battery: { ...PACK, workMs: hours * HOUR_MS, rest: 1 } } },
      script: [
        { do: 'swap-battery', robot: 'r1', atMs: 1000, size: 1, percent: 30 },
        { do: 'swap-battery', robot: 'r2', atMs: 1000, size: 1, percent: isWanted ? 30 : 90 },
      ],
    },
    ({ schedule, robots: [r1] }) => {
      let sinceMs: number | null = null;
      const endTurn = (): void => {
        if (sinceMs !== null) turns.push(Math.round((schedule.nowMs - sinceMs) / MINUTE_MS));
        sinceMs = null;
      };
      return {
        onDock(host) {
          hasDocked ||= host === r1;
          if (host === r1) endTurn();
        },
        onDrive(host, command) {
          const body = robotBodyOf(host)!;
          if (host !== r1) {
            if (isWanted && command.do === 'work') schedule.after(0, () => body.carryAway(30));
          } else if (command.do === 'leave') endTurn();
          else if (command.do === 'approach' && !hasDocked) {
            const startMs = schedule.nowMs;
            sinceMs = startMs;
            schedule.after(0, () => body.setDefects({ stuck: 'in' }));
            schedule.after(delay * MINUTE_MS, () => {
              if (sinceMs === startMs) body.setDefects({ stuck: null });
            });
          }
        },
      };
    },
  );
  return { turns, hasDocked, ranEmpty: outcomes.ranEmpty };
}

test('a jammed robot gets no longer turns while another robot waits', () => {
  const { turns } = play({ delay: 1000, hours: 400, isWanted: true });
  expect(turns.length).toBeGreaterThan(5);
  expect(new Set(turns)).toEqual(new Set([DEADLINE]));
});

test('a slow robot gets more time at once if no other robot waits', () => {
  expect(play({ delay: 15, hours: 400, isWanted: false })).toMatchObject({
    turns: [DEADLINE, 16],
    hasDocked: true,
  });
});

test('a slow robot is charged before it runs empty, although another robot always waits', () => {
  const { turns, ...result } = play({ delay: 15, hours: 12, isWanted: true });
  expect(result).toEqual({ hasDocked: true, ranEmpty: 0 });
  expect(new Set(turns.slice(0, -1))).toEqual(new Set([DEADLINE]));
});
