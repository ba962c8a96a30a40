/** Callbacks through which checks, counters and traces watch a swarm. All calls are synchronous. */
import type { ExitReason, Message } from '../../src/protocol/index.ts';
import type {
  BodyCommand,
  BodyReport,
  DockState,
  PadCommand,
  PadReport,
  Verb,
} from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { DownReason } from './failure.ts';
import type { Host } from './host.ts';

/**
 * Why a robot left a pad too early. `robot-down`: its process exited there. `misjudged`: it took
 * its battery for full.
 */
export type Interruption = Exclude<ExitReason, 'done'> | 'robot-down' | 'misjudged';

export type Relayed =
  | { readonly what: 'availability'; readonly online: boolean }
  | { readonly what: 'state' | 'event'; readonly payload: object };

export interface Observer {
  /** A member has emitted a trace event. */
  onEvent?(host: Host, event: TraceEvent): void;
  /** A member hands a frame to its radio. */
  onSay?(host: Host, message: Message, frame: Frame, bytes: Uint8Array): void;
  /** A member's link has accepted a frame. */
  onTake?(host: Host, frame: Frame): void;
  /** A member has sealed a report, a command or a reply, or another has accepted one. */
  onServiceSay?(host: Host, frame: Frame): void;
  onServiceTake?(host: Host, frame: Frame): void;
  /** The gateway has published something about a member. */
  onRelay?(host: Host, news: Relayed): void;
  /** The gateway has given up on a command from `sinceMs`, which the member is not executing. */
  onUnanswered?(host: Host, verb: Verb, sinceMs: number): void;
  /** A pad's process has received a sensor report. */
  onPadReport?(host: Host, report: PadReport): void;
  /** A pad's process has commanded its relay. */
  onPadCommand?(host: Host, command: PadCommand): void;
  /** A robot's process has commanded its body. */
  onDrive?(host: Host, command: BodyCommand): void;
  /** A body reports to its robot's process, truthfully or not. */
  onReport?(host: Host, report: BodyReport): void;
  /** A body's true dock state or its pad has changed. */
  onMove?(host: Host): void;
  /** Only with corridors: a body's dock state at `pad` has changed. */
  onPlace?(host: Host, dockState: DockState, pad: number): void;
  /** A body has come onto the contacts of a pad. */
  onDock?(host: Host): void;
  onUndock?(host: Host): void;
  /** A charge has ended. `cause` is null if it was completed. */
  onChargeEnd?(host: Host, cause: Interruption | null): void;
  /** An operator's command has reached a member. `moved` names the robot that a release concerns. */
  onCommand?(host: Host, verb: Verb, pad?: number, moved?: string): void;
  /** The member has replied that it has executed a command. */
  onConfirmed?(host: Host, verb: Verb): void;
  onStart?(host: Host): void;
  onDown?(host: Host, reason: DownReason): void;
  onFreeze?(host: Host): void;
  onThaw?(host: Host): void;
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

/** Caches observers by callback, because events are frequent and most observers handle few. */
export class ObserverIndex {
  private readonly observers: readonly Observer[];
  private readonly listening = new Map<keyof Observer, readonly Observer[]>();
  /** Length and last element of `observers` when the cache was filled, to detect changes. */
  private count = 0;
  private last: Observer | undefined;

  /** The caller may add to or remove from `observers` at any time. */
  constructor(observers: readonly Observer[]) {
    this.observers = observers;
  }

  /** The observers that implement the callback `what`, in order. */
  of<What extends keyof Observer>(
    what: What,
  ): readonly (Observer & Required<Pick<Observer, What>>)[] {
    const { observers, listening } = this;
    const last = observers[observers.length - 1];
    if (observers.length !== this.count || last !== this.last) {
      this.count = observers.length;
      this.last = last;
      listening.clear();
    }
    let found = listening.get(what);
    if (!found) {
      found = observers.filter((observer) => observer[what]);
      listening.set(what, found);
    }
    return found as readonly (Observer & Required<Pick<Observer, What>>)[];
  }
}
