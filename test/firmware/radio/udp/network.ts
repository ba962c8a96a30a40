/** An IP network and a name server in virtual time, for the members of a `VirtualSwarm`. */

import type { UdpPlatform } from '../../../../firmware/radio/transport.ts';
import type { UdpAddress } from '../../../../firmware/radio/udp/address.ts';
import type { UdpSocketOptions } from '../../../../firmware/radio/udp/sockets.ts';
import { RandomStream } from '../../../../sim/world/random-stream.ts';
import { SEED } from '../../../support/seed.ts';
import type { VirtualSwarm } from '../../member/virtual-swarm.ts';

export const PORT = 7440;
/** As long as Avahi takes to give up on a name. */
const FAILED_LOOKUP_MS = 5000;

/** A congested access point drops what would wait longer than this. */
const MAX_QUEUE_MS = 2000;

export interface Datagram {
  readonly bytes: Uint8Array;
  readonly from: UdpAddress;
  readonly to: UdpAddress;
  readonly atMs: number;
}

export class UdpNetwork {
  /** The address of each machine. One without an address has no network. */
  readonly ips = new Map<string, string>();
  /** What the name server answers. It does not notice when a machine moves. */
  readonly names = new Map<string, string>();
  /** Every datagram that was sent. */
  readonly sent: Datagram[] = [];
  loss = 0;
  delayMs = 1;
  /** How many datagrams of all members the network carries in a second. */
  capacity = Number.POSITIVE_INFINITY;
  /** The datagrams that were dropped because the queue was full. */
  overflows = 0;
  /** Sees each datagram as it is sent. */
  tap: (datagram: Datagram) => void = () => {};
  /** What a firewall does with a datagram between two machines. `reject` fails the send. */
  filter: (from: string, to: string | undefined) => 'drop' | 'reject' | false = () => false;
  private busyUntilMs = 0;
  private readonly swarm: VirtualSwarm;
  private readonly random = new RandomStream(SEED, 'udp');
  private readonly sockets = new Map<string, UdpSocketOptions>();

  /** Puts r1, r2, ... at 10.0.0.1, 10.0.0.2, ..., named r1.test, r2.test, ... */
  constructor(swarm: VirtualSwarm) {
    this.swarm = swarm;
    for (const [index, id] of swarm.members.entries()) {
      this.ips.set(id, `10.0.0.${index + 1}`);
      this.names.set(`${id}.test`, `10.0.0.${index + 1}`);
      const machine = swarm.machine(id);
      const [platform, exit] = [machine.platform.bind(machine), machine.exit.bind(machine)];
      machine.platform = () => {
        const base = platform();
        const after = (ms: number, act: () => void) => void base.timers.setTimeout(act, ms);
        return { ...base, udp: this.platform(id, after) };
      };
      machine.exit = () => {
        this.sockets.delete(id);
        exit();
      };
    }
  }

  /** The loopback address that a member listens on, null for all, or undefined for none. */
  listensOn(id: string): string | null | undefined {
    return this.sockets.get(id)?.loopback;
  }

  sentTo(host: string, sinceMs = 0): Datagram[] {
    return this.sent.filter(({ to, atMs }) => to.host === host && atMs >= sinceMs);
  }

  /** Delivers a datagram from any address. */
  inject(bytes: Uint8Array, from: UdpAddress, to: UdpAddress, delayMs = this.delayMs): void {
    this.swarm.schedule.after(delayMs, () => {
      for (const [id, socket] of this.sockets)
        if (this.ips.get(id) === to.host && socket.port === to.port && socket.loopback === null)
          socket.onDatagram(bytes, from.host, from.port);
    });
  }

  private enqueue({ bytes, from, to, atMs }: Datagram): void {
    const waitMs = Math.max(0, this.busyUntilMs - atMs);
    if (waitMs > MAX_QUEUE_MS) this.overflows += 1;
    else {
      this.busyUntilMs = atMs + waitMs + 1000 / this.capacity;
      this.inject(bytes, from, to, waitMs + this.delayMs);
    }
  }

  private platform(id: string, after: (ms: number, act: () => void) => void): UdpPlatform {
    return {
      hostname: id,
      lookUp: (hosts, onResult) => {
        for (const host of hosts) {
          // Debian's hosts file names the machine itself.
          const ip = host === `${id}.test` ? '127.0.1.1' : this.ips.has(id) && this.names.get(host);
          after(ip ? 5 : FAILED_LOOKUP_MS, () => onResult(host, ip ? [ip] : []));
        }
        return () => {};
      },
      openSockets: async (options) => {
        this.sockets.set(id, options);
        const send = (bytes: Uint8Array, { host, port }: UdpAddress): Error | null => {
          const ip = this.ips.get(id);
          if (ip === undefined) return new Error(`send ENETUNREACH ${host}:${port}`);
          const verdict = this.filter(id, [...this.ips].find(([, at]) => at === host)?.[0]);
          if (verdict) return verdict === 'drop' ? null : new Error(`send EPERM ${host}:${port}`);
          const from = { host: ip, port: options.port };
          const datagram = { bytes, from, to: { host, port }, atMs: this.swarm.nowMs };
          this.sent.push(datagram);
          this.tap(datagram);
          if (!this.random.happens(this.loss)) this.enqueue(datagram);
          return null;
        };
        return {
          send,
          sender: (to) => ({
            send(bytes, onSent) {
              const error = send(bytes, to);
              onSent?.(error);
              return true;
            },
            close() {},
          }),
          close: async () => void this.sockets.delete(id),
        };
      },
    };
  }
}
