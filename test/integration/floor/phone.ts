/** The owner's phone, as a process. It prints each notification, and the hub's view or null. */

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const [stateUrl] = process.argv.slice(2);
const token = /^viewer (\S+)/m.exec(readFileSync('monitor.tokens', 'utf8'))![1];
const headers = { authorization: `Bearer ${token}` };
// The owner has accepted the monitor's certificate.
process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';
const print = (line: object): boolean => process.stdout.write(`${JSON.stringify(line)}\n`);

createServer(async (request, response) => {
  print({ notification: await json(request) });
  response.end();
}).listen(80);

for (; ; await sleep(1000)) {
  const reply = fetch(stateUrl!, { headers, signal: AbortSignal.timeout(5000) });
  print({ view: await reply.then((response) => response.json()).catch(() => null) });
}
