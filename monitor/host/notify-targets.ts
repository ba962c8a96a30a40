/** Turns the configured notification targets into webhooks and command hooks. */

import {
  configError,
  decodeText,
  type NotifyFormat,
  type NotifyTarget,
  parseWebhookUrl,
  readSecret,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { version } from '../../firmware/index.ts';
import { TCP_OPTIONS } from '../../firmware/mqtt/index.ts';
import { commandTarget } from '../notify/command-hook.ts';
import { type NtfyTopic, ntfyTopic } from '../notify/ntfy.ts';
import type { Target } from '../notify/outbox.ts';
import { pingTarget } from '../notify/pinger.ts';
import { webhookTarget } from '../notify/webhook.ts';

export interface OpenedTarget extends Target {
  /** The whole URL or command. Must never be printed. */
  readonly secretId: string;
  /** Absent for a command. */
  readonly host?: string;
  /** Present if the target gets pings instead of alarms, with the monitors that may send them. */
  readonly pingedBy?: 'hub' | 'any';
  /** Present if the URL is that of an ntfy topic. */
  readonly ntfy?: NtfyTopic;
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
    // Another monitor with the same swarm file would hide the hub's failure.
    const pingedBy = zones[0]!.hub === undefined || extra.includes(target) ? 'any' : 'hub';
    const opened = openTarget(target, { number, env, pingedBy });
    if (!targets.some(({ secretId }) => secretId === opened.secretId)) targets.push(opened);
  }
  return targets;
}

interface TargetContext extends Required<Pick<OpenedTarget, 'pingedBy'>> {
  readonly number: number;
  readonly env: NodeJS.ProcessEnv;
}

function openTarget(target: NotifyTarget, { number, env, pingedBy }: TargetContext): OpenedTarget {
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
  const http = { tcp: TCP_OPTIONS, userAgent: `Roost/${version}` };
  const common = { secretId, host: url.hostname.replace(/^\[|\]$/g, '') };
  if (format === 'ping') return { ...pingTarget(url, label, http), ...common, pingedBy };
  const ntfy = format === 'json' ? ntfyTopic(url, http) : null;
  return { ...webhookTarget(url, { ...http, label, format }), ...common, ...(ntfy && { ntfy }) };
}

function readUrl(path: string, format: NotifyFormat): URL {
  const bytes = readSecret(path, {
    what: 'the file with the notification URL',
    missing: 'create it with the URL as its content, and set its mode to 0600',
    folder: 'set urlFile to a file that contains the URL',
  });
  const url = parseWebhookUrl(decodeText(bytes), format);
  if (typeof url !== 'string') return url;
  const [what, ...hint] = url.split('; ');
  throw configError(shownPath(path), what!, hint.join('; '));
}
