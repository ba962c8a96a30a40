/** The computer of one member in virtual time. Its disk outlives the processes that run on it. */

import type { Platform } from '../../../firmware/member/platform.ts';
import type { Timers } from '../../../firmware/platform/timer.ts';
import type { Disk } from '../../../firmware/store/disk.ts';
import { IdentityTaken } from '../../../firmware/store/identity-lock.ts';
import type { RandomStream } from '../../../sim/world/random-stream.ts';
import type { Schedule } from '../../../sim/world/schedule.ts';
import type { TraceLine } from '../../integration/processes/judge.ts';
import type { MemoryBroker } from './memory-broker.ts';
import type { SerialChannel } from './serial-channel.ts';

/** What the machines of a swarm share. */
export interface World {
  readonly schedule: Schedule;
  readonly broker: MemoryBroker;
  /** The broker at `SECOND_BROKER_URL`. Every other URL leads to `broker`. */
  readonly secondBroker: MemoryBroker;
  readonly channel: SerialChannel | null;
  readonly trace: TraceLine[];
}

export const SECOND_BROKER_URL = 'mqtt://second.invalid:1883';

/** The wall clock at virtual time 0. */
const START_WALL_MS = Date.UTC(2030, 0, 1);
/** How long a flush takes on an SD card. */
const MIN_SYNC_MS = 1;
const MAX_SYNC_MS = 10;

export class Machine {
  /** The content of each file by its path. */
  readonly files = new Map<string, Buffer>();
  /** How far the wall clock is ahead. */
  wallErrorMs = 0;
  private readonly id: string;
  private readonly world: World;
  private readonly random: RandomStream;
  /** Counts the processes that have ended. A timer fires only for the process that set it. */
  private exits = 0;
  private isLocked = false;

  constructor(id: string, world: World, random: RandomStream) {
    this.id = id;
    this.world = world;
    this.random = random;
  }

  /** The platform of a new process. */
  platform(): Platform {
    const { schedule, broker, secondBroker, channel, trace } = this.world;
    const timers = this.timers();
    return {
      clock: { nowMs: () => schedule.nowMs, monoMs: () => schedule.nowMs },
      wallMs: () => START_WALL_MS + this.wallErrorMs + Math.floor(schedule.nowMs),
      timers,
      random: this.random,
      disk: this.disk(timers),
      acquireIdentity: async (folder, id) => {
        if (this.isLocked) throw new IdentityTaken(id, folder, null);
        this.isLocked = true;
        return {
          release: async () => {
            this.isLocked = false;
          },
        };
      },
      openTrace: () => ({
        write: (record) => void trace.push(JSON.parse(JSON.stringify(record))),
        close() {},
      }),
      openLink: (options) =>
        (options.url === SECOND_BROKER_URL ? secondBroker : broker).openLink(this.id, options),
      openPort: async (_at, listener) => channel!.openPort(this.id, listener),
    };
  }

  /** Ends the process without warning: none of its code runs again, and unfinished saves are lost. */
  exit(): void {
    this.exits += 1;
    this.isLocked = false;
    this.world.broker.closeSockets(this.id);
    this.world.secondBroker.closeSockets(this.id);
    this.world.channel?.closePort(this.id);
  }

  private timers(): Timers {
    const { exits } = this;
    return {
      setTimeout: (callback, delayMs) => {
        const timer = { isCleared: false };
        // Node waits for whole milliseconds, and for one at least.
        this.world.schedule.after(Math.max(1, Math.trunc(delayMs)), () => {
          if (!timer.isCleared && this.exits === exits) callback();
        });
        return timer;
      },
      clearTimeout(timer) {
        if (timer) (timer as { isCleared: boolean }).isCleared = true;
      },
    };
  }

  private disk(timers: Timers): Disk {
    const { files, random } = this;
    const read = (path: string): Buffer => {
      const bytes = files.get(path);
      if (bytes) return bytes;
      throw Object.assign(new Error(`no such file: ${path}`), { code: 'ENOENT' });
    };
    const rename = (from: string, to: string): string => {
      files.set(to, read(from));
      files.delete(from);
      return to;
    };
    const sync = () =>
      new Promise<void>((resolve) => {
        timers.setTimeout(resolve, random.between(MIN_SYNC_MS, MAX_SYNC_MS));
      });
    return {
      prepareFolder() {},
      exists: (path) => files.has(path),
      isFile: (path) => files.has(path),
      read,
      keepDamaged: (path) => rename(path, `${path}.damaged`),
      rename: async (from, to) => void rename(from, to),
      open: async (path) => ({
        writeFile: async (bytes) => void files.set(path, Buffer.from(bytes)),
        sync,
        async close() {},
      }),
    };
  }
}
