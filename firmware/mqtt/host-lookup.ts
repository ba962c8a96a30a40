/**
 * Resolves brokers' host names, so that a lookup that hangs does not hold up other links.
 *
 * A lookup cannot be cancelled, and libuv runs only two at a time and queues the rest. Reconnects
 * therefore share one lookup per name, and use the previous answer while a lookup is slow.
 */

import dns from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { lookUpMdns } from '../platform/mdns.ts';

type Answer = Parameters<Parameters<LookupFunction>[2]>;

/** Well below the shortest connect timeout. */
const SLOW_LOOKUP_MS = 500;

/** Reads `dns.lookup` at each call, as Node's own sockets do, so that a program can replace it. */
const systemLookup: LookupFunction = (name, options, done) => {
  const answer = (address: string | null): void => {
    if (address === null) dns.lookup(name, options, done);
    else if (options.all) done(null, [{ address, family: isIP(address) }]);
    else done(null, address, isIP(address));
  };
  const mdns = lookUpMdns(name);
  if (mdns) void mdns.then(answer);
  else answer(null);
};

interface SharedLookup extends LookupFunction {
  /** Whether a connection is still waiting for the address of this host. */
  isResolving(name: string): boolean;
}

/** Shared by all connections of the process. */
export const lookup = sharedLookup();

export function sharedLookup(resolver: LookupFunction = systemLookup): SharedLookup {
  const waiting = new Map<string, Set<(...answer: Answer) => void>>();
  const known = new Map<string, Answer>();

  const isResolving = (name: string): boolean =>
    [...waiting].some(([key, callers]) => key.startsWith(`${name} `) && callers.size > 0);

  const lookUp: LookupFunction = (name, given, done) => {
    // With Node's default hints, the system omits an address family that no network interface has.
    // An interface that still waits for its IPv4 address would then hide a broker on this machine.
    const options = name === 'localhost' ? { ...given, hints: 0 } : given;
    const key = `${name} ${JSON.stringify(options)}`;
    const isRunning = waiting.has(key);
    const callers = waiting.getOrInsert(key, new Set());
    const previous = known.get(key);
    const answer = (...result: Answer) => {
      callers.delete(answer);
      clearTimeout(timer);
      done(...result);
    };
    const timer = previous && setTimeout(() => answer(...previous), SLOW_LOOKUP_MS).unref();
    callers.add(answer);
    if (isRunning) return;
    resolver(name, options, (...result) => {
      const [error] = result;
      waiting.delete(key);
      if (error === null) known.set(key, result);
      else if (error.code === 'ENOTFOUND') known.delete(key);
      for (const caller of callers) caller(...result);
    });
  };
  return Object.assign(lookUp, { isResolving });
}
