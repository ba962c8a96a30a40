/** A link to a broker, which is closed when the test ends. */

import { onTestFinished } from 'vitest';
import { type BrokerLinkOptions, openBrokerLink } from '../../../firmware/mqtt/broker-link.ts';

export function linkTo(url: string, options: Partial<BrokerLinkOptions> = {}) {
  const reported: string[] = [];
  const link = openBrokerLink({
    url,
    clientName: 'test',
    topics: ['t'],
    backlogBytes: 2048,
    onUp: () => reported.push('up'),
    onDown: (reason) => reported.push(reason),
    onMessage: () => {},
    ...options,
  });
  onTestFinished(() => link.close());
  return { ...link, told: reported };
}
