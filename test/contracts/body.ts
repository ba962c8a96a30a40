/** The contract tests for every implementation of Body (src/runtime/ports.ts). */

import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import type { BodyCommand, BodyReport, DockState } from '../../src/roles/body.ts';
import type { Body } from '../../src/runtime/ports.ts';

/** A body that is away, in a world where driving forward leads onto a pad with power. */
export interface BodyUnderTest {
  readonly body: Body;
  /** The reports received since the body was opened. */
  readonly reports: readonly BodyReport[];
  nowMs(): number;
  pass(ms: number): Promise<void>;
  /** Advances time until the condition holds; rejects after a few minutes. */
  until(what: string, condition: () => boolean): Promise<void>;
  /** The direction of the motors, observed from outside; null if it is not observable. */
  motors(): 'off' | 'forward' | 'backward' | null;
  /** Tears down the world. Rejects if the closed body has leaked anything. */
  end(): Promise<void>;
}

/** Time for a report to be delivered after the change that caused it. */
const REPORT_WITHIN_MS = 20;
const MISREAD_PERCENT = 12;

interface BodyContractOptions {
  /** How far the battery level must rise and fall. Coulomb counting cannot be sped up. */
  readonly gainPercent?: number;
  readonly lossPercent?: number;
  /** The timeout of each test, allowing for a busy machine. */
  readonly timeoutMs?: number;
}

/** With any pad, where one is named. */
export function commandTo(what: BodyCommand['do']): BodyCommand {
  if (what === 'approach') return { do: what, pad: 0 };
  return what === 'wait' ? { do: what, pad: 0, ahead: 1 } : { do: what };
}

/** `open` resolves with a body that is away, with so much charge (percent). */
export function bodyContract(
  name: string,
  open: (batteryPercent: number) => Promise<BodyUnderTest>,
  { gainPercent = 10, lossPercent = 3, timeoutMs = 20_000 }: BodyContractOptions = {},
): void {
  const withBody = async (
    run: (under: BodyUnderTest) => Promise<void>,
    batteryPercent = 50,
  ): Promise<void> => {
    const under = await open(batteryPercent);
    try {
      await run(under);
    } finally {
      await under.body.close();
      await under.end();
    }
  };
  const at = (under: BodyUnderTest, place: DockState) =>
    under.until(`the body is ${place}`, () => under.body.report().place === place);
  const dock = async (under: BodyUnderTest): Promise<void> => {
    under.body.command({ do: 'approach', pad: 0 });
    await at(under, 'docked');
  };
  const motorsAre = (under: BodyUnderTest, wanted: 'off' | 'forward' | 'backward'): void => {
    const motors = under.motors();
    if (motors !== null) expect(motors).toBe(wanted);
  };
  /** Every dock state since the start, without repeats. */
  const places = (under: BodyUnderTest): DockState[] => {
    const seen: DockState[] = ['away', ...under.reports.map(({ place }) => place)];
    return seen.filter((place, index) => place !== seen[index - 1]);
  };

  describe(`${name} is a Body`, { timeout: timeoutMs }, () => {
    test('its first report is away, without a fault, and has a battery level', () =>
      withBody(async (under) => {
        const { place, batteryPercent, fault, alarm } = under.body.report();
        expect({ place, fault, alarm }).toEqual({ place: 'away', fault: null, alarm: null });
        expect(Math.abs(batteryPercent! - 50)).toBeLessThanOrEqual(MISREAD_PERCENT);
        expect(under.body.undockMs).toBeGreaterThan(0);
        motorsAre(under, 'off');
      }));

    test('an approach ends docked, with the motors off, and it stays there', () =>
      withBody(async (under) => {
        under.body.command({ do: 'approach', pad: 0 });
        await under.pass(REPORT_WITHIN_MS);
        expect(under.body.report().place).toBe('approaching');
        motorsAre(under, 'forward');
        await at(under, 'docked');
        await under.pass(REPORT_WITHIN_MS);
        motorsAre(under, 'off');
        await under.pass(5000);
        expect(under.body.report()).toMatchObject({ place: 'docked', fault: null });
        expect(places(under)).toEqual(['away', 'approaching', 'docked']);
      }));

    test('undocking finishes within the stated time', () =>
      withBody(async (under) => {
        await dock(under);
        await under.pass(1000);
        under.body.command({ do: 'leave' });
        const fromMs = under.nowMs();
        await under.pass(REPORT_WITHIN_MS);
        // A fast body may have arrived already, so the sequence of states is checked at the end.
        expect(['leaving', 'away']).toContain(under.body.report().place);
        motorsAre(under, 'backward');
        await at(under, 'away');
        expect(under.nowMs() - fromMs).toBeLessThanOrEqual(under.body.undockMs + REPORT_WITHIN_MS);
        await under.pass(REPORT_WITHIN_MS);
        motorsAre(under, 'off');
        expect(places(under)).toEqual(['away', 'approaching', 'docked', 'leaving', 'away']);
      }));

    test('it docks and undocks repeatedly on command', () =>
      withBody(async (under) => {
        for (let round = 0; round < 3; round += 1) {
          await dock(under);
          under.body.command({ do: 'leave' });
          await at(under, 'away');
          under.body.command({ do: 'work' });
          await under.pass(2000);
          expect(under.body.report().place).toBe('away');
        }
      }));

    test('a canceled approach ends away from the pad', () =>
      withBody(async (under) => {
        under.body.command({ do: 'approach', pad: 0 });
        await under.pass(500);
        under.body.command({ do: 'leave' });
        await at(under, 'away');
        await under.pass(REPORT_WITHIN_MS);
        motorsAre(under, 'off');
        await under.pass(4000);
        expect(under.body.report().place).toBe('away');
      }));

    test('stop switches the motors off, and undocking continues from that position', () =>
      withBody(async (under) => {
        under.body.command({ do: 'approach', pad: 0 });
        await under.pass(500);
        under.body.command({ do: 'stop' });
        await under.pass(REPORT_WITHIN_MS);
        motorsAre(under, 'off');
        await under.pass(4000);
        expect(under.body.report().place).toBe('approaching');
        under.body.command({ do: 'leave' });
        await at(under, 'away');
      }));

    test('work and wait do not interrupt undocking', () =>
      withBody(async (under) => {
        for (const command of ['work', 'wait'] as const) {
          await dock(under);
          under.body.command({ do: 'leave' });
          under.body.command(commandTo(command));
          await at(under, 'away');
        }
      }));

    test('a command that does not apply to its position is ignored', () =>
      withBody(async (under) => {
        // A body that has just started may be halfway to a pad. Only then can `leave` come first.
        for (const command of ['work', 'leave', 'wait', 'stop', 'leave'] as const) {
          under.body.command(commandTo(command));
          await under.pass(REPORT_WITHIN_MS);
          motorsAre(under, 'off');
          expect(under.body.report()).toMatchObject({ place: 'away', fault: null });
        }
        await dock(under);
        under.body.command({ do: 'approach', pad: 0 });
        await under.pass(2000);
        expect(under.body.report()).toMatchObject({ place: 'docked', fault: null });
        expect(places(under)).toEqual(['away', 'approaching', 'docked']);
      }));

    test('reports are asynchronous and not repeated, and the last one is current', () =>
      withBody(async (under) => {
        for (const command of ['approach', 'leave', 'wait', 'work'] as const) {
          const before = under.reports.length;
          under.body.command(commandTo(command));
          expect(under.reports.length).toBe(before);
          await under.pass(1500);
        }
        await dock(under);
        await under.pass(5000);
        expect(under.reports.length).toBeGreaterThan(0);
        for (const [index, report] of under.reports.entries()) {
          expect(report).not.toEqual(under.reports[index - 1]);
        }
        await under.until('the last report is the present', () =>
          isDeepStrictEqual(under.reports.at(-1), under.body.report()),
        );
      }));

    test('the battery fills on the pad and empties at work, in whole percent', () =>
      withBody(async (under) => {
        const { body, reports } = under;
        const start = body.report().batteryPercent!;
        await dock(under);
        await under.until(
          'more charge',
          () => body.report().batteryPercent! >= start + gainPercent,
        );
        expect([true, null]).toContain(body.report().charging);
        const filled = body.report().batteryPercent!;
        body.command({ do: 'leave' });
        await at(under, 'away');
        body.command({ do: 'work' });
        await under.until(
          'less charge',
          () => body.report().batteryPercent! <= filled - lossPercent,
        );
        await under.until('no more charging', () => body.report().charging !== true);
        for (const { batteryPercent } of reports) {
          expect(Number.isInteger(batteryPercent)).toBe(true);
          expect(batteryPercent).toBeGreaterThanOrEqual(0);
          expect(batteryPercent).toBeLessThanOrEqual(100);
        }
      }));

    test('after close, it sends no reports and its motors are off', () =>
      withBody(async (under) => {
        under.body.command({ do: 'approach', pad: 0 });
        await under.pass(500);
        motorsAre(under, 'forward');
        await under.body.close();
        await under.pass(REPORT_WITHIN_MS);
        motorsAre(under, 'off');
        const before = under.reports.length;
        await under.pass(5000);
        expect(under.reports.length).toBe(before);
      }));
  });
}
