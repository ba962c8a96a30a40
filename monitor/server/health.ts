/** The monitor's own resource usage and status, published on `hub/health`. */

import type { HistoryStatus } from '../history/history.ts';
import type { MonitorPorts } from './ports.ts';

interface Usage {
  /** The share of one core used since the previous sample. */
  readonly cpuShare: number | null;
  readonly memoryBytes: number;
}

/** Converts cumulative CPU time into a share of one core. */
export class UsageMeter {
  private readonly ports: MonitorPorts;
  private last: { readonly cpuMs: number; readonly atMs: number } | null = null;
  latest: Usage = { cpuShare: null, memoryBytes: 0 };

  constructor(ports: MonitorPorts) {
    this.ports = ports;
    this.sample();
  }

  sample(): void {
    const { cpuMs, memoryBytes } = this.ports.usage();
    const atMs = this.ports.wallMs();
    const tookMs = this.last === null ? 0 : atMs - this.last.atMs;
    const cpuShare =
      this.last === null || tookMs <= 0 ? null : round((cpuMs - this.last.cpuMs) / tookMs);
    this.latest = { cpuShare, memoryBytes };
    this.last = { cpuMs, atMs };
  }
}

interface Health {
  readonly name: string;
  readonly version: string;
  readonly messages: number;
  readonly dropped: Readonly<Record<string, number>>;
  readonly lost: number;
  readonly usage: Usage;
  readonly history: HistoryStatus | null;
  readonly atMs: number;
}

export function healthText({ name, version, usage, history, atMs, ...counts }: Health): string {
  return JSON.stringify({
    v: 1,
    status: 'online',
    hub: name,
    version,
    atMs,
    ...counts,
    ...usage,
    history,
  });
}

function round(share: number): number {
  return Math.round(share * 1000) / 1000;
}
