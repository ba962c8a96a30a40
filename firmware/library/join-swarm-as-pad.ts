/** `joinSwarmAsPad`: runs a pad controller inside the program that switches the charger. */

import type { BadField, PadFields, PadOrder } from '../../hardware/program/messages.ts';
import { OwnPad } from '../../hardware/program/own-pad.ts';
import { parsePadReport } from '../../hardware/program/read-report.ts';
import { Reported } from '../../hardware/program/reported.ts';
import { portsOf } from '../body/context.ts';
import type { MakeBody } from '../body/open-body.ts';
import { type JoinEnd, type JoinOptions, joinAs, loadIdentity } from './member.ts';
import { readReport, throwIfMistake } from './reports.ts';
import { SilenceWatch } from './silence-watch.ts';

/** Whether power may flow, and for how long unless the command is renewed. */
export type Power = { readonly on: true; readonly forMs: number } | { readonly on: false };

export interface SwarmPad {
  /** Reports what has changed. Valid fields count even if a TypeError is thrown for another. */
  report(values: PadFields): void;
  /**
   * `turn` switches the power. Hardware that switches off automatically after `forMs` stays safe if
   * this process dies.
   */
  onPower(turn: (power: Power) => void): void;
  /** Resolves when the pad has left the swarm, whether or not `close` was called. */
  readonly ended: Promise<JoinEnd>;
  /** Switches the power off first. */
  close(): Promise<void>;
}

/** Runs the controller of the pad `id` of the swarm file in this process, like `roost pad ID`. */
export async function joinSwarmAsPad(options: JoinOptions = {}): Promise<SwarmPad> {
  const identity = await loadIdentity(options);
  let turn: (power: Power) => void = () => {};
  let power: Power = { on: false };
  const reported = new Reported<PadFields>();
  let body: OwnPad;
  let watch: SilenceWatch | undefined;
  const hear = (values: PadFields, bad: readonly BadField[]): void => {
    reported.update(values, bad);
    body.hear(values, bad);
  };
  const obey = (order: PadOrder): void => {
    if (order.do === 'report') return;
    power = order.on ? { on: true, forMs: order.forMs } : { on: false };
    watch?.commanded(order.on ? 'on' : 'off');
    const commanded = power;
    // The handler runs in a microtask, outside the member's step, because it may throw.
    queueMicrotask(() => turn(commanded));
  };
  const makeBody: MakeBody = (context, feed) => {
    const ports = portsOf(context, (report: ReturnType<OwnPad['report']>) =>
      feed({ type: 'pad-body', report }),
    );
    body = new OwnPad(ports, obey, 'the program has not called report() yet');
    body.hear(reported.values, reported.badFields);
    watch ??= new SilenceWatch('contact', ports, (field) => hear({}, [field]));
    return body;
  };
  const closeWatch = (): void => watch?.close();
  const { ended, close } = await joinAs('pad', { ...options, ...identity }, makeBody, closeWatch);
  return {
    ended,
    close,
    report(given) {
      const { values, bad } = readReport(parsePadReport, given);
      watch?.hear(values);
      hear(values, bad);
      throwIfMistake(bad);
    },
    onPower(act) {
      turn = act;
      act(power);
    },
  };
}
