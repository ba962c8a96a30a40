/**
 * The event loop that drives the slot allocator (src/protocol/slots), on a robot and in the
 * simulator alike. It feeds the allocator received messages, and executes its saves and sends.
 */
import {
  type MemberIndex,
  type PlaceBook,
  Seating,
  type SeatingConfig,
  type SeatingInput,
} from '../protocol/index.ts';
import { type Aside, NEWCOMER } from '../wire/aside.ts';
import type { Crypto } from '../wire/crypto.ts';
import { type FrameCodec, MAX_SEQUENCE } from '../wire/frame.ts';
import { encodePlaces } from './places-file.ts';
import type { Alarm, Clock, Random, Store } from './ports.ts';

export interface PlacePorts {
  readonly clock: Clock;
  readonly makeAlarm: (ring: () => void) => Alarm;
  readonly random: Random;
  readonly store: Store;
  readonly crypto: Crypto;
  readonly codec: FrameCodec;
  /** Transmits a frame. */
  readonly send: (frame: Uint8Array) => void;
}

export interface PlaceListener {
  /** The slot belongs to this robot permanently. */
  onSettled?(place: MemberIndex): void;
  /** The search is taking long: all slots are taken, or too few members have answered. */
  onWaits?(isFull: boolean): void;
  /** Another robot has a copy of this disk. */
  onCopied?(): void;
}

export class PlaceDriver {
  private readonly seating: Seating;
  private readonly ports: PlacePorts;
  private readonly listener: PlaceListener;
  private readonly alarm: Alarm;
  /**
   * A random boot number, by which a repeater distinguishes senders that share one source address.
   */
  private readonly boot: number;
  private sequence = 0;
  private closed = false;
  /** The disk number most recently passed to the store. */
  disk: number;

  /** `ledger` is the stored state. */
  constructor(config: SeatingConfig, book: PlaceBook, ports: PlacePorts, listener: PlaceListener) {
    this.ports = ports;
    this.listener = listener;
    this.disk = book.disk;
    this.alarm = ports.makeAlarm(() => this.step({ type: 'tick' }));
    this.boot = ports.random.uint32() >>> 16;
    this.seating = new Seating(config, book, ports.random.uint32());
  }

  /** This robot's permanent slot, or null. */
  get place(): MemberIndex | null {
    return this.seating.place;
  }

  start(): void {
    this.step({ type: 'start' });
  }

  /** Handles a service frame. Ignores every kind except SEAT. */
  take(aside: Aside): void {
    if (aside.kind === 'seat') this.step({ type: 'heard', message: aside });
  }

  close(): void {
    this.closed = true;
    this.alarm.set(null);
  }

  private step(input: SeatingInput): void {
    if (this.closed) return;
    const { clock, store, crypto, codec, send } = this.ports;
    for (const output of this.seating.step(input, clock.nowMs())) {
      switch (output.do) {
        case 'save':
          this.disk = output.book.disk;
          store.save(encodePlaces(crypto, output.book)).then(
            () => this.step({ type: 'saved' }),
            // The store reports its own errors. State that was not saved is never announced.
            () => {},
          );
          break;
        case 'say': {
          this.sequence = (this.sequence % MAX_SEQUENCE) + 1;
          const header = { source: NEWCOMER, boot: this.boot, sequence: this.sequence };
          const frame = codec.seal(header, output.message);
          if (frame) send(frame);
          break;
        }
        case 'settled':
          this.listener.onSettled?.(output.place);
          break;
        case 'waits':
          this.listener.onWaits?.(output.isFull);
          break;
        case 'copied':
          this.listener.onCopied?.();
          break;
      }
    }
    if (!this.closed) this.alarm.set(this.seating.nextDeadlineMs());
  }
}
