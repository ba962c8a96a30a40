/** The key `notify` of the swarm file: where `roost monitor` sends alarms. */

import * as z from 'zod';
import { type Path, valueAt } from '../settings/path.ts';
import { described, optional, reject, rule } from '../settings/schema-kit.ts';
import type { NotifyTarget } from '../settings/swarm-config.ts';
import { NOTIFY_FORMATS, parseWebhookUrl } from '../settings/webhook-url.ts';

const EXAMPLE_FILE = './notify.url';

/** `validate` returns `problem; fix` or null. Unlike built-in checks, this never prints the text. */
function secretText(validate: (text: string) => string | null) {
  return z.string().check(rule(validate));
}

const url = described(
  secretText((text) => {
    const parsed = parseWebhookUrl(text);
    return typeof parsed === 'string' ? parsed : null;
  }),
  'The URL that receives each notification as a JSON POST request.',
  'https://example.com/alarms',
);

const urlFile = described(
  secretText((text) => {
    if (text.trim() === '') return `the path is empty; for example, use urlFile: ${EXAMPLE_FILE}`;
    return text.includes('://')
      ? 'expected a path, but got a URL; save the URL in a file with mode 0600, or use url instead'
      : null;
  }),
  'The file that contains the URL, with mode 0600.',
  EXAMPLE_FILE,
);

const command = described(
  secretText((text) => {
    if (text.trim() === '' || text.includes('\0'))
      return 'the command is empty or invalid; for example, use command: ./on-alarm.sh';
    return /^\s*https?:\/\//i.test(text)
      ? 'expected a command, but got a URL; use url instead'
      : null;
  }),
  'The shell command that receives each notification as JSON on stdin.',
  './on-alarm.sh',
);

const format = described(
  z.enum(NOTIFY_FORMATS),
  'The service that the URL belongs to. The default is json, and slack also fits Mattermost. A URL with ping gets no alarms, but a GET request every 30 s while the monitor runs.',
  'slack',
);

const mapping = z
  .strictObject({
    url: url.optional(),
    urlFile: urlFile.optional(),
    command: command.optional(),
    format: format.optional(),
  })
  .refine(({ format: _, ...target }) => Object.keys(target).length === 1, {
    error:
      'a target must have exactly one of url, urlFile and command; use a list for multiple targets',
    when: ({ issues }) => issues.length === 0,
  })
  .check((context) => {
    const { url, command, format = 'json' } = context.value;
    if (context.issues.length > 0 || format === 'json') return;
    const message =
      command === undefined
        ? url && parseWebhookUrl(url, format)
        : 'a command always receives JSON; remove format';
    if (typeof message === 'string') reject(context, message);
  })
  .meta({ examples: [{ urlFile: EXAMPLE_FILE }], minProperties: 1, maxProperties: 2 });

export const notifySchema = optional(
  z.union([url, mapping, z.array(z.union([url, mapping]))]).nullable(),
  'Where roost monitor sends a notification when an alarm is raised or cleared: a URL, a target, or a list of them.',
  { urlFile: EXAMPLE_FILE },
);

/** `find` makes a path absolute. Commands run in `folder`. */
export function resolveNotify(
  written: z.output<typeof notifySchema>,
  find: (path: string) => string,
  folder: string,
): NotifyTarget[] {
  return [written ?? []].flat().map((target) => {
    if (typeof target === 'string') return { url: target };
    const chosen = target.format && { format: target.format };
    if (target.urlFile !== undefined) return { urlFile: find(target.urlFile), ...chosen };
    return target.command === undefined
      ? { url: target.url!, ...chosen }
      : { command: target.command, folder };
  });
}

/** The path of each target in a valid swarm file, in the order of `resolveNotify`. */
export function notifyPaths(value: unknown): Path[] {
  const written = valueAt(value, ['notify']) ?? [];
  return Array.isArray(written) ? written.map((_, index) => ['notify', index]) : [['notify']];
}
