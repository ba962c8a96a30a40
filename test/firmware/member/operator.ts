/** An MQTT client beside a virtual swarm: it records every message and sends commands. */

import type { BrokerLink } from '../../../firmware/mqtt/broker-link.ts';
import type { VirtualSwarm } from './virtual-swarm.ts';

interface Reply {
  readonly status: 'ok' | 'error';
  readonly error: string | null;
  readonly transaction: string | null;
}

export class Operator {
  private readonly swarm: VirtualSwarm;
  private readonly link: BrokerLink;
  private readonly messages = new Map<string, string[]>();
  /** Conditions run after every event, so each payload is parsed only once. */
  private readonly parsed = new Map<string, unknown[]>();
  private isConnected = false;

  constructor(swarm: VirtualSwarm, topics: readonly string[] = []) {
    this.swarm = swarm;
    this.link = swarm.broker.openLink('operator', {
      url: '',
      clientName: 'operator',
      backlogBytes: 0,
      topics: ['roost/virtual/robots/#', 'roost/virtual/pads/#', ...topics],
      onUp: () => {
        this.isConnected = true;
      },
      onDown() {},
      onMessage: (topic, payload) => {
        const all = this.messages.get(topic) ?? [];
        all.push(Buffer.from(payload).toString());
        this.messages.set(topic, all);
      },
    });
  }

  /** The payloads on a topic, oldest first. */
  received(topic: string): readonly string[] {
    return this.messages.get(topic) ?? [];
  }

  json<T = Record<string, unknown>>(topic: string): T[] {
    const values = this.parsed.get(topic) ?? [];
    this.parsed.set(topic, values);
    for (const text of this.received(topic).slice(values.length)) values.push(JSON.parse(text));
    return values.slice() as T[];
  }

  availability(id: string): string | undefined {
    return this.received(topicOf(id, 'availability')).at(-1);
  }

  /** Sends a command to a member, and lets time pass until its reply arrives. */
  async command(id: string, verb: string, fields: object = {}): Promise<Reply> {
    const topic = topicOf(id, `cmd/${verb}`);
    const replies = `${topic}/reply`;
    const before = this.received(replies).length;
    await this.swarm.until('the operator connects', () => this.isConnected);
    const payload = JSON.stringify({ by: 'alice', reason: 'maintenance', ...fields });
    this.link.publish(Buffer.from(topic), Buffer.from(payload), false);
    await this.swarm.until(`${id} answers ${verb}`, () => this.received(replies).length > before);
    return this.json<Reply>(replies)[before]!;
  }
}

export function topicOf(id: string, leaf: string): string {
  return `roost/virtual/${/^(p|way)/.test(id) ? 'pads' : 'robots'}/${id}/${leaf}`;
}
