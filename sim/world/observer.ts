/** Callbacks through which checks, counters and traces watch a swarm. All calls are synchronous. */
import type { ExitReason, Message } from '../../src/protocol/index.ts';
import type { BodyCommand, BodyReport, PadCommand, Verb } from '../../src/roles/index.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { DownReason } from './failure.ts';
import type { Host, HostObserver } from './host.ts';

/**
 * Why a robot left a pad too early. `robot-down`: its process exited there. `misjudged`: it took
 * its battery for full.
 */
export type Interruption = Exclude<ExitReason, 'done'> | 'robot-down' | 'misjudged';

export type Relayed =
  | { readonly what: 'availability'; readonly online: boolean }
  | { readonly what: 'state' | 'event'; readonly payload: object };

export interface Observer extends HostObserver {
  /** A member hands a frame to its radio. */
  onSay?(host: Host, message: Message, frame: Frame, bytes: Uint8Array): void;
  /** A member has sealed a report, a command or a reply, or another has accepted one. */
  onServiceSay?(host: Host, frame: Frame): void;
  onServiceTake?(host: Host, frame: Frame): void;
  /** The gateway has published something about a member. */
  onRelay?(host: Host, news: Relayed): void;
  /** The gateway has given up on a command from `sinceMs`, which the member is not executing. */
  onUnanswered?(host: Host, verb: Verb, sinceMs: number): void;
  /** A pad's process has commanded its relay. */
  onPadCommand?(host: Host, command: PadCommand): void;
  /** A robot's process has commanded its body. */
  onDrive?(host: Host, command: BodyCommand): void;
  /** A body reports to its robot's process, truthfully or not. */
  onReport?(host: Host, report: BodyReport): void;
  /** A body's true dock state or its pad has changed. */
  onMove?(host: Host): void;
  /** A body has come onto the contacts of a pad. */
  onDock?(host: Host): void;
  onUndock?(host: Host): void;
  /** A charge has ended. `cause` is null if it was completed. */
  onChargeEnd?(host: Host, cause: Interruption | null): void;
  onDown?(host: Host, reason: DownReason): void;
  /** A frame was lost. `to` is null if it never left its sender. */
  onLost?(from: number, to: number | null, bytes: Uint8Array, reason: string): void;
  /** A fault was injected or has ended. */
  onFault?(fault: FaultNote): void;
  /** All faults have ended: these robots must be served (L1). */
  onHeal?(servable: readonly Host[]): void;
  /** The current faults are permanent. These robots must still be served at every request. */
  onSettle?(servable: readonly Host[]): void;
}

/** An injected fault, as shown in reports. */
export interface FaultNote {
  readonly fault: string;
  readonly members: readonly string[];
  /** Null for a fault that is instantaneous or lasts until the heal. */
  readonly forMs: number | null;
  readonly what: string;
}

/** Calls the callback `what` of each observer that implements it, in order. */
export type Notify = <What extends keyof Observer>(
  what: What,
  ...args: Parameters<Required<Observer>[What]>
) => void;

/**
 * Caches the callbacks by name, because events are frequent and most observers handle few. The
 * caller may add to or remove from `observers` at any time.
 */
export function notifierOf(observers: readonly Observer[]): Notify {
  const listening = new Map<keyof Observer, readonly ((...args: unknown[]) => void)[]>();
  const listenersOf = (what: keyof Observer) =>
    observers.flatMap((observer) => (observer[what] as () => void)?.bind(observer) ?? []);
  /** Length and last element of `observers` when the cache was filled, to detect changes. */
  let count = 0;
  let last: Observer | undefined;
  return (what, ...args) => {
    if (observers.length !== count || observers[count - 1] !== last) {
      count = observers.length;
      last = observers[count - 1];
      listening.clear();
    }
    for (const listener of listening.getOrInsertComputed(what, listenersOf)) listener(...args);
  };
}
