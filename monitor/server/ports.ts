/** The monitor's dependencies: a broker connection, a clock, timers, the ingest stage and the fold. */

import type { Fix } from '../../src/protocol/fix.ts';
import type { PlannedCommand } from '../view/fold/caveats.ts';
import type { Changes, Recollection, RecordedFold } from '../view/records.ts';
import type { Measurement, Telemetry } from '../view/telemetry.ts';
import type { AlarmView, MonitorView, SwarmView } from '../view/view.ts';
import type { HistoryFrame } from '../view/wire.ts';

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

/** Implemented by monitor/ingest/ingest.ts. */
export interface IngestPort {
  readonly topics: readonly string[];
  take(topic: string, payload: Uint8Array, retained: boolean): Telemetry | null;
  readonly dropped: Readonly<Record<string, number>>;
}

/** Implemented by monitor/view/fold.ts. */
export interface FoldPort extends RecordedFold {
  take(telemetry: Telemetry, atMs: number): Measurement | null;
  takeFrame(frame: HistoryFrame): void;
  setBroker(up: boolean, reason: string | null, atMs: number): void;
  setMonitor(monitor: Partial<MonitorView>): void;
  tick(atMs: number): void;
  caveatOf(command: PlannedCommand): Fix | null;
  changes(): Changes | null;
  recall(recollection: Recollection): void;
}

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
  decode(bytes: Uint8Array):
    | {
        readonly from: string;
        readonly kind: string;
        readonly to: string | null;
        readonly pad: string | null;
      }
    | 'copy'
    | null;
}
