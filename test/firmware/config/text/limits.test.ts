// What is too large is refused at once, by a thread that has 64 MB, and docs/reference/limits.md names the same limits.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { normalize } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';

/** The row of the reference page that states each limit. */
const ROWS: Readonly<Record<string, string>> = {
  'settings: length': 'Swarm, board or scenario file | 256 KB',
  'settings: a disk full': 'Swarm, board or scenario file | 256 KB',
  'settings: levels': 'Nesting depth of settings | 16 levels',
  'settings: brackets': 'Nesting depth of settings | 16 levels',
  'settings: values': 'after expanding anchors | 250,000',
  key: 'Key, master key or password file | 64 KB',
  password: 'or password file | 64 KB',
  'a part of a campaign': '(`roost sim --merge`) | 4 MB',
  'a line of a trace': '(`roost replay`) | 16 MB',
  'a command over MQTT': 'Command over MQTT | 4,096 bytes',
  'a command over HTTP': 'Command over HTTP | 4,096 bytes',
  'a message of VDA 5050': 'VDA 5050 message | 64 KB',
};

const folder = scratchFolder();

test('oversized input is rejected immediately', async () => {
  const worker = new Worker(join(import.meta.dirname, '../../../support/limits-worker.ts'), {
    workerData: folder,
    resourceLimits: { maxOldGenerationSizeMb: 64 },
  });
  onTestFinished(async () => void (await worker.terminate()));
  const reported = await new Promise<Record<string, string>>((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
  });
  expect(Object.keys(reported)).toEqual(Object.keys(ROWS));
  const messages = Object.entries(reported).map(([name, message]) => `${name}: ${message}`);
  expect(normalize(messages)).toMatchInlineSnapshot(`
    [
      "settings: length: <scratch>/a.yaml: the file exceeds the size limit of 256 KB; check that you specified the right file",
      "settings: a disk full: <scratch>/b.yaml: the file exceeds the size limit of 256 KB; check that you specified the right file",
      "settings: levels: a.yaml:1:1: cannot load the YAML: it is nested too deeply, or an anchor contains itself; replace the anchors (&) and aliases (*) with plain values",
      "settings: brackets: a.yaml:1:68: the YAML is nested too deeply; check that you specified the right file",
      "settings: values: a.yaml:1:1: cannot load the YAML: it expands to too many values; replace the anchors (&) and aliases (*) with plain values",
      "key: <scratch>/a.key: the file exceeds the size limit of 64 KB; check that you specified the right file",
      "password: <scratch>/a.password: the file exceeds the size limit of 64 KB; check that you specified the right file",
      "a part of a campaign: <scratch>/a.json: the file exceeds the size limit of 4 MB; check that you specified the right file",
      "a line of a trace: line is too long to be a trace record; use a file recorded with --trace",
      "a command over MQTT: the payload is 4097 bytes, but the limit is 4096; send {} or an object with string values, for example {"transaction":"42","reason":"maintenance","by":"alice"}",
      "a command over HTTP: 413 {"schemaVersion":1,"ok":false,"error":"the request body exceeds 4096 bytes"}",
      "a message of VDA 5050: the message is 65537 bytes, but the limit is 65536",
    ]
  `);
  const page = readFileSync(
    join(import.meta.dirname, '../../../../docs/reference/limits.md'),
    'utf8',
  );
  for (const row of Object.values(ROWS)) expect(page).toContain(`${row} |`);
});
