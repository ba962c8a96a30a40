/** The monitor's own resource usage and status, published on `hub/health`. */

import type { HistoryStatus } from '../history/history.ts';
import type { MonitorPorts } from './ports.ts';

export interface Usage {
  /** The share of one core used since the previous sample. */
  readonly cpuShare: number | null;
  readonly memoryBytes: number;
}

/** Returns a function that takes a sample, and converts cumulative CPU time into a share of one core. */
export function usageMeter(ports: MonitorPorts): () => Usage {
  let last: { readonly cpuMs: number; readonly atMs: number } | null = null;
  return () => {
    const { cpuMs, memoryBytes } = ports.usage();
    const atMs = ports.wallMs();
    const tookMs = last === null ? 0 : atMs - last.atMs;
    const cpuShare = last === null || tookMs <= 0 ? null : round((cpuMs - last.cpuMs) / tookMs);
    last = { cpuMs, atMs };
    return { cpuShare, memoryBytes };
  };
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
