/** Refuses a program's real I/O, which would not follow virtual time, and might move a real robot. */

import childProcess from 'node:child_process';
import dgram from 'node:dgram';
import dns from 'node:dns';
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { resolve } from 'node:path';
import threads from 'node:worker_threads';
import { atSourceLine } from '../../../firmware/library/source-line.ts';

const FIX =
  'move it to a module such as hardware.ts, and write a hardware.floor.ts that replaces it in tests';
const DEVICE = /^\/(sys|dev)\/(?!null$|u?random$|std)/;
const FILE_CALL = /^(open|(read|write|append)File|create(Read|Write)Stream)(Sync)?$/;

type Patched = Record<string, (...args: unknown[]) => unknown>;

/** `onRefused` also learns of an error that the program then swallows. */
export function refuseRealIo(onRefused: (text: string) => void): void {
  const refuse = (call: string): never => {
    const text = `${call}${atSourceLine(new Error(call))} is real I/O, which a test cannot run; ${FIX}`;
    onRefused(text);
    throw Object.assign(new Error(text), { code: 'ERR_ROOST_REAL_IO' });
  };
  const block = (owner: object, prefix: string, names: RegExp): void => {
    // A class of the program may extend or construct it, which an arrow function does not allow.
    for (const name of Object.getOwnPropertyNames(owner).filter((one) => names.test(one)))
      Reflect.set(owner, name, function refused() {
        refuse(`${prefix}${name}()`);
      });
  };
  block(globalThis, '', /^(fetch|WebSocket|EventSource)$/);
  block(net.Socket.prototype, 'net.', /^connect$/);
  block(net.Server.prototype, 'server.', /^listen$/);
  block(http, 'http.', /^(get|request)$/);
  block(https, 'https.', /^(get|request)$/);
  block(dgram.Socket.prototype, 'dgram.', /^(bind|connect|send)$/);
  for (const owner of [dns, dns.promises, dns.Resolver.prototype, dns.promises.Resolver.prototype])
    block(owner, 'dns.', /^(lookup|resolve|reverse)/);
  block(childProcess, 'child_process.', /^(spawn|exec|fork)/);
  for (const owner of [fs, fs.promises]) block(owner, 'fs.', /^watch/);
  block(threads, 'new ', /^Worker$/);
  block(process, 'process.', /^kill$/);
  process.dlopen = (_module, file) => refuse(`the native module ${file}`);
  for (const owner of [fs, fs.promises] as unknown as Patched[])
    for (const name of Object.keys(owner).filter((one) => FILE_CALL.test(one))) {
      const real = owner[name]!;
      owner[name] = (path, ...rest) =>
        typeof path === 'string' && DEVICE.test(resolve(path))
          ? refuse(`fs.${name}('${path}')`)
          : real(path, ...rest);
    }
}
