/** The JSON document that webhooks and commands receive (docs/reference/monitoring.md). */

import { withoutJoiners } from '../../src/common/display-name.ts';
import { plural } from '../../src/common/format.ts';
import { plainLine } from '../../src/common/plain-text.ts';
import { type AlarmGroup, alarmKey } from '../view/alarm-groups.ts';
import type { AlarmView, Severity } from '../view/view.ts';

export interface Notification {
  readonly schemaVersion: 1;
  /** The same in every attempt, so that a receiver can discard duplicates. */
  readonly id: string;
  /** `summary` lists the active alarms after notifications were lost. */
  readonly event: 'raised' | 'cleared' | 'summary' | 'test';
  readonly swarm: string;
  /** When the notification was created, in milliseconds since 1970. */
  readonly atMs: number;
  /** That of the most severe alarm, or null if there is none. */
  readonly severity: Severity | null;
  /** On the scale of ntfy: 5 is urgent, 3 is normal, and 2 makes no sound. */
  readonly priority: number;
  readonly title: string;
  readonly message: string;
  /** Title and message together, for chat webhooks. */
  readonly text: string;
  /** Opens the first alarm's card on the page. It is also a line of `message`, and has no token. */
  readonly url?: string;
  /** Causes only, the most severe first. */
  readonly alarms: readonly NotifiedCause[];
  /** How many causes did not fit into `alarms`. */
  readonly omittedAlarms: number;
}

type NotifiedAlarm = Omit<AlarmView, 'causedBy' | 'effects' | 'fix'>;

interface NotifiedCause extends NotifiedAlarm {
  readonly effects: readonly string[];
  readonly consequences: readonly NotifiedAlarm[];
}

export interface NotificationFacts extends Pick<Notification, 'id' | 'event' | 'swarm' | 'atMs'> {
  readonly groups: readonly AlarmGroup[];
  /** A closing sentence. */
  readonly note?: string | undefined;
  /** The address of the monitor's page. */
  readonly pageUrl?: string | undefined;
}

/** ntfy accepts 32 KiB of JSON and a message of 4,096 bytes. Discord accepts 2,000 characters. */
const MAX_ALARMS_BYTES = 20_000;
const MAX_MESSAGE_BYTES = 1600;
const MAX_TITLE_BYTES = 200;
const MAX_TEXT_BYTES = 500;
const MAX_LISTED = 5;
/** A shortened message keeps a link of this length (webhook.ts). */
const MAX_URL_LENGTH = 300;

export function createNotification(facts: NotificationFacts): Notification {
  const { id, event, swarm, atMs, note, pageUrl } = facts;
  const groups = inTurns(bySeverity(facts.groups));
  const severity = groups[0]?.cause.severity ?? null;
  const alarms = firstThatFit(groups);
  const title = clip(`${swarm}: ${headline(event, groups)}`, MAX_TITLE_BYTES);
  const details = clip(detailLines(event, groups).join('\n'), MAX_MESSAGE_BYTES);
  const url = pageUrl && event !== 'cleared' && groups[0] && linkTo(groups[0].cause, pageUrl);
  const message = [details, note, url].filter(Boolean).join('\n');
  const isUrgent = severity === 'critical' || event === 'test';
  return {
    schemaVersion: 1,
    id,
    event,
    swarm,
    atMs,
    severity,
    priority: event === 'cleared' ? 2 : isUrgent ? 5 : 3,
    title,
    message,
    text: withoutMentions(`${title}\n${message}`),
    ...(url && { url }),
    alarms,
    omittedAlarms: groups.length - alarms.length,
  };
}

function linkTo(alarm: AlarmView, pageUrl: string): string {
  // Chat services would read these characters as markup, or as the end of the link.
  const key = encodeURIComponent(alarmKey(alarm).toWellFormed())
    .replace(/[_*~'()!]/g, (character) => `%${character.charCodeAt(0).toString(16)}`)
    .replaceAll('%2F', '/');
  const url = `${pageUrl}#alarm/${key}`;
  const hasCard = alarm.code !== 'member-removed';
  return hasCard && url.length <= MAX_URL_LENGTH ? url : pageUrl;
}

/** Says that a notification is late, because a phone shows only when it arrived. */
export function withDelay(notification: Notification, delayMs: number): Notification {
  const minutes = Math.floor(delayMs / 60_000);
  if (minutes < 1) return notification;
  const delay = minutes < 120 ? plural(minutes, 'minute') : `${Math.floor(minutes / 60)} hours`;
  const line = `\nThis notification was delayed by ${delay}.`;
  return { ...notification, message: notification.message + line, text: notification.text + line };
}

export function bySeverity(groups: readonly AlarmGroup[]): AlarmGroup[] {
  const rank = ({ cause }: AlarmGroup) => (cause.severity === 'critical' ? 0 : 1);
  return groups.toSorted((one, other) => rank(one) - rank(other));
}

/** A list that will be cut starts with one alarm per member, so that none crowds out another. */
function inTurns(groups: readonly AlarmGroup[]): AlarmGroup[] {
  if (groups.length <= MAX_LISTED) return [...groups];
  const lists = [...Map.groupBy(groups, ({ cause }) => cause.member ?? cause.code).values()];
  return [...lists.map(([first]) => first!), ...lists.flatMap((list) => list.slice(1))];
}

function headline(event: Notification['event'], groups: readonly AlarmGroup[]): string {
  if (event === 'test') return 'Test notification';
  if (event === 'summary') return plural(groups.length, 'active alarm');
  const more = groups.length > 1 ? ` (and ${groups.length - 1} more)` : '';
  const first = `${oneLine(groups[0]!.cause.text)}${more}`;
  return event === 'cleared' ? `Cleared: ${first}` : first;
}

function detailLines(event: Notification['event'], groups: readonly AlarmGroup[]): string[] {
  const lines = groups.slice(0, MAX_LISTED).flatMap(({ cause, consequences }) => {
    if (event === 'cleared') return [`Cleared: ${oneLine(cause.text)}`];
    const effects = [...(cause.effects ?? []), ...consequences.map(({ text }) => text)];
    return [
      `${cause.severity === 'critical' ? 'Critical' : 'Warning'}: ${oneLine(cause.text)}`,
      ...shortList(effects.slice(0, MAX_LISTED).map(oneLine), effects.length).map((l) => `- ${l}`),
      ...(groups.length === 1 ? [oneLine(cause.mend)] : []),
    ];
  });
  return groups.length > MAX_LISTED ? [...lines, `and ${groups.length - MAX_LISTED} more`] : lines;
}

function shortList(shown: readonly string[], total: number): readonly string[] {
  return total > shown.length ? [...shown, `and ${total - shown.length} more`] : shown;
}

function firstThatFit(groups: readonly AlarmGroup[]): NotifiedCause[] {
  const causes: NotifiedCause[] = [];
  let bytes = 0;
  for (const { cause, consequences } of groups) {
    const next = {
      ...notified(cause),
      effects: (cause.effects ?? []).slice(0, MAX_LISTED).map(oneLine),
      consequences: consequences.slice(0, MAX_LISTED).map(notified),
    };
    bytes += Buffer.byteLength(JSON.stringify(next));
    if (bytes > MAX_ALARMS_BYTES) break;
    causes.push(next);
  }
  return causes;
}

function notified(alarm: AlarmView): NotifiedAlarm {
  const { id, kind, code, severity, sinceMs, zone, member, pad, text, mend } = alarm;
  return {
    id,
    kind,
    code,
    severity,
    sinceMs,
    ...(alarm.isSinceUnknown && { isSinceUnknown: true }),
    zone,
    member,
    pad,
    text: oneLine(text),
    mend: oneLine(mend),
  };
}

/** A member's own alarm may contain any text. */
export function oneLine(text: string): string {
  return clip(visibleLine(text), MAX_TEXT_BYTES);
}

function clip(text: string, maxBytes: number): string {
  if (Buffer.byteLength(text) <= maxBytes) return text;
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(maxBytes - 3));
  return `${prefixOf(text, read)}…`;
}

/** Chat services read `<!channel>`, `<url|label>` and `@name` in a message as markup. */
function withoutMentions(text: string): string {
  return text.replaceAll('<', '‹').replaceAll('>', '›').replaceAll('@', '＠');
}

/** Joiners within an emoji or a word that needs them, and the tags of a region's flag. */
const MEANINGFUL =
  /((?<=[^\p{ASCII}\p{C}\p{Z}])[\u200c\u200d](?=[^\p{ASCII}\p{C}\p{Z}])|(?<=\u{1f3f4})[\u{e0030}-\u{e007a}]{3,6}\u{e007f})/u;

/** Like `plainLine`, but keeps the invisible characters that shape their neighbors. */
function visibleLine(text: string): string {
  return text
    .split(MEANINGFUL)
    .map((part, at) => (at % 2 === 1 ? part : plainLine(withoutJoiners(part))))
    .join('');
}

/** The whole characters within the first `length` UTF-16 units. */
export function prefixOf(text: string, length: number): string {
  return text.slice(0, new Intl.Segmenter().segment(text).containing(length)?.index);
}
