/** What Discord's webhooks require beyond their request body. */

import type { FormatName } from './formats.ts';
import type { Failure } from './outbox.ts';

/** The format identifies a proxy, and the host identifies the endpoint that takes Slack's format. */
export function isDiscord({ hostname }: URL, format: FormatName): boolean {
  return format === 'discord' || /(^|\.)discord(app)?\.com\.?$/.test(hostname);
}

/** Without `wait`, Discord reports success even for a message that it then fails to save. */
export function withConfirmation(url: URL): URL {
  const confirmed = new URL(url);
  confirmed.searchParams.set('wait', 'true');
  return confirmed;
}

/** A deleted webhook never returns, and Discord restricts clients that keep calling it. */
export function discordFailure(status: number | undefined): Failure | null {
  if (status !== 401 && status !== 404) return null;
  return {
    kind: 'rejected',
    reason: `HTTP ${status}; the webhook was deleted or its URL is incomplete, so copy a new URL from the Discord channel's settings and restart the monitor`,
    retryAfterMs: Number.POSITIVE_INFINITY,
  };
}
