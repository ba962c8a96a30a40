/**
 * Records a member's inputs and outputs, so that a trace can be replayed.
 *
 * Each input is recorded with the exact time of the member's clock, the only other thing that a
 * step depends on. Outputs that are already trace events are not repeated.
 */
import type { Durable, MemberIndex, Roster } from '../protocol/index.ts';
import type { BodyCommand, PadCommand, RoleInput, RoleOutput } from '../roles/index.ts';
import type { Content } from '../wire/codec.ts';
import { type Frame, type FrameHeader, WIRE_VERSION } from '../wire/frame.ts';
import type { Received } from '../wire/link.ts';
import { frameName } from './frame-name.ts';
import type { Incarnation } from './incarnation.ts';

/** The format version of the records below. A reader rejects any other. */
export const RECORD_FORMAT = 1;

/** `frame` is the frame's name: sender, boot and sequence number. */
type FrameEvent =
  | {
      readonly event: 'tx';
      readonly kind: string;
      readonly bytes: number;
      readonly frame: string;
      readonly message: Content;
    }
  /** `at` is the member's clock when the frame was processed, in milliseconds. */
  | {
      readonly event: 'rx';
      readonly kind: string;
      readonly bytes: number;
      readonly from: MemberIndex;
      readonly frame: string;
      readonly message: Content;
      readonly proven: boolean;
      readonly at: number;
    }
  /**
   * A dropped frame. `frame` and `message` are set if it was authentic, and `at` if it was an input
   * that asks for its sender to be verified. `kind` alone marks a message that could not be sent.
   */
  | {
      readonly event: 'drop';
      readonly reason: string;
      readonly bytes: number;
      readonly kind?: string;
      readonly from?: MemberIndex;
      readonly frame?: string;
      readonly message?: Content;
      readonly at?: number;
    };

/** Trace events that exist only for replay. Times are on the member's own clock. */
export type RecordEvent =
  | FrameEvent
  | ({ readonly event: 'life'; readonly format: number; readonly wire: number } & Incarnation)
  /** `due` is the wake-up time that the member had requested. */
  | { readonly event: 'timer'; readonly at: number; readonly due: number | null }
  | { readonly event: 'input'; readonly at: number; readonly input: RoleInput }
  /**
   * An input that the driver has made: a looped-back message, `all-saved`, or the end of a boot.
   */
  | { readonly event: 'own'; readonly at: number; readonly input: RoleInput }
  /** A service frame was sent or received, which consumed a sequence number. */
  | { readonly event: 'aside'; readonly kind: string; readonly frame: string }
  /** The save with this number is on disk. */
  | { readonly event: 'saved'; readonly save: number }
  /** The driver was closed. */
  | { readonly event: 'closed' }
  /** The changed part of the durable state. */
  | { readonly event: 'persist'; readonly save: number; readonly change: Partial<Durable> }
  | { readonly event: 'prove'; readonly frame: string }
  | { readonly event: 'reboot'; readonly next: number }
  /** A command to the robot's body or the pad's relay. */
  | { readonly event: 'command'; readonly command: BodyCommand | PadCommand }
  /**
   * The lease end of the following `enter` or `renew` event, which itself uses the host's clock.
   */
  | { readonly event: 'lease'; readonly endsAtMs: number }
  | { readonly event: 'reply'; readonly ticket: number; readonly error: string | null }
  | { readonly event: 'finished'; readonly again: boolean }
  | { readonly event: 'twin'; readonly reason: string };

export class Recorder {
  /** Emits a complete record. */
  readonly emit: (event: RecordEvent) => void;
  private readonly roster: Roster;
  private known: Durable | null = null;
  /** The frame from which the next input was made. */
  private heard: { readonly header: FrameHeader; message: Content; bytes: number } | null = null;

  constructor(roster: Roster, emit: (event: RecordEvent) => void) {
    this.roster = roster;
    this.emit = emit;
  }

  start(incarnation: Incarnation): void {
    this.emit({ event: 'life', format: RECORD_FORMAT, wire: WIRE_VERSION, ...incarnation });
  }

  /** Notes that the next input comes from a frame of length `bytes`. */
  expect(received: Received, bytes: number): void {
    if (received.type === 'message') {
      const { from: source, boot, sequence, message } = received;
      this.heard = { header: { source, boot, sequence }, message, bytes };
    } else if (received.frame) {
      this.heard = { header: received.frame, message: received.frame.message, bytes };
    }
  }

  /** Records an authentic frame that was dropped. */
  refuse(reason: string, frame: Frame, bytes: number): void {
    this.emit({ event: 'drop', reason, bytes, ...this.named(frame, frame.message) });
  }

  /** Records the input that is stepped at `at`. `own`: an output caused it. */
  input(input: RoleInput, at: number, due: number | null, own: boolean): void {
    const { heard } = this;
    this.heard = null;
    if (heard) {
      const { bytes } = heard;
      const named = this.named(heard.header, heard.message);
      const proven = input.type !== 'message' || input.proven;
      if (input.type !== 'stranger') this.emit({ event: 'rx', bytes, ...named, proven, at });
      else this.emit({ event: 'drop', reason: 'unproven', bytes, ...named, at });
    } else if (input.type === 'tick') this.emit({ event: 'timer', at, due });
    else if (own || input.type === 'message') this.emit({ event: 'own', at, input });
    else this.emit({ event: 'input', at, input });
  }

  /** Records an output that is not traced elsewhere. `again`: a finished member will restart. */
  output(output: RoleOutput, again: boolean): void {
    switch (output.do) {
      case 'event':
        if ('untilMs' in output.event)
          this.emit({ event: 'lease', endsAtMs: output.event.untilMs });
        break;
      case 'prove': {
        const { peer: source, boot, sequence } = output;
        this.emit({ event: 'prove', frame: frameName(this.roster, { source, boot, sequence }) });
        break;
      }
      case 'reboot':
        this.emit({ event: 'reboot', next: output.boot });
        break;
      case 'twin':
        this.emit({ event: 'twin', reason: output.reason });
        break;
      case 'body':
      case 'pad-body':
        this.emit({ event: 'command', command: output.command });
        break;
      case 'reply':
        this.emit({ event: 'reply', ticket: output.ticket, error: output.error });
        break;
      case 'finished':
        this.emit({ event: 'finished', again });
        break;
      case 'send':
      case 'persist':
      case 'role-event':
      case 'transition':
      case 'assertion-failed':
        break;
    }
  }

  persist(save: number, durable: Durable): void {
    this.emit({ event: 'persist', save, change: changeOf(this.known, durable) });
    this.known = durable;
  }

  sent(message: Content, source: MemberIndex, boot: number, sequence: number, bytes: number): void {
    const frame = frameName(this.roster, { source, boot, sequence });
    this.emit({ event: 'tx', kind: message.kind, bytes, frame, message });
  }

  serviceFrame(kind: string, source: MemberIndex, boot: number, sequence: number): void {
    const frame = frameName(this.roster, { source, boot, sequence });
    this.emit({ event: 'aside', kind, frame });
  }

  private named(header: FrameHeader, message: Content) {
    const frame = frameName(this.roster, header);
    return { kind: message.kind, from: header.source, frame, message };
  }
}

/** The top-level fields that differ. For `peers` and `acceptors`, only the entries that differ. */
function changeOf(before: Durable | null, after: Durable): Partial<Durable> {
  if (!before) return after;
  const change: Record<string, unknown> = differing(before, after);
  if ('peers' in change) change.peers = differing(before.peers, after.peers);
  if ('acceptors' in change) change.acceptors = differing(before.acceptors, after.acceptors);
  return change;
}

function differing(before: object, after: object): Record<string, unknown> {
  const known = new Map<string, unknown>(Object.entries(before));
  return Object.fromEntries(
    Object.entries(after).filter(([key, value]) => known.get(key) !== value),
  );
}
