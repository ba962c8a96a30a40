/** The product's own message for a broker error, so that slow tests need not quote it. */

import { describeBrokerError } from '../../firmware/mqtt/broker-errors.ts';
import { type BrokerAddress, parseBrokerUrl } from '../../firmware/settings/broker-url.ts';

export const CONNECTION_REFUSED = { code: 'ECONNREFUSED' };
export const NOT_AUTHORIZED = { code: 5 };
export const NO_CONNACK = { message: 'connack timeout' };
export const NOT_TRUSTED = { code: 'DEPTH_ZERO_SELF_SIGNED_CERT' };
export const HTTP_NOT_FOUND = { message: 'Unexpected server response: 404' };

export function brokerError(url: string, error: object, caFile: string | null = null): string {
  return describeBrokerError(parseBrokerUrl(url) as BrokerAddress, error, caFile);
}
