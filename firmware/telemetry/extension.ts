/** The interface of everything that adds to a member's telemetry. integrations.ts lists the optional ones. */

import type { MemberIndex } from '../../src/protocol/index.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';

/** Retains by default. Returns false if the message was dropped because the link is down. */
export type Publish = (topic: string, payload: string, retain?: boolean) => boolean;

/** No hook may block or throw. */
export interface TelemetryExtension {
  /** Called once, after the member has begun to connect. Opens any further connection. */
  start?(): void;
  /** Finishes within half a second. */
  close?(): void | Promise<void>;

  // The connection to the broker. For a member behind a gateway, these run on the gateway.

  /** The topics to subscribe to. */
  readonly topics?: readonly string[];
  /** Called on every connect. */
  onUp?(publish: Publish): void;
  /** Also receives the messages of other extensions' topics. */
  onMessage?(topic: string, payload: Uint8Array, retained: boolean): void;
  /** The member's latest state, which may equal the previous one. */
  onState?(state: object): void;

  // The member's own process and its radio.

  /** The state may have changed. */
  onChange?(): void;
  onEvent?(record: TraceRecord): void;
  /** The shared channel, or the radio's only link, came up or went down. */
  onRadioLink?(up: boolean): void;
  /** An authenticated frame from this member was received. */
  onHeard?(from: MemberIndex): void;
  /** `from` sent the frame in its incarnation `boot`. */
  onServiceFrame?(from: MemberIndex, serviceFrame: ServiceFrame, boot: number): void;
}
