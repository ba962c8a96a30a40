/** Keeps the addresses of a UDP link's host names up to date, in the background. */

import { isLoopbackHost, literalIp } from './address.ts';
import type { LookUpHosts } from './lookup.ts';

/** Avahi serves 50 clients at once, and other programs need some of them. */
const MAX_LOOKUPS = 32;
const FIRST_RETRY_MS = 2000;
const MAX_RETRY_MS = 30_000;

interface Name {
  /** The last successful result. A failure keeps it, because the host has probably not moved. */
  ips: readonly string[];
  /** The number of completed lookups since the host was last heard. */
  attempts: number;
  dueMs: number;
  isPending: boolean;
  hasFailed: boolean;
}

interface ResolverOptions {
  readonly hosts: readonly string[];
  readonly lookUp: LookUpHosts;
  nowMs(): number;
  /** Whether a member at this host is not being heard. Other hosts are not looked up again. */
  isSilent(host: string): boolean;
  onResult(): void;
  /** A lookup failed for the first time since the host was last heard. */
  onFailure(host: string): void;
}

export class UdpResolver {
  private readonly options: ResolverOptions;
  private readonly names = new Map<string, Name>();
  private readonly cancels = new Set<() => void>();
  private running = 0;

  constructor(options: ResolverOptions) {
    this.options = options;
    const dueMs = Number.NEGATIVE_INFINITY;
    for (const host of options.hosts)
      if (literalIp(host) === null)
        this.names.set(host, { ips: [], attempts: 0, dueMs, isPending: false, hasFailed: false });
  }

  /** Null until a lookup succeeds. The addresses of a silent host are tried in turn. */
  ipOf(host: string): string | null {
    const name = this.names.get(host);
    if (name === undefined) return literalIp(host);
    return name.ips[Math.max(0, name.attempts - 1) % name.ips.length] ?? null;
  }

  /** Whether the first lookup of this host has yet to finish. */
  isUnknown(host: string): boolean {
    return this.names.get(host)?.dueMs === Number.NEGATIVE_INFINITY;
  }

  /** Restarts the backoff, because the network has changed. */
  retrySoon(): void {
    for (const name of this.names.values()) {
      name.attempts = 0;
      name.dueMs = Math.min(name.dueMs, this.options.nowMs());
    }
  }

  /** Starts the lookups that are due. Those with the fewest attempts go first. */
  poll(): void {
    const { nowMs, isSilent, lookUp } = this.options;
    const due: [string, Name][] = [];
    for (const [host, name] of this.names) {
      if (name.isPending) continue;
      if (!this.isUnknown(host) && !isSilent(host)) {
        name.attempts = name.dueMs = 0;
        name.hasFailed = false;
      } else if (name.dueMs <= nowMs()) due.push([host, name]);
    }
    due.sort(([, a], [, b]) => a.attempts - b.attempts);
    // Hosts that stay silent get only half of the slots, so one that has just moved never waits.
    const batch = due.filter(([, { attempts }], index) => {
      return this.running + index < (attempts === 0 ? MAX_LOOKUPS : MAX_LOOKUPS / 2);
    });
    if (batch.length === 0) return;
    for (const [, name] of batch) name.isPending = true;
    this.running += batch.length;
    let left = batch.length;
    const hosts = batch.map(([host]) => host);
    const cancel = lookUp(hosts, (host, ips) => {
      left -= 1;
      if (left === 0) this.cancels.delete(cancel);
      this.finish(host, ips);
    });
    this.cancels.add(cancel);
  }

  close(): void {
    for (const cancel of this.cancels) cancel();
    this.cancels.clear();
  }

  private finish(host: string, ips: readonly string[]): void {
    const { nowMs, onFailure, onResult } = this.options;
    const name = this.names.get(host)!;
    this.running -= 1;
    name.isPending = false;
    name.dueMs = nowMs() + Math.min(FIRST_RETRY_MS * 2 ** name.attempts, MAX_RETRY_MS);
    name.attempts += 1;
    if (ips.length > 0) name.ips = ips;
    else if (!name.hasFailed) onFailure(host);
    name.hasFailed ||= ips.length === 0;
    onResult();
  }
}

interface Scope {
  /** The member's own host as written, and its IP address if known. */
  readonly host: string;
  readonly ip: string | null;
  /** The IP addresses of the other members, null where unknown. */
  readonly peerIps: readonly (string | null)[];
  /** The name of this machine. */
  readonly hostname: string;
}

/**
 * The loopback address that a member listens on, or null if it listens on all addresses.
 *
 * Debian resolves a machine's own name to 127.0.1.1, and other systems to 127.0.0.1 or ::1, although
 * other machines reach it under that name. Such a name counts as loopback only if all peers do.
 */
export function loopbackToListenOn({ host, ip, peerIps, hostname }: Scope): string | null {
  if (ip === null || !isLoopbackHost(ip)) return null;
  if (isLoopbackHost(host)) return ip;
  const firstLabel = (name: string) => name.toLowerCase().split('.')[0];
  const isMachineName = ip === '127.0.1.1' || firstLabel(host) === firstLabel(hostname);
  const mayBeRemote = (peer: string | null) =>
    peer === null ? isMachineName : !isLoopbackHost(peer);
  return peerIps.some(mayBeRemote) ? null : ip;
}
