/**
 * The event loop that drives the slot allocator (src/protocol/slots), on a robot and in the
 * simulator alike. It feeds the allocator received messages, and executes its saves and sends.
 */
import {
  type MemberIndex,
  SlotAllocator,
  type SlotAllocatorConfig,
  type SlotAllocatorInput,
  type SlotLedger,
} from '../protocol/index.ts';
import type { Crypto } from '../wire/crypto.ts';
import { type FrameCodec, MAX_SEQUENCE } from '../wire/frame.ts';
import { NEWCOMER, type ServiceFrame } from '../wire/service-frames.ts';
import type { Random, Store, TimePorts, Timer } from './ports.ts';
import { encodeSlotLedger } from './slots-file.ts';

interface SlotDriverPorts extends TimePorts {
  readonly random: Random;
  readonly store: Store;
  readonly crypto: Crypto;
  readonly codec: FrameCodec;
  /** Transmits a frame. */
  readonly send: (frame: Uint8Array) => void;
}

interface SlotListener {
  /** The slot belongs to this robot permanently. */
  onSettled?(slot: MemberIndex): void;
  /** The search is taking long: all slots are taken, or too few members have answered. */
  onWaits?(isFull: boolean): void;
  /** Another robot has a copy of this disk. */
  onCopied?(): void;
}

export class SlotDriver {
  private readonly allocator: SlotAllocator;
  private readonly ports: SlotDriverPorts;
  private readonly listener: SlotListener;
  private readonly timer: Timer;
  /**
   * A random boot number, by which a repeater distinguishes senders that share one source address.
   */
  private readonly boot: number;
  private sequence = 0;
  private closed = false;
  /** The disk number most recently passed to the store. */
  disk: number;

  /** `ledger` is the stored state. */
  constructor(
    config: SlotAllocatorConfig,
    ledger: SlotLedger,
    ports: SlotDriverPorts,
    listener: SlotListener,
  ) {
    this.ports = ports;
    this.listener = listener;
    this.disk = ledger.disk;
    this.timer = ports.makeTimer(() => this.step({ type: 'tick' }));
    this.boot = ports.random.uint32() >>> 16;
    this.allocator = new SlotAllocator(config, ledger, ports.random.uint32());
  }

  /** This robot's permanent slot, or null. */
  get slot(): MemberIndex | null {
    return this.allocator.slot;
  }

  start(): void {
    this.step({ type: 'start' });
  }

  /** Handles a service frame. Ignores every kind except SEAT. */
  take(serviceFrame: ServiceFrame): void {
    if (serviceFrame.kind === 'seat') this.step({ type: 'heard', message: serviceFrame });
  }

  close(): void {
    this.closed = true;
    this.timer.set(null);
  }

  private step(input: SlotAllocatorInput): void {
    if (this.closed) return;
    const { clock, store, crypto, codec, send } = this.ports;
    for (const output of this.allocator.step(input, clock.nowMs())) {
      switch (output.do) {
        case 'save':
          this.disk = output.ledger.disk;
          store.save(encodeSlotLedger(crypto, output.ledger)).then(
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
    if (!this.closed) this.timer.set(this.allocator.nextDeadlineMs());
  }
}
