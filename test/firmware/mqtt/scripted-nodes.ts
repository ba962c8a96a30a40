/** Broker nodes whose behaviour a test sets, behind the `openLink` port, with vitest's fake timers. */

import { onTestFinished, vi } from 'vitest';
import { describeBrokerError } from '../../../firmware/mqtt/broker-errors.ts';
import type { BrokerLinkOptions, OpenLink } from '../../../firmware/mqtt/broker-link.ts';
import { type BrokerAddress, parseBrokerUrl } from '../../../firmware/settings/broker-url.ts';

export const URLS = ['a', 'b', 'c'].map((node) => `mqtt://user:secret@${node}`);

const REFUSED = { code: 'ECONNREFUSED' };

/** A number is the time after which the node accepts. */
export type Behaviour = number | 'refuses' | 'busy' | 'frozen';

interface Connection {
  readonly node: string;
  readonly atMs: number;
  readonly options: BrokerLinkOptions;
  /** Topic and payload of each message. */
  readonly published: [string, string][];
  isOpen: boolean;
}

export function scriptedNodes(behaviour: Record<string, Behaviour>) {
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const connections: Connection[] = [];
  const text = (bytes: Uint8Array) => Buffer.from(bytes).toString();
  const openLink: OpenLink = (options) => {
    if (connections.some(({ isOpen }) => isOpen)) throw new Error('two connections at once');
    const node = options.url.at(-1)!;
    const connection: Connection = { node, atMs: Date.now(), options, published: [], isOpen: true };
    connections.push(connection);
    const how = behaviour[node] ?? 1;
    const address = parseBrokerUrl(options.url) as BrokerAddress;
    let isUp = false;
    const answer = () => {
      isUp = typeof how === 'number';
      if (isUp) options.onUp();
      else if (how === 'busy') options.onDown(describeBrokerError(address, undefined, null), how);
      else options.onDown(describeBrokerError(address, REFUSED, null));
    };
    const timer =
      how === 'frozen' ? undefined : setTimeout(answer, typeof how === 'number' ? how : 1);
    const assure = (topic: string, payload: string) => {
      if (isUp) connection.published.push([topic, payload]);
      return isUp;
    };
    return {
      assure,
      publish: (topic, payload) => assure(text(topic), text(payload)),
      async close() {
        clearTimeout(timer);
        connection.isOpen = false;
        isUp = false;
      },
    };
  };
  return {
    openLink,
    connections,
    /** The node of each attempt so far, such as `abca`. */
    tried: () => connections.map(({ node }) => node).join(''),
    lose: () => connections.at(-1)!.options.onDown('the connection was cut'),
    /** Delivers a message if the client has subscribed to exactly this topic. */
    deliver(topic: string, payload: string, retained = false) {
      const { options } = connections.at(-1)!;
      if (options.topics.includes(topic)) options.onMessage(topic, Buffer.from(payload), retained);
    },
  };
}
