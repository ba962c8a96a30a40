/** Finds the certificate that will soon lock the members out of one of their brokers. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  brokerCredentials,
  type CertificateDates,
  certificateDates,
  MONITOR_USER,
  shownUrl,
} from '../../firmware/mqtt/index.ts';
import { radioBrokerUrls } from '../../firmware/radio/index.ts';
import { telemetryUrls } from '../../firmware/telemetry/index.ts';
import type { ExpiringCertificate } from '../view/fold/condition.ts';

/** A broker can load a new certificate without closing its connections. */
export const CERTIFICATE_CHECK_MS = 3_600_000;
const NOTICE_MS = 60 * 86_400_000;
/** Automatic renewal usually happens with a third of the lifetime left. */
const NOTICE_SHARE = 1 / 6;

export function isExpiring({ fromMs, untilMs }: CertificateDates, nowMs: number): boolean {
  return untilMs - nowMs < Math.min(NOTICE_MS, (untilMs - fromMs) * NOTICE_SHARE);
}

/** Returns a function that checks all brokers. An unreachable one keeps its last known dates. */
export function certificateCheck(
  zones: readonly SwarmConfig[],
  report: (first: ExpiringCertificate | null) => void,
): () => void {
  const config = zones[0]!;
  const { caFile } = brokerCredentials(config, MONITOR_USER);
  const urls = new Set([
    ...telemetryUrls(zones),
    ...zones.flatMap(({ links }) => radioBrokerUrls(links)),
  ]);
  const known = new Map<string, CertificateDates[]>();
  const check = async (url: string): Promise<void> => {
    const dates = await certificateDates(url, caFile);
    if (dates !== null) known.set(shownUrl(url), dates);
    const [first] = [...known]
      .flatMap(([broker, all]) => all.map((one) => ({ ...one, broker })))
      .filter((one) => isExpiring(one, Date.now()))
      .sort((a, b) => a.untilMs - b.untilMs);
    if (first === undefined) return report(null);
    const lastDay = new Date(first.untilMs).toISOString().slice(0, 10);
    report({ ...first, lastDay, hasHub: config.hub !== undefined });
  };
  return () => {
    for (const url of urls) void check(url);
  };
}
