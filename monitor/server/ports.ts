/** The monitor's dependencies: a broker connection, a clock, timers, the fold and the notifier. */

import type { AlarmView, SwarmView } from '../view/view.ts';
import type { HistoryFrame } from '../view/wire.ts';
import type { SteadyFold } from './steady-fold.ts';

export interface MonitorLink {
  /** Returns false if the message could not be sent. */
  publish(topic: Uint8Array, payload: Uint8Array, retain: boolean): boolean;
  close(): Promise<void>;
}

export interface MonitorLinkOptions {
  readonly topics: readonly string[];
  /** How long incoming messages may be collected before they are delivered. */
  readonly batchMs?: number;
  readonly will: { readonly topic: string; readonly payload: string };
  /** `node` names the node, if the broker is a cluster. */
  onUp(node?: string | null): void;
  onDown(reason: string): void;
  onMessage(topic: string, payload: Uint8Array, retained: boolean): void;
}

export interface MonitorPorts {
  openLink(options: MonitorLinkOptions): MonitorLink;
  /** Milliseconds since 1970. */
  wallMs(): number;
  /** Starts a periodic timer and returns a function that cancels it. */
  every(periodMs: number, act: () => void): () => void;
  /** Starts a one-shot timer and returns a function that cancels it. */
  after(delayMs: number, act: () => void): () => void;
  /** This process's cumulative CPU time and current memory. */
  usage(): { readonly cpuMs: number; readonly memoryBytes: number };
  /** A unique transaction id for a command. */
  newTransaction(): string;
}

/** A `SteadyFold`, or a plain fold where the wall clock never steps. */
export type FoldPort = Pick<SteadyFold, keyof SteadyFold>;

/** Implemented by monitor/notify/notifier.ts. */
export interface NotifierPort {
  /** Called once a second, with the uncapped list of alarms. */
  update(alarms: readonly AlarmView[], view: SwarmView): void;
  /** A member has accepted the command `stop`, from any client. */
  onStopAccepted(id: string): void;
}

/** Decodes the frames of a zone whose radio is an MQTT topic and whose key the monitor has. */
export interface FrameDecoder {
  readonly topic: string;
  readonly zone: string;
  /** Null unless the bytes are an authentic frame of the zone. `copy` if another link delivered it. */
  decode(bytes: Uint8Array): Pick<HistoryFrame, 'from' | 'kind' | 'to' | 'pad'> | 'copy' | null;
}
