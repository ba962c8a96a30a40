/** Turns MQTT, socket and TLS errors into messages that include a fix. */

import { shownPath } from '../platform/command-line.ts';
import type { BrokerAddress } from '../settings/broker-url.ts';
import { lookup } from './host-lookup.ts';

const UNAVAILABLE = 3;

/** CONNACK return codes of MQTT 3.1.1, section 3.2.2.3. */
const REFUSALS: Readonly<Record<number, string>> = {
  1: 'it does not support MQTT 3.1.1',
  2: 'it rejected the client ID',
  [UNAVAILABLE]: 'its MQTT service is unavailable',
  4: 'bad user name or password',
  5: 'not authorized; check the user name, password and access list',
};

const NOT_TRUSTED = [
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  // Signed by a different CA with the same name.
  'CERT_SIGNATURE_FAILURE',
];
/** Messages vary in size, so a suggested limit leaves room. */
const SIZE_HEADROOM = 1.25;
const NOT_TLS = 'does not use TLS; use an mqtt:// or ws:// URL, or the TLS port of the broker';

const CODES: Readonly<Record<string, (at: BrokerAddress) => string>> = {
  ECONNREFUSED: (at) =>
    `cannot connect to ${at.shown} (connection refused); start the broker, or check the address`,
  ENOTFOUND: (at) => `cannot resolve the hostname ${at.host}; check the address ${at.shown}`,
  EAI_AGAIN: (at) =>
    `temporary failure resolving the hostname ${at.host}; check the network connection`,
  ETIMEDOUT: (at) => `the connection to ${at.shown} timed out; check the network connection`,
  EHOSTUNREACH: (at) => `${at.shown} is unreachable; check the network connection`,
  ENETUNREACH: (at) => `${at.shown} is unreachable; check the network connection`,
  ECONNRESET: (at) => `the broker at ${at.shown} reset the connection`,
  EPIPE: (at) => `the broker at ${at.shown} reset the connection`,
  CERT_HAS_EXPIRED: (at) => `the certificate of ${at.shown} has expired; renew it`,
  CERT_NOT_YET_VALID: (at) =>
    `the certificate of ${at.shown} is not valid yet; check the date and time on this machine`,
  ERR_TLS_CERT_ALTNAME_INVALID: (at) =>
    `the certificate of ${at.shown} is not valid for ${at.host}; use a hostname that the certificate lists`,
  ERR_SSL_WRONG_VERSION_NUMBER: (at) => `${at.shown} ${NOT_TLS}`,
  ERR_SSL_PACKET_LENGTH_TOO_LONG: (at) => `${at.shown} ${NOT_TLS}`,
  EPROTO: (at) => `${at.shown} ${NOT_TLS}`,
};

/**
 * `error` comes from the MQTT client or its stream, and is undefined if the stream just ended.
 * `caFile` is the path of the trusted CA certificate, or null.
 */
export function describeBrokerError(
  at: BrokerAddress,
  error: unknown,
  caFile: string | null,
): string {
  if (error === undefined) return `the broker at ${at.shown} closed the connection`;
  const { code, message = String(error) } = error as { code?: string | number; message?: string };
  if (typeof code === 'number') {
    const why = REFUSALS[code] ?? message;
    return `the broker at ${at.shown} refused the connection: ${why}`;
  }
  if (code !== undefined && NOT_TRUSTED.includes(code)) return notTrusted(at, caFile);
  const known = code === undefined ? undefined : CODES[code];
  if (known !== undefined) return known(at);
  if (message === 'connack timeout') return describeTimeout(at);
  if (message.startsWith('Unexpected server response')) {
    const status = message.replace(/^\D*/, '');
    return `${at.shown} is not an MQTT WebSocket endpoint (HTTP ${status}); check the port and the path`;
  }
  return `the connection to ${at.shown} failed: ${message}`;
}

/** Why an attempt to connect has timed out. */
export function describeTimeout({ host, shown }: BrokerAddress): string {
  return lookup.isResolving(host)
    ? `the lookup of the hostname ${host} is taking too long; check the name and this machine's DNS server, or use the broker's IP address`
    : `${shown} is not responding; check the network connection, and that this address is an MQTT broker`;
}

export function isCloseByPeer(error: unknown): boolean {
  const { code } = (error ?? {}) as { code?: unknown };
  return error === undefined || code === 'ECONNRESET' || code === 'EPIPE';
}

/** Whether the error may come from a broker that runs, but is not ready. */
export function isBrokerBusy(error: unknown): boolean {
  return isCloseByPeer(error) || (error as { code?: unknown }).code === UNAVAILABLE;
}

/** The fix for a message of this size, topic included, that a broker does not accept. */
export function raiseSizeLimit(bytes: number): string {
  const limit = Math.ceil((bytes * SIZE_HEADROOM) / 1024) * 1024;
  return (
    `raise the broker's packet size limit to at least ${limit} bytes ` +
    '(Mosquitto: max_packet_size and message_size_limit, NATS: max_payload, RabbitMQ: mqtt.max_packet_size_authenticated), and restart the broker'
  );
}

function notTrusted({ shown }: BrokerAddress, caFile: string | null): string {
  return caFile === null
    ? `this machine does not trust the certificate of ${shown}; specify its CA certificate with broker: { caFile: ./ca.crt }`
    : `the certificate of ${shown} was not signed by the CA in ${shownPath(caFile)}; copy this broker's ca.crt ` +
        'to that path, or fix broker.caFile';
}
