/** What the monitor relies on in an ntfy server. The real one and its double must both pass. */

import { expect, test } from 'vitest';
import { createNotification, type Notification } from '../../monitor/notify/notification.ts';
import { type NtfyTopic, ntfyTopic } from '../../monitor/notify/ntfy.ts';
import { notifyUrlText } from '../../tools/init/hub.ts';
import type { NtfyMessage, NtfySettings } from '../support/ntfy-double.ts';

export interface NtfyUnderTest {
  readonly url: string;
  /** Delivered and scheduled messages. */
  all(): Promise<readonly NtfyMessage[]>;
  /** Waits for the first delivery. */
  delivered(): Promise<readonly NtfyMessage[]>;
}

export const TOPIC = 'alarms';
const HOUR_MS = 3_600_000;

/** The URL that `roost init --hub` writes, on another server. */
export function topicUrl(server: string, topic: string = TOPIC): string {
  return notifyUrlText(topic).trim().replace('https://ntfy.sh', server);
}

function note(text: string): Notification {
  return createNotification({
    id: 'n',
    event: 'test',
    swarm: 's',
    atMs: 0,
    groups: [],
    note: text,
  });
}

export function ntfyContract(start: (settings: NtfySettings) => Promise<NtfyUnderTest>): void {
  const open = async (
    settings: NtfySettings = {},
    query = '',
  ): Promise<[NtfyTopic, NtfyUnderTest]> => {
    const server = await start(settings);
    return [ntfyTopic(new URL(topicUrl(server.url) + query), { userAgent: 'test' })!, server];
  };

  test('only the last version of a message is delivered, unless it was canceled', async () => {
    const [topic, server] = await open();
    await topic.schedule('one', note('first'), HOUR_MS);
    await topic.schedule('two', note('canceled'), HOUR_MS);
    expect(await topic.cancel('two')).toHaveProperty('atMs');
    await topic.schedule('one', note('last'), 15_000);
    expect(await server.all()).toMatchObject([{ message: 'last' }]);
    expect(await server.delivered()).toMatchObject([
      { title: 's: Test notification', message: 'last', priority: 5 },
    ]);
  });

  test('postponing and canceling use the daily limit, and asking for it does not', async () => {
    const [topic] = await open({ dailyLimit: 3 });
    await topic.schedule('one', note(''), HOUR_MS);
    await topic.cancel('one');
    expect(await topic.quota()).toMatchObject({ remaining: 1 });
    await topic.schedule('one', note(''), HOUR_MS);
    expect(await topic.quota()).toMatchObject({ remaining: 0 });
    expect(await topic.schedule('one', note(''), HOUR_MS)).toMatchObject({ kind: 'unavailable' });
    expect(await topic.cancel('one')).toMatchObject({ kind: 'unavailable' });
  });

  test("a URL's e-mail address does not prevent scheduling", async () => {
    const [topic] = await open({}, '&email=me@example.invalid');
    expect(await topic.schedule('one', note(''), HOUR_MS)).toHaveProperty('atMs');
  });

  test.each([{ hasCache: false }, { maxDelayS: 600 }])(
    'a server with %j is found unable to hold the message',
    async (settings) => {
      const [topic, server] = await open(settings);
      expect(await topic.schedule('one', note(''), HOUR_MS)).toMatchObject({ kind: 'rejected' });
      expect(await server.all()).toEqual([]);
    },
  );
}
