/** A plug and its broker in a time that is moved by hand, and the pad that switches it. */

import { onTestFinished } from 'vitest';
import type { PlugBoard } from '../../../hardware/plug/board.ts';
import { type BrokerListener, openPlugPad } from '../../../hardware/plug/plug-pad.ts';
import type { PadReport } from '../../../src/roles/body.ts';
import type { PadUnderTest } from '../../contracts/pad-body.ts';
import { FakeClock } from '../../support/clock.ts';
import { RENEW_EVERY_MS, TIMING } from '../controlled-pad.ts';
import { type PlugDouble, type PlugTime, Shelly, Tasmota } from './plug-double.ts';

const PLUGS = { shelly: Shelly, tasmota: Tasmota } as const;

export interface PlugStage extends PadUnderTest {
  readonly plug: PlugDouble;
  readonly time: FakeClock;
  /** All that was said to the plug. */
  readonly said: readonly string[];
  /** Nothing gets to the plug, and nothing back. */
  cut(isCut: boolean): void;
  /** Messages to the plug wait, as they do in TCP, and arrive when the stall ends. */
  stall(isStalled: boolean): void;
  /** Each message takes so long, in both directions. Call it while no message is under way. */
  delay(ms: number): void;
  /** What the plug says gets lost. */
  mute(): void;
  /** The connection to the broker ends, or is there again. */
  broker(isUp: boolean): void;
}

export async function plugOnStage(
  make: PlugBoard['plug'],
  prepare: (plug: PlugDouble) => void = () => {},
  more: Partial<PlugBoard> = {},
): Promise<PlugStage> {
  const time = FakeClock.withoutIo();
  const plug = new (PLUGS[make] as new (time: PlugTime) => PlugDouble)({
    clock: time,
    makeTimer: time.makeTimer,
  });
  prepare(plug);
  const reports: PadReport[] = [];
  const said: string[] = [];
  let isCut = false;
  let isMute = false;
  let delayed: (() => void)[] | null = null;
  let listener: BrokerListener | null = null;
  let delayMs = 0;
  const transmit = (arrive: () => void) => {
    if (delayMs === 0) arrive();
    else time.makeTimer(arrive).set(time.nowMs() + delayMs);
  };
  const opened = openPlugPad(
    { plug: make, topic: 'plug-barn', outlet: 1, minWatts: 3, ...more },
    {
      clock: time,
      makeTimer: time.makeTimer,
      maxTimerMs: TIMING.dockedLeaseMs,
      onReport: (report) => reports.push(report),
      openBroker(topics, hears) {
        listener = hears;
        const back = (topic: string, text: string) => {
          const isHeard = topics.some(
            (one) => one === topic || one === topic.replace(/[^/]+$/, '+'),
          );
          if (isHeard && !isCut && !isMute)
            transmit(() => queueMicrotask(() => listener?.onMessage(text)));
        };
        queueMicrotask(() => hears.onUp());
        return {
          send({ topic, text }) {
            if (listener === null || isCut) return;
            said.push(`${topic} ${text}`);
            const deliver = () => transmit(() => plug.take(topic, text, back));
            if (delayed) delayed.push(deliver);
            else deliver();
          },
          async close() {
            listener = null;
          },
        };
      },
    },
  );
  const body = await time.opened(opened);
  const hears = listener!;
  return {
    body,
    clock: time,
    time,
    reports,
    plug,
    said,
    hands: {
      setContact: (closed) => {
        plug.robotWatts = closed ? 40 : 0;
      },
      relayClosed: () => plug.isOn,
      relayChanges: plug.changes,
    },
    pass: (ms) => time.pass(ms),
    cut: (cut) => {
      isCut = cut;
    },
    stall(isStalled) {
      for (const deliver of delayed ?? []) deliver();
      delayed = isStalled ? [] : null;
    },
    delay: (ms) => {
      delayMs = ms;
    },
    mute: () => {
      isMute = true;
    },
    broker(isUp) {
      isCut = !isUp;
      if (isUp) (hears as BrokerListener).onUp();
      else (hears as BrokerListener).onDown('the broker has gone');
    },
  };
}

export const MAKES = ['shelly', 'tasmota'] as const;

/** A stage that closes with its test, and the commands of a controller with the default leases. */
export async function openPad(...options: Parameters<typeof plugOnStage>) {
  const stage = await plugOnStage(...options);
  const { body, time } = stage;
  onTestFinished(() => body.close());
  const allowPower = (forMs: number) =>
    body.command({ do: 'power', on: true, untilMs: time.nowMs() + forMs });
  /** Renews a lease for `ms`, whatever the pad reports. */
  const renewFor = async (ms: number, leaseMs = TIMING.dockedLeaseMs) => {
    const stepMs = Math.min(leaseMs / 3, RENEW_EVERY_MS);
    for (let passedMs = 0; passedMs < ms; passedMs += stepMs) {
      allowPower(leaseMs);
      await time.pass(Math.min(stepMs, ms - passedMs));
    }
  };
  /** The faults and alarms so far, without repetitions in a row. */
  const problems = () =>
    stage.reports
      .map(({ fault, alarm }) => fault ?? alarm)
      .filter((text, index, all) => text !== null && text !== all[index - 1]);
  return { ...stage, allowPower, renewFor, problems };
}
