/** Broker nodes whose behaviour a test sets, behind the `openLink` port, with vitest's fake timers. */

import { onTestFinished, vi } from 'vitest';
import type { BrokerLinkOptions, OpenLink } from '../../../firmware/mqtt/broker-link.ts';
import { shownUrl } from '../../../firmware/mqtt/broker-url.ts';

export const URLS = ['a', 'b', 'c'].map((node) => `mqtt://user:secret@${node}`);

/** A number is the time after which the node accepts. */
export type Behaviour = number | 'refuses' | 'frozen';

interface Connection {
  readonly node: string;
  readonly atMs: number;
  readonly options: BrokerLinkOptions;
  /** Topic and payload of each message. */
  readonly published: [string, string][];
  isOpen: boolean;
}

export function scriptedNodes(behaviour: Record<string, Behaviour>) {
  vi.useFakeTimers({ now: 0, toFake: ['setTimeout', 'clearTimeout', 'Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const connections: Connection[] = [];
  const text = (bytes: Uint8Array) => Buffer.from(bytes).toString();
  const openLink: OpenLink = (options) => {
    if (connections.some(({ isOpen }) => isOpen)) throw new Error('two connections at once');
    const node = options.url.at(-1)!;
    const connection: Connection = { node, atMs: Date.now(), options, published: [], isOpen: true };
    connections.push(connection);
    const how = behaviour[node] ?? 1;
    let isUp = false;
    const answer = () => {
      isUp = how !== 'refuses';
      if (isUp) options.onUp();
      else options.onDown(`no broker listens at ${shownUrl(options.url)}`);
    };
    const timer = how === 'frozen' ? undefined : setTimeout(answer, how === 'refuses' ? 1 : how);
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
