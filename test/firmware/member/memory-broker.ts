/**
 * An MQTT broker in virtual time, with the network that leads to it. It stands in for
 * `openBrokerLink`: retained messages, wills, ordered delivery, keepalive and reconnection.
 */

import type { BrokerLink, BrokerLinkOptions, Will } from '../../../firmware/mqtt/broker-link.ts';
import type { RandomStream } from '../../../sim/world/random-stream.ts';
import type { Schedule } from '../../../sim/world/schedule.ts';

/** `cut` resets connections and refuses new ones. `blackhole` holds packets back, and no side is told. */
type RouteState = 'up' | 'cut' | 'blackhole';

interface Route {
  state: RouteState;
  delayMs: number;
}

interface Client {
  readonly host: string;
  readonly route: Route;
  readonly options: BrokerLinkOptions;
  connection: Connection | null;
  closed: boolean;
}

interface Connection {
  readonly client: Client;
  will: Will | undefined;
  /** Packets that a black hole holds back. TCP delivers them if the route heals in time. */
  readonly held: (() => void)[];
  /** When the last packet arrives in each direction. Later packets do not overtake it. */
  readonly lastArrivalMs: { toBroker: number; toClient: number };
  /** Counts black holes, so that the keepalive of an earlier one cannot end the connection. */
  outages: number;
}

const MIN_LATENCY_MS = 0.2;
const MAX_LATENCY_MS = 2;
const MAX_RETRY_MS = 5000;
const DEFAULT_KEEPALIVE_SECONDS = 10;

export class MemoryBroker {
  private readonly schedule: Schedule;
  private readonly random: RandomStream;
  private readonly routes = new Map<string, Route>();
  private readonly clients = new Set<Client>();
  private readonly connections = new Set<Connection>();
  private readonly retained = new Map<string, Uint8Array>();
  /** Subscribers by topic, cached until the connections change. */
  private readonly subscribers = new Map<string, Connection[]>();

  constructor(schedule: Schedule, random: RandomStream) {
    this.schedule = schedule;
    this.random = random;
  }

  /** Opens a link from the machine named `host`. */
  openLink(host: string, options: BrokerLinkOptions): BrokerLink {
    const route = this.routeOf(host);
    const client: Client = { host, route, options, connection: null, closed: false };
    this.clients.add(client);
    this.schedule.after(this.latencyMs(route), () => this.connect(client));
    const publish = (topic: string, payload: Uint8Array, retain: boolean): boolean => {
      const { connection } = client;
      if (connection === null || client.closed) return false;
      const copy = Uint8Array.from(payload);
      this.transmit(connection, 'toBroker', () => this.publish(topic, copy, retain));
      return true;
    };
    return {
      publish: (topic, payload, retain) => publish(Buffer.from(topic).toString(), payload, retain),
      assure: (topic, payload) => publish(topic, Buffer.from(payload), true),
      close: async () => this.close(client, { sendsWill: false }),
    };
  }

  /** The process on `host` has ended: the kernel closes its sockets, and the broker sends the wills. */
  closeSockets(host: string): void {
    for (const client of this.clients)
      if (client.host === host) this.close(client, { sendsWill: true });
  }

  setRoute(hosts: readonly string[], state: RouteState): void {
    for (const host of hosts) this.routeOf(host).state = state;
    for (const connection of [...this.connections]) {
      if (!hosts.includes(connection.client.host)) continue;
      connection.outages += 1;
      if (state === 'cut') this.disconnect(connection);
      else if (state === 'blackhole') this.expireKeepalive(connection);
      else for (const resend of connection.held.splice(0)) resend();
    }
  }

  /** Delays every packet between these hosts and the broker, in both directions. */
  setDelay(hosts: readonly string[], delayMs: number): void {
    for (const host of hosts) this.routeOf(host).delayMs = delayMs;
  }

  private routeOf(host: string): Route {
    const route = this.routes.get(host) ?? { state: 'up', delayMs: 0 };
    this.routes.set(host, route);
    return route;
  }

  private latencyMs({ delayMs }: Route): number {
    return delayMs + this.random.between(MIN_LATENCY_MS, MAX_LATENCY_MS);
  }

  private connect(client: Client): void {
    const { options } = client;
    if (client.closed) return;
    if (client.route.state !== 'up') {
      this.retry(client, 'the broker is unreachable');
      return;
    }
    const connection: Connection = {
      client,
      will: typeof options.will === 'function' ? options.will() : options.will,
      held: [],
      lastArrivalMs: { toBroker: 0, toClient: 0 },
      outages: 0,
    };
    client.connection = connection;
    this.connections.add(connection);
    this.subscribers.clear();
    options.onUp();
    for (const [topic, payload] of this.retained)
      if (subscribes(connection, topic)) this.deliver(connection, topic, payload, true);
  }

  private retry(client: Client, reason: string): void {
    this.schedule.after(this.random.between(0, MAX_RETRY_MS), () => this.connect(client));
    client.options.onDown(reason);
  }

  private close(client: Client, { sendsWill }: { readonly sendsWill: boolean }): void {
    const { connection } = client;
    if (!this.clients.delete(client)) return;
    client.closed = true;
    if (connection === null) return;
    this.transmit(connection, 'toBroker', () => {
      if (!sendsWill) connection.will = undefined;
      this.disconnect(connection);
    });
  }

  private expireKeepalive(connection: Connection): void {
    const { outages, client } = connection;
    const seconds = client.options.timing?.keepaliveSeconds ?? DEFAULT_KEEPALIVE_SECONDS;
    this.schedule.after(1.5 * seconds * 1000, () => {
      if (connection.outages === outages) this.disconnect(connection);
    });
  }

  private disconnect(connection: Connection): void {
    const { client, will } = connection;
    if (!this.connections.delete(connection)) return;
    this.subscribers.clear();
    client.connection = null;
    if (will) this.publish(will.topic, Buffer.from(will.payload), true);
    if (!client.closed) this.retry(client, 'the connection was lost');
  }

  private publish(topic: string, payload: Uint8Array, retain: boolean): void {
    if (retain) this.retained.set(topic, payload);
    const subscribers =
      this.subscribers.get(topic) ?? [...this.connections].filter((one) => subscribes(one, topic));
    this.subscribers.set(topic, subscribers);
    for (const connection of subscribers) this.deliver(connection, topic, payload, false);
  }

  private deliver(to: Connection, topic: string, payload: Uint8Array, retained: boolean): void {
    this.transmit(to, 'toClient', () => {
      if (!to.client.closed) to.client.options.onMessage(topic, payload, retained);
    });
  }

  private transmit(connection: Connection, way: 'toBroker' | 'toClient', arrive: () => void): void {
    const { client, held, lastArrivalMs } = connection;
    if (client.route.state === 'blackhole') {
      held.push(() => this.transmit(connection, way, arrive));
      return;
    }
    const atMs = Math.max(lastArrivalMs[way], this.schedule.nowMs + this.latencyMs(client.route));
    lastArrivalMs[way] = atMs;
    this.schedule.at(atMs, () => {
      if (this.connections.has(connection)) arrive();
    });
  }
}

function subscribes({ client }: Connection, topic: string): boolean {
  const levels = topic.split('/');
  return client.options.topics.some((filter) => {
    const wanted = filter.split('/');
    const fitsLength = wanted.at(-1) === '#' || wanted.length === levels.length;
    return fitsLength && wanted.every((one, at) => ['#', '+', levels[at]].includes(one));
  });
}
