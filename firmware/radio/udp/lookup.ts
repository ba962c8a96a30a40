/**
 * Looks up host names with Avahi and the system's resolver. An answer from Avahi wins.
 *
 * `dns.lookup` runs at most two lookups at once, on the thread pool that also writes files. An absent
 * `.local` name takes 5 s there, cannot be cancelled, and delays the exit of the process. `getent`
 * asks the same resolver from child processes, which have none of these limits.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { lookup } from 'node:dns/promises';
import { createInterface } from 'node:readline';
import { attempt } from '../../platform/errors.ts';
import { lookUpMdns, withInterfaceName } from '../../platform/mdns.ts';
import { unicastIp } from './address.ts';

/**
 * Calls `onResult` once for each name, asynchronously and as soon as that name is done. A failure
 * gives no addresses. The returned function cancels the remaining calls.
 */
export type LookUpHosts = (
  names: readonly string[],
  onResult: (name: string, ips: readonly string[]) => void,
) => () => void;

/** Longer than the resolver's default timeouts with three name servers. */
const TIMEOUT_MS = 40_000;
const NO_GETENT = 127;
/** One shell starts all lookups, because each fork of this process blocks its event loop. */
const SCRIPT = `command -v getent >/dev/null || exit ${NO_GETENT}
set -f
for name; do (echo "$name" $(getent ahosts "$name")) & done
wait`;

/** Runs one `dns.lookup` at a time, which leaves the other slot to the names of brokers. */
let fallbackQueue = Promise.resolve();

type LookUpOne = (name: string) => Promise<readonly { readonly address: string }[]>;

/** A `LookUpHosts`. `fallback` is used on systems without getent. */
export function lookUpHosts(
  names: readonly string[],
  onResult: Parameters<LookUpHosts>[1],
  fallback: LookUpOne = (name) => lookup(name, { all: true }),
): () => void {
  const pending = new Set(names);
  let child: ChildProcess | null = null;

  const mdnsLookups = new Map(
    names.map((name) => [name, lookUpMdns(name)?.then((ip) => ip && finish(name, [ip]))]),
  );

  function finish(name: string, words: readonly string[]): void {
    if (pending.delete(name)) onResult(name, usableIps(words));
    if (pending.size === 0) stop();
  }

  function report(name: string, words: readonly string[]): void {
    const mdns = mdnsLookups.get(name);
    if (mdns) void mdns.then(() => finish(name, words));
    else finish(name, words);
  }

  function stop(): void {
    clearTimeout(timeout);
    if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    // The process group may have just exited.
    attempt(() => process.kill(-child!.pid!, 'SIGKILL'));
  }

  function failPending(): void {
    stop();
    for (const name of pending) report(name, []);
  }

  function fallBack(): void {
    stop();
    for (const name of pending)
      fallbackQueue = fallbackQueue.then(async () => {
        if (!pending.has(name)) return;
        const ips = (await fallback(name).catch(() => [])).map(({ address }) => address);
        report(name, ips);
      });
  }

  const timeout = setTimeout(failPending, TIMEOUT_MS);
  try {
    child = spawn('/bin/sh', ['-c', SCRIPT, 'roost-lookup', ...names], {
      stdio: ['ignore', 'pipe', 'ignore'],
      detached: true,
    });
    child.on('error', fallBack);
    child.on('close', (code) => {
      if (code === NO_GETENT) fallBack();
      else if (child?.pid !== undefined) failPending();
    });
    createInterface({ input: child.stdout! }).on('line', (line) => {
      const [name = '', ...words] = line.split(' ');
      report(name, words);
    });
  } catch {
    // The machine is out of memory or file descriptors.
    fallBack();
  }
  return () => {
    pending.clear();
    stop();
  };
}

/** The distinct unicast addresses among the words. IPv4 comes first, as it is more often routed. */
function usableIps(words: readonly string[]): string[] {
  const ips = new Set(words.flatMap((word) => unicastIp(withInterfaceName(word)) ?? []));
  return [...ips].sort((a, b) => Number(a.includes(':')) - Number(b.includes(':')));
}
