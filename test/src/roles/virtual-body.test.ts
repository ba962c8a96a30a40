import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { BodyCommand } from '../../../src/roles/body.ts';
import { USUAL_PACE, VirtualBody, virtualUndockMs } from '../../../src/roles/virtual-body.ts';

const MINUTE = 60_000;
const at = (speed: number, batteryPercent: number) =>
  new VirtualBody({ speed, batteryPercent, requestBelow: 35, chargeTo: 90 }, 0);

/** When the report first shows something, by following its own announcements. */
function whenMs(
  body: VirtualBody,
  fromMs: number,
  shows: (body: VirtualBody, ms: number) => boolean,
) {
  let nowMs = fromMs;
  for (let changes = 0; changes < 1000; changes += 1) {
    if (shows(body, nowMs)) return nowMs;
    // A hair later: at the very moment a level may still round to what it was.
    nowMs = body.nextChangeMs(nowMs) + 1e-3;
    if (!Number.isFinite(nowMs)) break;
  }
  return Number.POSITIVE_INFINITY;
}

describe.each([1, 600])('at %i times the speed', (speed) => {
  it('works for 90 minutes from full to low', () => {
    const body = at(speed, 90);
    const lowMs = whenMs(body, 0, (b, ms) => b.report(ms).batteryPercent! < 36);
    const toLow = (90 * MINUTE * (90 - 36)) / (90 - 35) / speed;
    expect(lowMs).toBeGreaterThan(toLow);
    expect(lowMs).toBeLessThan((90 * MINUTE) / speed + 1);
    expect(body.report((90 * MINUTE) / speed).batteryPercent).toBe(35);
  });

  it('drives for 30 seconds, charges for 30 minutes, and undocks in half a second', () => {
    const body = at(speed, 35);
    body.command({ do: 'approach', pad: 0 }, 0);
    const dockedMs = whenMs(body, 0, (b, ms) => b.report(ms).place === 'docked');
    expect(Math.abs(dockedMs - 30_000 / speed)).toBeLessThan(0.01);
    const fullMs = whenMs(body, dockedMs, (b, ms) => b.report(ms).batteryPercent! >= 90);
    const started = 35 - (30_000 * 55) / (90 * MINUTE);
    const chargeMs = ((90 - started) / 55) * ((30 * MINUTE) / speed);
    expect(Math.abs(fullMs - dockedMs - chargeMs)).toBeLessThan(0.1);
    body.command({ do: 'leave' }, fullMs);
    expect(body.report(fullMs).place).toBe('leaving');
    const awayMs = whenMs(body, fullMs, (b, ms) => b.report(ms).place === 'away');
    expect(Math.abs(awayMs - fullMs - 500 / speed)).toBeLessThan(0.01);
    expect(body.undockMs).toBe(virtualUndockMs(speed));
  });

  it('draws a tenth of the power at rest', () => {
    const body = at(speed, 60);
    body.command({ do: 'wait', pad: 0, ahead: 1 }, 0);
    expect(body.report((90 * MINUTE) / speed).batteryPercent).toBe(54);
  });
});

describe('behind a corridor', () => {
  const SPEED = 10;
  const docked = (): VirtualBody => {
    const levels = { batteryPercent: 40, requestBelow: 35, chargeTo: 90 };
    const body = new VirtualBody({ speed: SPEED, ...levels, corridors: true }, 0);
    body.command({ do: 'approach', pad: 0 }, 0);
    return body;
  };
  const isAway = (body: VirtualBody, ms: number) => body.report(ms).place === 'away';

  it('leaves the contacts long before it leaves the corridor', () => {
    const body = docked();
    body.command({ do: 'leave' }, 4000);
    expect(body.isOnContacts(4040)).toBe(true);
    expect(body.nextChangeMs(4040)).toBe(4050);
    expect(body.isOnContacts(4051)).toBe(false);
    expect(whenMs(body, 4000, isAway)).toBeCloseTo(4000 + body.undockMs, 1);
    expect(body.undockMs).toBe(1050);
  });

  it('takes as long to drive out as it spent driving in', () => {
    const before = docked();
    before.command({ do: 'leave' }, 1900);
    expect(before.report(1900).place).toBe('away');
    const inside = docked();
    inside.command({ do: 'leave' }, 2300);
    expect(inside.report(2300).place).toBe('leaving');
    expect(inside.isOnContacts(2300)).toBe(false);
    expect(whenMs(inside, 2300, isAway)).toBeCloseTo(2600, 1);
  });

  it('stays where it stopped, and drives out from there', () => {
    const body = docked();
    body.command({ do: 'leave' }, 4000);
    body.command({ do: 'stop' }, 4040);
    expect(body.isOnContacts(9000)).toBe(true);
    body.command({ do: 'leave' }, 9000);
    body.command({ do: 'stop' }, 9500);
    expect(body.report(20_000).place).toBe('leaving');
    expect(body.isOnContacts(20_000)).toBe(false);
    body.command({ do: 'leave' }, 20_000);
    expect(whenMs(body, 20_000, isAway)).toBeCloseTo(21_000, 1);
  });
});

describe('a virtual body', () => {
  const commands = fc.constantFrom<BodyCommand>(
    { do: 'work' },
    { do: 'wait', pad: 0, ahead: 1 },
    { do: 'approach', pad: 0 },
    { do: 'leave' },
    { do: 'stop' },
  );
  const script = fc.array(fc.tuple(commands, fc.nat({ max: 40_000 })), { maxLength: 12 });

  it('changes its report exactly at the time that it predicted', async () => {
    // On the pad the next percent came a rounding too early.
    const charging: [[BodyCommand, number][], number] = [
      [
        [{ do: 'stop' }, 19_030],
        [{ do: 'wait', pad: 0, ahead: 1 }, 15_366],
        [{ do: 'approach', pad: 0 }, 39_995],
      ],
      3,
    ];
    await fc.assert(
      fc.property(script, fc.nat({ max: 100 }), (steps, batteryPercent) => {
        const make = () => {
          const body = at(60, batteryPercent);
          let nowMs = 0;
          for (const [command, forMs] of steps) {
            body.command(command, nowMs);
            nowMs += forMs;
            body.report(nowMs);
          }
          return { body, nowMs };
        };
        const { body, nowMs } = make();
        const shown = body.report(nowMs);
        const changeMs = body.nextChangeMs(nowMs);
        expect(changeMs).toBeGreaterThan(nowMs);
        if (!Number.isFinite(changeMs)) {
          expect(body.report(nowMs + 1e9)).toEqual(shown);
          return;
        }
        for (const share of [0.1, 0.5, 0.9, 0.999]) {
          const other = make();
          // It is told of a microsecond too late, so that rounding never makes it too early.
          const quietMs = changeMs - nowMs - 1e-3;
          expect(other.body.report(nowMs + share * quietMs)).toEqual(shown);
        }
        // An empty battery stays where it is: the announcement was idle, and is not made again.
        const after = body.report(changeMs + 0.01);
        if (after.batteryPercent === 0 && after.place === shown.place)
          expect(body.nextChangeMs(changeMs + 0.01)).toBeGreaterThan(changeMs + 0.01);
        else expect(after).not.toEqual(shown);
      }),
      { numRuns: 500, examples: [charging] },
    );
  });

  it('stays between empty and full', () => {
    const body = at(600, 1);
    expect(body.report(90 * MINUTE).batteryPercent).toBe(0);
    expect(body.nextChangeMs(90 * MINUTE)).toBe(Number.POSITIVE_INFINITY);
    body.command({ do: 'approach', pad: 0 }, 90 * MINUTE);
    expect(body.report(900 * MINUTE)).toMatchObject({ place: 'docked', batteryPercent: 100 });
  });

  it('moves toward the pad while waiting, and away again while working', () => {
    const pace = { ...USUAL_PACE, driveMs: 120_000, nearMs: 10_000 };
    const levels = { speed: 1, batteryPercent: 50, requestBelow: 35, chargeTo: 90, pace };
    const docksAfterMs = (before: readonly [BodyCommand, forMs: number][]) => {
      const body = new VirtualBody(levels, 0);
      let nowMs = 0;
      for (const [command, forMs] of before) {
        body.command(command, nowMs);
        nowMs += forMs;
      }
      body.command({ do: 'approach', pad: 0 }, nowMs);
      return whenMs(body, nowMs, (b, ms) => b.report(ms).place === 'docked') - nowMs;
    };
    const wait = { do: 'wait', pad: 0, ahead: 1 } as const;
    expect(docksAfterMs([])).toBeCloseTo(120_000, 1);
    expect(docksAfterMs([[wait, 30_000]])).toBeCloseTo(90_000, 1);
    expect(docksAfterMs([[wait, 300_000]])).toBeCloseTo(10_000, 1);
    expect(
      docksAfterMs([
        [wait, 300_000],
        [{ do: 'stop' }, 50_000],
        [{ do: 'work' }, 20_000],
      ]),
    ).toBeCloseTo(30_000, 1);
  });

  it('turns back on command during an approach', () => {
    const body = at(1, 50);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.command({ do: 'leave' }, 1000);
    expect(body.report(1000).place).toBe('away');
    expect(body.report(60_000).place).toBe('away');
  });

  it('takes no longer to leave if the command is repeated', () => {
    const body = at(1, 50);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.report(30_000);
    body.command({ do: 'leave' }, 40_000);
    body.command({ do: 'leave' }, 40_400);
    expect(body.report(40_500).place).toBe('away');
  });

  it('leaves even if it was stopped in between', () => {
    const body = at(1, 50);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.report(30_000);
    body.command({ do: 'leave' }, 40_000);
    body.command({ do: 'stop' }, 40_100);
    expect(body.report(90_000).place).toBe('leaving');
    body.command({ do: 'leave' }, 90_000);
    expect(body.report(90_500).place).toBe('away');
  });

  it('discharges at its resting rate until the pad supplies current', () => {
    const body = at(1, 50);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.setPower(false, 30_000);
    expect(body.report(30_000).place).toBe('docked');
    expect(body.report(30_000 + 90 * MINUTE).batteryPercent).toBe(44);
    body.setPower(true, 30_000 + 90 * MINUTE);
    expect(body.report(30_000 + 96 * MINUTE).batteryPercent).toBe(55);
  });

  it('reports whether it is charging if it can measure that', () => {
    const levels = { speed: 1, batteryPercent: 50, requestBelow: 35, chargeTo: 90 };
    const body = new VirtualBody({ ...levels, measures: true }, 0);
    const blind = new VirtualBody(levels, 0);
    expect(body.report(0).charging).toBe(false);
    for (const each of [body, blind]) each.command({ do: 'approach', pad: 0 }, 0);
    expect([body.report(30_000).charging, blind.report(30_000).charging]).toEqual([true, null]);
    body.setPower(false, 31_000);
    expect(body.report(31_000)).toMatchObject({ place: 'docked', charging: false });
  });
});

describe('interruptions', () => {
  it('drives on when an approach is repeated after a stop', () => {
    const body = at(1, 30);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.command({ do: 'stop' }, 1000);
    expect(body.report(5 * MINUTE).place).toBe('approaching');
    body.command({ do: 'approach', pad: 0 }, 5 * MINUTE);
    expect(body.report(6 * MINUTE).place).toBe('docked');
  });

  it('does not start over when an approach is repeated on the way', () => {
    const body = at(1, 30);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.command({ do: 'approach', pad: 0 }, USUAL_PACE.driveMs - 1000);
    expect(body.report(USUAL_PACE.driveMs).place).toBe('docked');
  });

  it('stays and charges where a person has set it', () => {
    const body = at(1, 30);
    body.command({ do: 'approach', pad: 0 }, 0);
    body.putOnPad(1000);
    expect(body.report(10 * MINUTE)).toMatchObject({ place: 'docked', batteryPercent: 48 });
  });
});
