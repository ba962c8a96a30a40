/**
 * Slot allocation on a simulated host, for swarms of identical robots. A robot requests a slot and
 * a pad grants it. Each stores its allocations in a separate file.
 */
import {
  type MemberConfig,
  type MemberIndex,
  newBook,
  type PadIndex,
  type PlaceBook,
} from '../../src/protocol/index.ts';
import { PlaceDriver } from '../../src/runtime/place-driver.ts';
import { decodePlaces } from '../../src/runtime/places-file.ts';
import type { Aside } from '../../src/wire/aside.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { FrameCodec } from '../../src/wire/frame.ts';
import { Alarm } from './alarm.ts';
import { Chance } from './chance.ts';
import type { DriftingClock } from './clock.ts';
import { Disk } from './disk.ts';
import type { Schedule } from './schedule.ts';

/** The host on which slot allocation runs. */
export interface SlotHost {
  readonly name: string;
  readonly life: number;
  readonly config: MemberConfig;
  readonly clock: DriftingClock;
  act(life: number, what: () => void): void;
  sit(place: MemberIndex, isNew: boolean): void;
  transmit(bytes: Uint8Array): void;
}

/** The parts of the swarm that slot allocation uses. */
export interface SlotEnvironment {
  readonly seed: number;
  readonly schedule: Schedule;
  readonly crypto: Crypto;
  readonly codec: FrameCodec;
  readonly options: { readonly diskMs: number };
  fail(promise: string, what: string): void;
}

export class HostPlaces {
  /** The file that stores the allocations. */
  readonly file: Disk;
  private readonly host: SlotHost;
  private readonly surroundings: SlotEnvironment;
  private readonly guard: PadIndex | null;
  private driver: PlaceDriver | null = null;
  private saves = 0;

  constructor(host: SlotHost, surroundings: SlotEnvironment, guard: PadIndex | null) {
    this.host = host;
    this.surroundings = surroundings;
    this.guard = guard;
    this.file = new Disk(surroundings.schedule);
  }

  /** The disk's random 32-bit id. */
  get disk(): number {
    return this.driver?.disk ?? 0;
  }

  /** Called when the process starts. Returns the robot's confirmed slot, or null. */
  start(): MemberIndex | null {
    const { host, surroundings, guard } = this;
    const { schedule, crypto, codec } = surroundings;
    const { life } = host;
    const random = new Chance(surroundings.seed, `places ${host.name} ${life}`);
    const book = this.load(guard === null ? 1 + random.below(0xfffffff0) : 0);
    const { roster, timing } = host.config;
    this.driver = new PlaceDriver(
      { roster, timing, guard },
      book,
      {
        ...{ random, crypto, codec, clock: host.clock },
        makeAlarm: (ring) => new Alarm(schedule, host.clock, () => host.act(life, ring)),
        store: { save: (bytes) => this.save(bytes, life) },
        send: (frame) => host.transmit(frame),
      },
      {
        onSettled: (place) => host.sit(place, true),
        onCopied: () => surroundings.fail('crash', `${host.name} takes its disk for a copy`),
      },
    );
    this.driver.start();
    return this.driver.place;
  }

  private load(disk: number): PlaceBook {
    const loaded = this.file.bytes && decodePlaces(this.surroundings.crypto, this.file.bytes);
    return loaded?.state === 'intact' ? loaded.book : newBook(disk);
  }

  hear(aside: Aside): void {
    this.driver?.take(aside);
  }

  stop(torn: boolean): void {
    this.driver?.close();
    this.driver = null;
    this.file.cutPower(torn);
  }

  private save(bytes: Uint8Array, life: number): PromiseLike<void> {
    const { host, surroundings } = this;
    this.saves += 1;
    const chance = new Chance(surroundings.seed, `book ${host.name} ${this.saves}`);
    const takesMs = chance.between(0, surroundings.options.diskMs);
    return this.file.saved(bytes, takesMs, (act) => host.act(life, act));
  }
}
