/** The brokers that a zone uses. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { radioBrokerUrls } from '../../firmware/radio/index.ts';

/** Each URL once, those of the radio first. */
export function brokerUrlsOf({ links, telemetry }: SwarmConfig): string[] {
  return [...new Set([...radioBrokerUrls(links), ...(telemetry?.urls ?? [])])];
}
