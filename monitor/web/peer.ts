/** Where a request comes from: this computer, or possibly another one. */

import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { PAGE_HEADER } from '../view/wire.ts';

const LOOPBACK_ADDRESS = /^(?:::1$|(?:::ffff:)?127\.)/;
const LOOPBACK_HOST = /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\]|0\.0\.0\.0)$/;
const PROXY_HEADER = /^(?:forwarded|via|x-forwarded-.+|x-real-ip)$/;

/** Whether the connection's bytes never leave this computer. */
export function isSameMachine({ remoteAddress = '', localAddress }: Socket): boolean {
  return remoteAddress === localAddress || LOOPBACK_ADDRESS.test(remoteAddress);
}

/** A reverse proxy also connects from this computer, so any sign of one makes a request remote. */
export function isLocalClient({ socket, headers, httpVersion }: IncomingMessage): boolean {
  const addresses = [`http://${headers.host}`, headers[PAGE_HEADER] ?? []].flat();
  return (
    isSameMachine(socket) &&
    addresses.every((address) => LOOPBACK_HOST.test(URL.parse(address)?.hostname ?? '')) &&
    !Object.keys(headers).some((name) => PROXY_HEADER.test(name)) &&
    // By default, nginx adds no header, but it forwards with HTTP/1.0.
    httpVersion !== '1.0'
  );
}
