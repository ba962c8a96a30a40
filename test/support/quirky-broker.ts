/** A small MQTT 3.1.1 broker with switches for the limits and habits of real brokers. */

import { createServer, type Socket } from 'node:net';
import { generate, type IConnectPacket, type Packet, parser } from 'mqtt-packet';
import { onTestFinished } from 'vitest';

export interface Quirks {
  /** RabbitMQ: a filter with a wildcard receives no retained messages. */
  retainedByNameOnly?: boolean;
  /** RabbitMQ turns dots into slashes. NATS 2.9 refuses such filters, and closes on such topics. */
  dots?: 'slashes' | 'refused';
  /** NATS: a message is delivered once for each matching filter. */
  copyPerFilter?: boolean;
  /** Mosquitto's `max_packet_size`: closes the connection. */
  maxPacketBytes?: number;
  /** Mosquitto's `message_size_limit`: drops the message silently. */
  maxPayloadBytes?: number;
  /** Mosquitto's `retain_available false`: closes the connection, also on a retained will. */
  noRetain?: boolean;
  /** Mosquitto's `max_qos 0`: closes the connection, also on a will with QoS 1. */
  noQos?: boolean;
  /** Closes the connection on a matching topic, will or filter. */
  forbidden?: RegExp;
  /** Answers a matching filter with a failure code. */
  refusedFilters?: RegExp;
  /** Accepts wills, but never publishes them. */
  losesWills?: boolean;
  /** Closes the connection of a client that asks for MQTT 5. */
  noMqtt5?: boolean;
  /** Closes each connection as soon as it is made. */
  refusesConnections?: boolean;
  /** Answers nothing after a connection's first subscription. */
  stalls?: boolean;
}

/** RabbitMQ 4.2. */
export const RABBITMQ: Quirks = { retainedByNameOnly: true, dots: 'slashes' };

interface Client {
  readonly socket: Socket;
  readonly filters: Set<string>;
  will?: IConnectPacket['will'];
}

export class QuirkyBroker {
  url = '';
  /** May be changed at any time. */
  quirks: Quirks;
  readonly retained = new Map<string, Buffer>();
  /** The number of TCP connections so far. */
  connections = 0;
  /** The client id of each CONNECT. */
  readonly connects: string[] = [];
  /** The topic of each accepted message. */
  readonly published: string[] = [];
  /** Called before a SUBSCRIBE is answered, when its filters are already in effect. */
  onSubscribe: (filters: string[]) => void = () => {};
  onPublish: (topic: string, payload: Buffer) => void = () => {};
  /** Gets the bytes that a stalled connection leaves unanswered. */
  onIgnored: (chunk: Buffer) => void = () => {};
  private readonly clients = new Set<Client>();

  private constructor(quirks: Quirks) {
    this.quirks = quirks;
  }

  /** Runs until the test ends. */
  static async start(quirks: Quirks = {}): Promise<QuirkyBroker> {
    const broker = new QuirkyBroker(quirks);
    const server = createServer({ noDelay: true }, (socket) => broker.accept(socket));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    broker.url = `mqtt://127.0.0.1:${(server.address() as { port: number }).port}`;
    onTestFinished(() => {
      server.close();
      broker.dropClients();
    });
    return broker;
  }

  get sockets(): Socket[] {
    return [...this.clients].map(({ socket }) => socket);
  }

  /** Puts any bytes on every connection. */
  write(bytes: Uint8Array): void {
    for (const socket of this.sockets) socket.write(bytes);
  }

  get filters(): string[] {
    return [...this.clients].flatMap(({ filters }) => [...filters]);
  }

  dropClients(): void {
    for (const { socket } of this.clients) socket.destroy();
  }

  publish(given: string, message: Buffer | string, retain = false): void {
    const [topic, payload] = [this.stored(given), Buffer.from(message)];
    if (payload.length > (this.quirks.maxPayloadBytes ?? Number.POSITIVE_INFINITY)) return;
    this.published.push(topic);
    if (retain && payload.length === 0) this.retained.delete(topic);
    else if (retain) this.retained.set(topic, payload);
    for (const client of this.clients) {
      const matching = [...client.filters].filter((filter) => matches(filter, topic));
      for (const _ of matching.slice(0, this.quirks.copyPerFilter ? undefined : 1))
        deliver(client, topic, payload, false);
    }
    this.onPublish(topic, payload);
  }

  private accept(socket: Socket): void {
    const client: Client = { socket, filters: new Set() };
    const packets = parser();
    const isStalled = () => this.quirks.stalls && client.filters.size > 0;
    this.clients.add(client);
    this.connections += 1;
    packets.on('packet', (packet) => {
      if (!socket.destroyed && !isStalled() && !this.handle(client, packet)) socket.destroy();
    });
    socket.on('data', (chunk: Buffer) =>
      isStalled() ? this.onIgnored(chunk) : packets.parse(chunk),
    );
    socket.on('error', () => {});
    socket.on('close', () => {
      this.clients.delete(client);
      const { will } = client;
      if (will && !this.quirks.losesWills) this.publish(will.topic, will.payload, will.retain);
    });
    if (this.quirks.refusesConnections) socket.destroy();
  }

  /** Returns false to close the connection. */
  private handle(client: Client, packet: Packet): boolean {
    const { quirks } = this;
    const send = (answer: Packet) => client.socket.write(generate(answer));
    if (packet.cmd === 'connect') this.connects.push(packet.clientId);
    if (packet.length! > (quirks.maxPacketBytes ?? Number.POSITIVE_INFINITY)) return false;
    switch (packet.cmd) {
      case 'connect':
        if (packet.protocolVersion === 5 && quirks.noMqtt5) return false;
        if (packet.will && !this.allows(packet.will)) return false;
        client.will = packet.will;
        send({ cmd: 'connack', returnCode: 0, sessionPresent: false });
        return true;
      case 'publish':
        if (!this.allows(packet)) return false;
        this.publish(packet.topic, packet.payload, packet.retain);
        if (packet.qos === 1) send({ cmd: 'puback', messageId: packet.messageId! });
        return true;
      case 'subscribe':
        return this.subscribe(
          client,
          packet.messageId!,
          packet.subscriptions.map(({ topic }) => topic),
        );
      case 'unsubscribe':
        for (const filter of packet.unsubscriptions) client.filters.delete(this.stored(filter));
        send({ cmd: 'unsuback', messageId: packet.messageId!, granted: [] });
        return true;
      case 'pingreq':
        send({ cmd: 'pingresp' });
        return true;
      default:
        client.will = undefined;
        return false;
    }
  }

  private subscribe(client: Client, messageId: number, filters: string[]): boolean {
    const { forbidden, refusedFilters, dots, retainedByNameOnly } = this.quirks;
    if (filters.some((filter) => forbidden?.test(filter))) return false;
    const isRefused = (filter: string) =>
      refusedFilters?.test(filter) || (dots === 'refused' && filter.includes('.'));
    const granted = filters.filter((filter) => !isRefused(filter)).map((one) => this.stored(one));
    for (const filter of granted) client.filters.add(filter);
    this.onSubscribe(granted);
    const codes = filters.map((filter) => (isRefused(filter) ? 0x80 : 0));
    client.socket.write(generate({ cmd: 'suback', messageId, granted: codes }));
    for (const filter of granted) {
      const isWildcard = /[+#]/.test(filter) && !retainedByNameOnly;
      const topics = isWildcard
        ? [...this.retained.keys()].filter((one) => matches(filter, one))
        : [filter];
      for (const topic of topics) {
        const payload = this.retained.get(topic);
        if (payload) deliver(client, topic, payload, true);
      }
    }
    return true;
  }

  private allows({
    topic,
    qos,
    retain,
  }: {
    topic: string;
    qos?: number;
    retain?: boolean;
  }): boolean {
    const { noQos, noRetain, forbidden, dots } = this.quirks;
    if (forbidden?.test(topic) || (dots === 'refused' && topic.includes('.'))) return false;
    return !(noQos && qos) && !(noRetain && retain);
  }

  private stored(topic: string): string {
    return this.quirks.dots === 'slashes' ? topic.replaceAll('.', '/') : topic;
  }
}

function deliver({ socket }: Client, topic: string, payload: Buffer, retain: boolean): void {
  socket.write(generate({ cmd: 'publish', topic, payload, retain, qos: 0, dup: false }));
}

function matches(filter: string, topic: string): boolean {
  const [wanted, levels] = [filter.split('/'), topic.split('/')];
  const rest = wanted.indexOf('#');
  if (rest < 0 && wanted.length !== levels.length) return false;
  return wanted.every(
    (level, at) => level === '#' || (level === '+' ? at < levels.length : level === levels[at]),
  );
}
