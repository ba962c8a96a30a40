/** The notification options of `roost monitor`. */

import { randomUUID } from 'node:crypto';
import { NOTIFY_FORMATS } from '../../firmware/config/choices.ts';
import {
  type NotifyTarget,
  parseWebhookUrl,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import type { OpenedTarget } from '../../monitor/host/notify-targets.ts';
import { DELAY_MS } from '../../monitor/notify/dead-mans-switch.ts';
import { createNotification, type Notification } from '../../monitor/notify/notification.ts';
import type { NtfyTopic } from '../../monitor/notify/ntfy.ts';
import { plural } from '../../src/common/format.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';

/** Validates here and not in the option parser, which would print a URL that it refuses. */
export function targetsOfOptions(
  urls: readonly string[],
  commands: readonly string[],
  formats: readonly string[] = [],
): NotifyTarget[] {
  if (formats.length > Math.min(urls.length, 1) && formats.length !== urls.length)
    throw usageError(
      'specify --notify-format once for all --notify URLs, or once for each; for a target in the swarm file, set its format there',
    );
  const webhooks = urls.map((url, index) => webhookOf(url, formats[index] ?? formats[0] ?? 'json'));
  if (commands.some((command) => /^\s*(?:$|https?:\/\/)/i.test(command)))
    throw usageError(
      '--notify-command requires a shell command, such as ./on-alarm.sh; for a URL, use --notify',
    );
  return [...webhooks, ...commands.map((command) => ({ command, folder: process.cwd() }))];
}

function webhookOf(url: string, formatName: string): NotifyTarget {
  const format = NOTIFY_FORMATS.find((name) => name === formatName);
  if (format === undefined)
    throw usageError(
      `--notify-format must be one of ${NOTIFY_FORMATS.join(', ')}; for Mattermost, use slack`,
    );
  const parsed = parseWebhookUrl(url, format);
  if (typeof parsed === 'string') throw usageError(`--notify: ${parsed}`);
  return { url, format };
}

/** Makes one attempt for each target. Throws an ExitError unless all succeed. */
export async function sendTest(
  { swarm, hub }: Pick<SwarmConfig, 'swarm' | 'hub'>,
  targets: readonly OpenedTarget[],
): Promise<void> {
  if (targets.length === 0)
    throw usageError(
      'there is no target to test; add --notify URL or --notify-command COMMAND, or set notify in the swarm file',
    );
  const notification = createNotification({
    id: randomUUID(),
    event: 'test',
    swarm,
    atMs: Date.now(),
    groups: [],
    note: 'Alarms of this swarm will arrive here while roost monitor is running.',
  });
  const results = await Promise.all(
    targets.map(async (target) => {
      const failure = await target.send(notification);
      const { label, pingedBy, ntfy } = target;
      say(
        failure
          ? `cannot notify ${label}: ${failure.reason}`
          : `test ${pingedBy ? 'ping' : 'notification'} sent to ${label}`,
      );
      if (!failure && ntfy && hub !== undefined)
        say(`${label} ${await hubSupportOf(ntfy, notification)}`);
      return failure;
    }),
  );
  const failed = results.filter((failure) => failure !== null).length;
  if (failed === 0) return;
  const message = `the test failed for ${failed} of ${plural(targets.length, 'target')}`;
  throw new ExitError(message, EXIT.unreachable);
}

/** Schedules a message and cancels it, because ntfy checks its delay limit only when it schedules. */
async function hubSupportOf(topic: NtfyTopic, test: Notification): Promise<string> {
  const id = `roost-test-${test.id}`;
  const quota = await topic.quota();
  const scheduled = 'reason' in quota ? quota : await topic.schedule(id, test, DELAY_MS);
  const answer = 'reason' in scheduled ? scheduled : await topic.cancel(id);
  return 'reason' in answer
    ? `cannot report a failed hub: ${answer.reason}; see docs/run/notifications.md`
    : 'can report a failed hub';
}
