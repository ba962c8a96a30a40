/** Each format against the keys, types and lengths that its service documents. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as z from 'zod';
import {
  createNotification,
  type Notification,
  withDelay,
} from '../../../monitor/notify/notification.ts';
import { FORMATS, webhookTarget } from '../../../monitor/notify/webhook.ts';
import type { Severity } from '../../../monitor/view/view.ts';
import { SEED } from '../../support/seed.ts';
import { startWebhook } from '../../support/webhook-server.ts';
import { alarm } from './stage.ts';

const text = (max: number) =>
  z
    .string()
    .min(1)
    .max(max)
    .refine((one) => one.isWellFormed());

const SERVICES = {
  // Mattermost's `priority` is an object, and it renders Markdown despite `mrkdwn`.
  slack: z.object({ text: text(4000).regex(/^[^<>@*`[\]]*$/), priority: z.object({}).optional() }),
  discord: z.strictObject({
    content: text(2000).regex(/^(?:\\.|[^\\<@*_`[\]])*$/),
    allowed_mentions: z.object({ parse: z.tuple([]) }),
    flags: z.literal([4, 4100]),
  }),
  // Gotify's `id` is a number.
  gotify: z.object({ id: z.int().optional(), message: z.string().min(1), priority: z.int() }),
  pushover: z.strictObject({
    token: z.literal('T'),
    user: z.literal('U'),
    title: text(250),
    message: text(1024),
    priority: z.int().min(-2).max(1),
  }),
  telegram: z.object({
    chat_id: z.literal('-1'),
    text: text(4096).regex(/^[^@]*$/),
    parse_mode: z.never().optional(),
  }),
};

const TARGETS = [
  ['slack', ''],
  ['discord', '?thread_id=1'],
  ['gotify', '?token=T'],
  ['pushover', '?token=T&user=U&html=1'],
  ['telegram', '?chat_id=-1&parse_mode=HTML'],
] as const;

function about(
  text: string,
  count = 1,
  event: Notification['event'] = 'raised',
  severity: Severity = 'critical',
) {
  const groups = Array.from({ length: count }, (_, n) => ({
    cause: alarm(`member-alarm:r${n}`, { text, severity }),
    consequences: [],
  }));
  return createNotification({ id: 'n1', event, swarm: 'orchard', atMs: 0, groups });
}

test.each(TARGETS)(
  '%s accepts its format, and the error for JSON names the option',
  async (format, query) => {
    const { url, received, requests } = await startWebhook({
      respond: (response): unknown =>
        response.writeHead(SERVICES[format].safeParse(received.at(-1)).success ? 200 : 400).end(),
    });
    const send = (options: object) =>
      webhookTarget(new URL(url + query), { label: '', userAgent: 'test', ...options }).send(
        about('r1 is offline'),
      );
    expect(await send({ format })).toBeNull();
    const kept = format === 'discord' ? `/${query}&wait=true` : `/${query}`;
    expect(requests[0]!.url).toBe(['pushover', 'telegram'].includes(format) ? '/' : kept);
    expect((await send({}))?.reason).toContain('--notify-format');
  },
);

test.each(TARGETS)(
  '%s gets any text as text, within its limits and with the delay',
  async (format, query) => {
    const piece = fc.constantFrom('<!channel>', '@all', '![a](b)', '🔋', '\ud83d', ...'*_`\\&\n a');
    const property = fc.property(
      fc.array(piece),
      fc.integer({ min: 1, max: 7 }),
      (pieces, count) => {
        const late = withDelay(about(pieces.join('').repeat(200), count), 120_000);
        const body = FORMATS[format].body(late, Object.fromEntries(new URLSearchParams(query)));
        SERVICES[format].parse(body);
        expect(JSON.stringify(body)).toContain('delayed by 2 minutes');
      },
    );
    await fc.assert(property, {
      seed: SEED,
      numRuns: 100,
      examples: [
        [['&'], 5],
        [['*'], 5],
      ],
    });
  },
);

test('slack keeps an ID that can be pasted into a command', () => {
  expect(FORMATS.slack.body(about('my_bot _a_ &lt;'), {})).toMatchObject({
    text: expect.stringContaining('my_bot ＿a＿ &amp;lt;'),
  });
});

test.each([
  ['gotify', 'priority', [8, 5, 2]],
  ['pushover', 'priority', [1, 0, -1]],
  ['discord', 'flags', [4, 4, 4100]],
  ['telegram', 'disable_notification', [false, false, true]],
] as const)(
  '%s sets %s for a critical alarm, a warning and a cleared one',
  (format, key, values) => {
    const all = [about('a'), about('a', 1, 'raised', 'warning'), about('a', 1, 'cleared')];
    expect(all.map((one) => FORMATS[format].body(one, {}))).toMatchObject(
      values.map((value) => ({ [key]: value })),
    );
  },
);
