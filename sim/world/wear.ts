/** How much the members write to their disks, which wears out an SD card. */
import type { Host } from './host.ts';

/** Of the member that writes most, including its start. */
export interface Wear {
  readonly flushesPerDay: number;
  readonly bytesPerDay: number;
}

export const NO_WEAR: Wear = { flushesPerDay: 0, bytesPerDay: 0 };

const DAY_MS = 24 * 3_600_000;

export function wearOf(hosts: readonly Host[], forMs: number): Wear {
  const daily = (count: number): number => Math.ceil((count * DAY_MS) / Math.max(1, forMs));
  return worstWear(
    hosts.map(({ disk }) => ({
      flushesPerDay: daily(disk.flushes),
      bytesPerDay: daily(disk.bytesWritten),
    })),
  );
}

export function worstWear(all: readonly Wear[]): Wear {
  return {
    flushesPerDay: Math.max(...all.map(({ flushesPerDay }) => flushesPerDay)),
    bytesPerDay: Math.max(...all.map(({ bytesPerDay }) => bytesPerDay)),
  };
}
