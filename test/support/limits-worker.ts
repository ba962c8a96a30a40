/** Gives every reader more than it takes, in a thread that has little memory: the error of each. */

import { closeSync, ftruncateSync, openSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { parentPort, workerData } from 'node:worker_threads';
import { brokerCredentials } from '../../firmware/mqtt/broker-access.ts';
import { loadKey } from '../../firmware/settings/key.ts';
import { parseSource, readSource } from '../../firmware/settings/source.ts';
import { parseCommand } from '../../firmware/telemetry/command.ts';
import { parseObject } from '../../firmware/telemetry/vda5050/instant-actions.ts';
import { answerCommand } from '../../monitor/web/command-route.ts';
import type { WebMonitor } from '../../monitor/web/monitor-port.ts';
import { linesOf } from '../../sim/replay/lines.ts';
import { mergeFiles } from '../../tools/sim/merge.ts';

const MB = 1024 * 1024;

/** A file without any content has no blocks on the disk, whatever its length. */
function sparse(name: string, bytes: number): string {
  const path = join(workerData as string, name);
  const file = openSync(path, 'w', 0o600);
  ftruncateSync(file, bytes);
  closeSync(file);
  return path;
}

const settings = (text: string) => parseSource(text, 'a.yaml');
const nested = (depth: number) => `a: ${'['.repeat(depth)}${']'.repeat(depth)}`;

/** What the page is told of a command that never ends. */
async function endlessCommand(): Promise<string> {
  const body = Readable.from(
    (function* () {
      for (;;) yield Buffer.alloc(1024);
    })(),
  );
  const headers = { 'content-type': 'application/json' };
  const request = Object.assign(body, { headers }) as unknown as IncomingMessage;
  const answer = await answerCommand(
    { monitor: {} as WebMonitor, readCharge: () => ({}) },
    request,
    {
      name: 'somebody',
      access: 'command',
    },
  );
  return `${answer.status} ${answer.body}`;
}

const TRIES: Readonly<Record<string, () => unknown>> = {
  'settings: length': () => readSource(sparse('a.yaml', 4 * MB + 1)),
  'settings: a disk full': () => readSource(sparse('b.yaml', 1024 * 1024 * MB)),
  'settings: levels': () => settings(nested(17)),
  'settings: brackets': () => settings(nested(2 * MB)),
  'settings: values': () => settings(`a: &a [${'1,'.repeat(2000)}]\nb: [${'*a,'.repeat(600)}]`),
  key: () => loadKey({ key: { file: sparse('a.key', 64 * 1024 + 1) } }),
  password: () => {
    const passwordFile = sparse('a.password', 64 * 1024 + 1);
    return brokerCredentials({ broker: { user: null, passwordFile, caFile: null } }, 'r1', {});
  },
  'a part of a campaign': () => mergeFiles([sparse('a.json', 4 * MB + 1)]),
  'a line of a trace': async () => {
    for await (const _ of linesOf(sparse('a.ndjson', 1024 * MB)));
  },
  'a command over MQTT': () =>
    (parseCommand('hold', new Uint8Array(4097)) as { error: string }).error,
  'a command over HTTP': endlessCommand,
  'a message of VDA 5050': () => parseObject(new Uint8Array(64 * 1024 + 1)),
};

const told: Record<string, unknown> = {};
for (const [name, attempt] of Object.entries(TRIES)) {
  let said: unknown;
  try {
    said = await attempt();
  } catch (error) {
    said = (error as Error).message;
  }
  told[name] = said;
}
parentPort!.postMessage(told);
