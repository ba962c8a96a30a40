/** The client for ntfy's scheduled messages, against the double. */

import { expect, test } from 'vitest';
import { ntfyTopic } from '../../../monitor/notify/ntfy.ts';
import { ntfyContract, topicUrl } from '../../contracts/ntfy.ts';
import { NtfyDouble } from '../../support/ntfy-double.ts';

ntfyContract(async (settings) => {
  const server = await new NtfyDouble(settings).start();
  return {
    url: server.url,
    all: async () => [...server.delivered, ...server.scheduled],
    async delivered() {
      server.nowMs += 20_000;
      return server.delivered;
    },
  };
});

test.each([
  [topicUrl('https://push.example.invalid'), true],
  ['https://ntfy.example.invalid/alarms', true],
  ['https://example.invalid/push/alarms?template=yes', true],
  ['https://ntfy.example.invalid/', false],
  ['https://example.invalid/alarms', false],
])('%s is an ntfy topic: %s', (url, isTopic) => {
  expect(ntfyTopic(new URL(url), { userAgent: 'test' }) !== null).toBe(isTopic);
});

test("the question for the quota carries only the URL's credentials", async () => {
  const server = await new NtfyDouble().start();
  const logins: unknown[] = [];
  server.fault = ({ headers }) => {
    logins.push(headers.authorization);
    return null;
  };
  const url = new URL(`${topicUrl(server.url.replace('//', '//me:pw@'))}&auth=token`);
  await ntfyTopic(url, { userAgent: 'test' })!.quota();
  expect(server.requests).toEqual(['GET /v1/account?auth=token']);
  expect(logins).toEqual([`Basic ${btoa('me:pw')}`]);
});
