/** Turns the configured notification targets into webhooks and command hooks. */

import {
  configError,
  type NotifyFormat,
  type NotifyTarget,
  parseWebhookUrl,
  readableText,
  readSecret,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { version } from '../../firmware/index.ts';
import { TCP_OPTIONS } from '../../firmware/mqtt/index.ts';
import { commandTarget } from '../notify/command-hook.ts';
import type { Target } from '../notify/outbox.ts';
import { webhookTarget } from '../notify/webhook.ts';

export interface OpenedTarget extends Target {
  /** The whole URL or command. Must never be printed. */
  readonly secretId: string;
}

/** Roost's own secrets, and the socket that only the monitor itself may report to. */
const PRIVATE_VARIABLES = ['ROOST_KEY', 'ROOST_BROKER_PASSWORD', 'NOTIFY_SOCKET'];

/** The swarm file's targets, then `extra`, without duplicates. Throws ConfigError. */
export function openTargets(
  zones: readonly SwarmConfig[],
  extra: readonly NotifyTarget[],
): OpenedTarget[] {
  const hidden = [
    ...PRIVATE_VARIABLES,
    ...zones.flatMap(({ key }) => ('env' in key ? key.env : [])),
  ];
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !hidden.includes(name)),
  );
  const targets: OpenedTarget[] = [];
  for (const target of [...(zones[0]!.notify ?? []), ...extra]) {
    // Two targets may share a host, so the label has a number.
    const number = targets.length + 1;
    const opened = openTarget(target, number, env);
    if (!targets.some(({ secretId }) => secretId === opened.secretId)) targets.push(opened);
  }
  return targets;
}

function openTarget(target: NotifyTarget, number: number, env: NodeJS.ProcessEnv): OpenedTarget {
  if ('command' in target) {
    const { command, folder } = target;
    const label = `target ${number} (command)`;
    return { ...commandTarget(command, { label, folder, env }), secretId: command };
  }
  const { format = 'json' } = target;
  const url = 'url' in target ? new URL(target.url.trim()) : readUrl(target.urlFile, format);
  const label = `target ${number} (${url.origin})`;
  // The ID names the state file, which must stay the same for a target of an earlier release.
  const secretId = format === 'json' ? url.href : `${format} ${url.href}`;
  return {
    ...webhookTarget(url, { label, format, tcp: TCP_OPTIONS, userAgent: `Roost/${version}` }),
    secretId,
  };
}

function readUrl(path: string, format: NotifyFormat): URL {
  const bytes = readSecret(path, {
    what: 'the file with the notification URL',
    missing: 'create it with the URL as its content, and set its mode to 0600',
    folder: 'set urlFile to a file that contains the URL',
  });
  const url = parseWebhookUrl(readableText(bytes), format);
  if (typeof url !== 'string') return url;
  const [what, ...hint] = url.split('; ');
  throw configError(shownPath(path), what!, hint.join('; '));
}
