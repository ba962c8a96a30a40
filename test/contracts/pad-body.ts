/**
 * The contract tests for every implementation of PadBody (src/runtime/ports.ts): the virtual pad,
 * boards with fake pins, the emulated Arduino, and the GPIO of a Raspberry Pi.
 */

import { describe, expect, test } from 'vitest';
import type { PadReport } from '../../src/roles/body.ts';
import type { Clock, PadBody } from '../../src/runtime/ports.ts';

export interface PadUnderTest {
  readonly body: PadBody;
  readonly clock: Clock;
  /** All reports received so far. */
  readonly reports: readonly PadReport[];
  /** Null for a pad that cannot be observed or manipulated. */
  readonly hands: PadHands | null;
  /** Advances time. */
  pass(ms: number): Promise<void>;
}

export interface PadHands {
  /** Puts an object on the pad, or removes it. */
  setContact(closed: boolean): void;
  /** The commanded state of the relay's coil. */
  relayClosed(): boolean;
  /** Every change of that state, in order, with its time. */
  readonly relayChanges: readonly { readonly closed: boolean; readonly atMs: number }[];
}

/** The relay's maximum latency: serial line, contact debouncing, and confirming that it is open. */
const FOLLOWS_MS = 300;
/** How late the power may go off. */
const OFF_WITHIN_MS = 50;

/** `open` returns an empty pad with a connected board. */
export function padBodyContract(
  name: string,
  open: () => Promise<PadUnderTest>,
  /**
   * `contact`: the pad senses contact even without power. Defaults to whether it has a relay.
   * `endsEarlyMs`: how early power may go off if a command is not refreshed.
   * `endsLateMs`: how late, if a separate process keeps the time.
   */
  sees: {
    readonly relay: boolean;
    readonly contact?: boolean;
    readonly endsEarlyMs?: number;
    readonly endsLateMs?: number;
  },
): void {
  const { endsEarlyMs = OFF_WITHIN_MS, endsLateMs = OFF_WITHIN_MS } = sees;
  const withPad = async (run: (pad: PadUnderTest) => Promise<void>) => {
    const pad = await open();
    try {
      await run(pad);
    } finally {
      await pad.body.close();
    }
  };
  const withHands = (run: (pad: PadUnderTest, hands: PadHands) => Promise<void>) =>
    withPad((pad) => {
      if (pad.hands === null) throw new Error(`${name} says that its relay can be seen`);
      return run(pad, pad.hands);
    });
  /** Returns when that ends. */
  const on = (pad: PadUnderTest, forMs: number): number => {
    const untilMs = pad.clock.nowMs() + forMs;
    pad.body.command({ do: 'power', on: true, untilMs });
    return untilMs;
  };
  /** Puts a robot on the pad, and powers it for the given time. */
  const flow = async (pad: PadUnderTest, hands: PadHands, forMs: number) => {
    hands.setContact(true);
    await pad.pass(FOLLOWS_MS);
    const untilMs = on(pad, forMs);
    await pad.pass(FOLLOWS_MS);
    expect(hands.relayClosed()).toBe(true);
    return untilMs;
  };

  describe(`${name} is a PadBody`, () => {
    test('a healthy pad reports its complete state', () =>
      withPad(async ({ body, hands }) => {
        expect(body.report()).toEqual({
          contact: hands === null || sees.contact === false ? null : false,
          fault: null,
          alarm: null,
        });
      }));

    test('commands and close are accepted at any time', () =>
      withPad(async (pad) => {
        for (const forMs of [-1000, 0, 1, 1000]) on(pad, forMs);
        pad.body.command({ do: 'power', on: false });
        await pad.body.close();
        on(pad, 1000);
        await pad.body.close();
        expect(pad.body.report().fault).toBeNull();
      }));

    if (!sees.relay) return;

    test('power stays off until a command, even with a robot on the pad', () =>
      withHands(async (pad, hands) => {
        hands.setContact(true);
        await pad.pass(1000);
        expect(hands.relayChanges.filter(({ closed }) => closed)).toEqual([]);
      }));

    const withContact = (name: string, run: () => Promise<void>): void => {
      if (sees.contact !== false) test(name, run);
    };

    withContact('there is no power without contact, and there is as soon as it closes', () =>
      withHands(async (pad, hands) => {
        on(pad, 10_000);
        await pad.pass(1000);
        expect(hands.relayClosed()).toBe(false);
        hands.setContact(true);
        await pad.pass(FOLLOWS_MS);
        expect(hands.relayClosed()).toBe(true);
      }),
    );

    test('an expired command does not switch the power on', () =>
      withHands(async (pad, hands) => {
        hands.setContact(true);
        await pad.pass(FOLLOWS_MS);
        on(pad, -1);
        on(pad, 0);
        await pad.pass(1000);
        expect(hands.relayChanges.filter(({ closed }) => closed)).toEqual([]);
      }));

    test('power switches off when the command expires', () =>
      withHands(async (pad, hands) => {
        const endMs = await flow(pad, hands, 1500);
        await pad.pass(2000);
        expect(hands.relayClosed()).toBe(false);
        const last = hands.relayChanges.at(-1)!;
        expect(last.atMs).toBeGreaterThan(endMs - endsEarlyMs);
        expect(last.atMs).toBeLessThanOrEqual(endMs + endsLateMs);
        expect(pad.body.report().fault).toBeNull();
      }));

    test('a renewed command keeps the power on without a gap', () =>
      withHands(async (pad, hands) => {
        await flow(pad, hands, 1500);
        const changes = hands.relayChanges.length;
        for (let i = 0; i < 4; i++) {
          on(pad, 1500);
          await pad.pass(1000);
        }
        expect(hands.relayClosed()).toBe(true);
        expect(hands.relayChanges).toHaveLength(changes);
      }));

    test('a renewed command can shorten the time', () =>
      withHands(async (pad, hands) => {
        await flow(pad, hands, 10_000);
        on(pad, 400);
        await pad.pass(400 + endsLateMs);
        expect(hands.relayClosed()).toBe(false);
      }));

    test('power goes off on command', () =>
      withHands(async (pad, hands) => {
        await flow(pad, hands, 10_000);
        pad.body.command({ do: 'power', on: false });
        await pad.pass(OFF_WITHIN_MS);
        expect(hands.relayClosed()).toBe(false);
        await pad.pass(1000);
        expect(hands.relayClosed()).toBe(false);
      }));

    withContact(
      'power goes off when contact is lost, without a word of the role, and on again with it',
      () =>
        withHands(async (pad, hands) => {
          await flow(pad, hands, 20_000);
          hands.setContact(false);
          await pad.pass(OFF_WITHIN_MS);
          expect(hands.relayClosed()).toBe(false);
          await pad.pass(1000);
          expect(hands.relayClosed()).toBe(false);
          hands.setContact(true);
          await pad.pass(FOLLOWS_MS);
          expect(hands.relayClosed()).toBe(true);
        }),
    );

    withContact('each change is told once, as a whole state, and not from within a call', () =>
      withHands(async (pad, hands) => {
        expect(pad.reports).toEqual([]);
        hands.setContact(true);
        await pad.pass(500);
        on(pad, 1000);
        expect(pad.reports).toEqual([{ contact: true, fault: null, alarm: null }]);
        await pad.pass(2000);
        hands.setContact(false);
        await pad.pass(500);
        expect(pad.reports).toEqual([
          { contact: true, fault: null, alarm: null },
          { contact: false, fault: null, alarm: null },
        ]);
        expect(pad.body.report()).toEqual(pad.reports.at(-1));
      }),
    );

    test('close opens the relay, and no report follows', () =>
      withHands(async (pad, hands) => {
        await flow(pad, hands, 10_000);
        const countBefore = pad.reports.length;
        const closed = pad.body.close();
        await pad.pass(OFF_WITHIN_MS);
        expect(hands.relayClosed()).toBe(false);
        on(pad, 10_000);
        hands.setContact(false);
        await pad.pass(1000);
        await closed;
        expect(hands.relayClosed()).toBe(false);
        expect(pad.reports).toHaveLength(countBefore);
      }));
  });
}
