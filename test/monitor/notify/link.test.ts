/** The link from a notification to its alarm's card. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addressesIn, pageUrl } from '../../../monitor/host/page-url.ts';
import {
  createNotification,
  type Notification,
  withDelay,
} from '../../../monitor/notify/notification.ts';
import { FORMATS, webhookTarget } from '../../../monitor/notify/webhook.ts';
import { SEED } from '../../support/seed.ts';
import { startWebhook } from '../../support/webhook-server.ts';
import { alarm } from './stage.ts';

const PAGE = 'http://10.0.0.6:8080/';

function notify(id: string, text = 'text', event: Notification['event'] = 'raised'): Notification {
  const cause = alarm(id, { text, mend: text, effects: [text, text] });
  return createNotification({
    id: 'n',
    event,
    swarm: 's',
    atMs: 0,
    groups: [{ cause, consequences: [] }],
    pageUrl: PAGE,
  });
}

test.each(Object.entries(FORMATS))('the format %s keeps the link intact', async (_, format) => {
  const keepsLink = (id: string, length: number): void => {
    const notification = withDelay(notify(id, '*'.repeat(length)), 600_000);
    const { url = '' } = notification;
    expect(decodeURIComponent(url)).toBe(`${PAGE}#alarm/${id}/0`);
    expect(JSON.stringify(format.body(notification, {}))).toContain(`\\n${url}\\n`);
  };
  await fc.assert(fc.property(fc.string(), fc.nat(600), keepsLink), { seed: SEED });
});

test('a cleared alarm has no link', () => {
  expect(notify('member-silent:r2', 'text', 'cleared')).not.toHaveProperty('url');
});

test("ntfy gets the link as its click action, unless the owner's URL has one", async () => {
  const { url, requests } = await startWebhook();
  const notification = notify('member-silent:r2');
  for (const query of ['?tpl=yes', '?click=x'])
    await webhookTarget(new URL(query, url), { label: '', userAgent: 'test' }).send(notification);
  expect(requests.map(({ headers }) => headers['x-click'])).toEqual([notification.url, undefined]);
});

test("a monitor on a hub links to its address in the swarm file, or else to that on its router's network", () => {
  const fibTrie = ['10.8.0.2', '127.0.0.1', '172.17.0.1', '192.168.1.20']
    .map(
      (address) =>
        `  |-- ${address}\n     /32 host LOCAL\n  |-- 192.168.1.0\n     /24 link UNICAST\n`,
    )
    .join('');
  const addresses = (): string[] =>
    addressesIn({ fibTrie, route: 'wlan0\t00000000\t0101A8C0\t0003\n' });
  expect(pageUrl('0.0.0.0', 8080, ['p1.local', '127.0.0.1'], addresses)).toBe(
    'https://192.168.1.20:8080/',
  );
  expect(pageUrl('0.0.0.0', 8081, ['10.8.0.2'], addresses)).toBe('https://10.8.0.2:8081/');
  expect(pageUrl('::1', 8080, [], addresses)).toBe('http://[::1]:8080/');
});

test('any text in the routing tables gives only the local address', async () => {
  const findsAddress = (noise: string, route: string): void => {
    expect(addressesIn({ fibTrie: `${noise} 10.0.0.6\n /32 host LOCAL`, route })).toEqual([
      '10.0.0.6',
    ]);
  };
  await fc.assert(fc.property(fc.string(), fc.string(), findsAddress), { seed: SEED });
});
