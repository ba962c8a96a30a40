/**
 * The request bodies of notification services. A service may reject keys that collide with its own,
 * so each gets only those that it documents. Alarm text must never become markup or a mention.
 */

import { type Notification, prefixOf } from './notification.ts';

export type FormatName = 'json' | 'slack' | 'discord' | 'gotify' | 'pushover' | 'telegram';

interface Format {
  /** The service expects its address in the body, so the URL's query moves there. */
  readonly takesQuery?: boolean;
  body(notification: Notification, query: Readonly<Record<string, string>>): object;
}

const DISCORD_NO_EMBEDS = 1 << 2;
const DISCORD_SILENT = 1 << 12;

export const FORMATS: Readonly<Record<FormatName, Format>> = {
  json: { body: (notification) => notification },
  slack: {
    body: ({ text, url }) => ({
      text: fit(escapeText(text, url, withoutMarkdown).replaceAll('&', '&amp;'), 4000),
      mrkdwn: false,
      unfurl_links: false,
      unfurl_media: false,
    }),
  },
  discord: {
    body: ({ text, event, url }) => ({
      content: fit(
        escapeText(text, url, (line) => line.replace(/[\\*_~`|[\]#]/g, '\\$&')),
        2000,
      ),
      allowed_mentions: { parse: [] },
      flags: DISCORD_NO_EMBEDS | (event === 'cleared' ? DISCORD_SILENT : 0),
    }),
  },
  gotify: {
    body: ({ title, message, priority, url }) => ({
      title,
      message,
      priority: rescale(priority, { quiet: 2, normal: 5, urgent: 8 }),
      extras: {
        'client::display': { contentType: 'text/plain' },
        ...(url && { 'client::notification': { click: { url } } }),
      },
    }),
  },
  pushover: {
    takesQuery: true,
    body: ({ title, message, priority, url }, { html: _, ...query }) => ({
      ...(url && { url }),
      ...query,
      title: fit(title, 250),
      message: fit(message, 1024),
      // Priority 2 would repeat until the owner confirms it, even after the alarm has cleared.
      priority: rescale(priority, { quiet: -1, normal: 0, urgent: 1 }),
    }),
  },
  telegram: {
    takesQuery: true,
    body: ({ text, event }, { parse_mode: _, ...query }) => ({
      ...query,
      text: fit(text, 4096),
      link_preview_options: { is_disabled: true },
      disable_notification: event === 'cleared',
    }),
  },
};

function rescale(priority: number, scale: Record<'quiet' | 'normal' | 'urgent', number>): number {
  if (priority === 3) return scale.normal;
  return priority > 3 ? scale.urgent : scale.quiet;
}

/** Escapes every line except the notification's link. */
function escapeText(
  text: string,
  url: string | undefined,
  escapeLine: (line: string) => string,
): string {
  return text
    .split('\n')
    .map((line) => (line === url ? line : escapeLine(line)))
    .join('\n');
}

const FULL_WIDTH_OFFSET = 0xfee0;

/**
 * Mattermost always renders Markdown, and Slack would show its escapes, so markup becomes full-width
 * characters. An underscore within a word, as in an ID, is not markup.
 */
function withoutMarkdown(text: string): string {
  return text.replace(/[\\*~`|[\]$#]|(?<![a-z\d])_|_(?![a-z\d])/gi, (character) =>
    String.fromCharCode(character.charCodeAt(0) + FULL_WIDTH_OFFSET),
  );
}

const ENDING_LENGTH = 700;

/** Keeps the last whole lines of a text that is too long, because they have the fix, link and delay. */
function fit(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text.toWellFormed();
  const endingAt = text.indexOf('\n', text.length - ENDING_LENGTH);
  const ending = `…${endingAt < 0 ? '' : text.slice(endingAt)}`;
  return (prefixOf(text, maxLength - ending.length) + ending).toWellFormed();
}
