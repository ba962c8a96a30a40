/**
 * Slot allocation on a simulated host, for swarms of identical robots. A robot requests a slot and
 * a pad grants it. Each stores its allocations in a separate file.
 */
import {
  type MemberConfig,
  type MemberIndex,
  newLedger,
  type PadIndex,
  type SlotLedger,
} from '../../src/protocol/index.ts';
import { SlotDriver } from '../../src/runtime/slot-driver.ts';
import { decodeSlotLedger } from '../../src/runtime/slots-file.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { FrameCodec } from '../../src/wire/frame.ts';
import type { ServiceFrame } from '../../src/wire/service-frames.ts';
import type { DriftingClock } from './clock.ts';
import { Disk } from './disk.ts';
import { LocalTimer } from './local-timer.ts';
import { RandomStream } from './random-stream.ts';
import type { Schedule } from './schedule.ts';

/** The host on which slot allocation runs. */
export interface SlotHost {
  readonly name: string;
  readonly incarnation: number;
  readonly config: MemberConfig;
  readonly clock: DriftingClock;
  act(incarnation: number, what: () => void): void;
  takeSlot(slot: MemberIndex, isNew: boolean): void;
  transmit(bytes: Uint8Array): void;
}

/** The parts of the swarm that slot allocation uses. */
export interface SlotEnvironment {
  readonly seed: number;
  readonly schedule: Schedule;
  readonly crypto: Crypto;
  readonly codec: FrameCodec;
  readonly options: { readonly diskMs: number };
  fail(guarantee: string, what: string): void;
}

export class HostSlots {
  /** The file that stores the allocations. */
  readonly file: Disk;
  private readonly host: SlotHost;
  private readonly environment: SlotEnvironment;
  private readonly guard: PadIndex | null;
  private driver: SlotDriver | null = null;
  private saves = 0;

  constructor(host: SlotHost, environment: SlotEnvironment, guard: PadIndex | null) {
    this.host = host;
    this.environment = environment;
    this.guard = guard;
    this.file = new Disk(environment.schedule);
  }

  /** The disk's random 32-bit id. */
  get disk(): number {
    return this.driver?.disk ?? 0;
  }

  /** Called when the process starts. Returns the robot's confirmed slot, or null. */
  start(): MemberIndex | null {
    const { host, environment, guard } = this;
    const { schedule, crypto, codec } = environment;
    const { incarnation } = host;
    const random = new RandomStream(environment.seed, `places ${host.name} ${incarnation}`);
    const book = this.load(guard === null ? 1 + random.below(0xfffffff0) : 0);
    const { roster, timing } = host.config;
    this.driver = new SlotDriver(
      { roster, timing, guard },
      book,
      {
        random,
        crypto,
        codec,
        clock: host.clock,
        makeTimer: (ring) =>
          new LocalTimer(schedule, host.clock, () => host.act(incarnation, ring)),
        store: { save: (bytes) => this.save(bytes, incarnation) },
        send: (frame) => host.transmit(frame),
      },
      {
        onSettled: (slot) => host.takeSlot(slot, true),
        onCopied: () =>
          environment.fail('crash', `${host.name} wrongly detected that its disk is a copy`),
      },
    );
    this.driver.start();
    return this.driver.slot;
  }

  private load(disk: number): SlotLedger {
    const loaded = this.file.bytes && decodeSlotLedger(this.environment.crypto, this.file.bytes);
    return loaded?.state === 'intact' ? loaded.book : newLedger(disk);
  }

  hear(message: ServiceFrame): void {
    this.driver?.take(message);
  }

  stop(torn: boolean): void {
    this.driver?.close();
    this.driver = null;
    this.file.cutPower(torn);
  }

  private save(bytes: Uint8Array, incarnation: number): PromiseLike<void> {
    const { host, environment } = this;
    this.saves += 1;
    const random = new RandomStream(environment.seed, `book ${host.name} ${this.saves}`);
    const takesMs = random.between(0, environment.options.diskMs);
    return this.file.saved(bytes, takesMs, (act) => host.act(incarnation, act));
  }
}
