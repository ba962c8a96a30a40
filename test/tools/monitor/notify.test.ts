/** Configuring and testing notification targets. No message may contain a URL's secret. */

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { parseWebhookUrl } from '../../../firmware/settings/webhook-url.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { freePort } from '../../support/free-port.ts';
import { NtfyDouble } from '../../support/ntfy-double.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED } from '../../support/seed.ts';
import { startWebhook } from '../../support/webhook-server.ts';

const root = scratchFolder();
const MEMBERS =
  'zone: main\nrobots: [{ id: r1, board: virtual }]\npads: [{ id: p1, board: virtual }]';
const TEST = ['monitor', '--notify-test'];
const URL = 'http://127.0.0.1:1/SECRET';

function swarmWith(lines: string, members = MEMBERS): string {
  const folder = mkdtempSync(join(root, 'swarm-'));
  writeNewKey(join(folder, 'swarm.key'));
  const head = 'swarm: orchard\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://127.0.0.1:1" }';
  writeFileSync(join(folder, 'swarm.yaml'), `${head}\n${lines}\n${members}\n`);
  return folder;
}

async function roost(cwd: string, args: readonly string[], env = {}) {
  const outcome = await roostHere(args, { cwd, env });
  expect(outcome.stdout + outcome.stderr).not.toContain('SECRET');
  return outcome;
}

test('--notify-test reaches each target of the file and the options once', async () => {
  const { url, requests, received } = await startWebhook();
  const folder = swarmWith(
    `notify:\n  - ${url}/SECRET1\n  - urlFile: ./notify.url\n  - command: "env > env # SECRET"`,
  );
  writeFileSync(join(folder, 'notify.url'), `\ufeff${url}/SECRET2\r\n`, { mode: 0o600 });
  const options = ['--notify', `${url}/SECRET1`, '--notify', `${url}/SECRET3`];
  const { code } = await roost(folder, [...TEST, ...options], { ROOST_BROKER_PASSWORD: 'hunter2' });
  expect(code).toBe(0);
  expect(requests.map(({ url }) => url).sort()).toEqual(['/SECRET1', '/SECRET2', '/SECRET3']);
  expect(received[0]).toMatchObject({ event: 'test', swarm: 'orchard' });
  const env = readFileSync(join(folder, 'env'), 'utf8');
  expect(env).toContain('ROOST_NOTIFY_EVENT=test');
  expect(env).not.toContain('hunter2');
  expect((await roost(folder, ['check'])).stdout).toContain(`${url}, the URL in notify.url`);
  expect(JSON.parse((await roost(folder, ['check', '--json'])).stdout).notify).toHaveLength(3);
});

test('each target gets the format that the file or the options chose', async () => {
  const { url, requests, received } = await startWebhook();
  const folder = swarmWith(
    `notify:\n- { urlFile: ./notify.url, format: telegram }\n- { url: "${url}/b", format: gotify }`,
  );
  writeFileSync(join(folder, 'notify.url'), `${url}/a?chat_id=SECRET`, { mode: 0o600 });
  const options = ['slack', 'discord'].flatMap((name) => [
    '--notify',
    `${url}/${name}`,
    '--notify-format',
    name,
  ]);
  expect((await roost(folder, [...TEST, ...options])).code).toBe(0);
  expect(requests.map(({ url }) => url).sort()).toEqual([
    '/a',
    '/b',
    '/discord?wait=true',
    '/slack',
  ]);
  expect(received.map((body) => Object.keys(body)[0]).sort()).toEqual([
    'chat_id',
    'content',
    'text',
    'title',
  ]);
});

test.each([
  [1800, 'can report'],
  [1799, 'cannot report'],
])('--notify-test with an ntfy that delays up to %i s prints: %s', async (maxDelayS, line) => {
  const ntfy = await new NtfyDouble({ maxDelayS }).start();
  const folder = swarmWith(`hub: p1\nnotify: "${ntfy.url}/SECRET?tpl=yes"`);
  expect((await roost(folder, TEST)).stderr).toContain(line);
  expect(ntfy.scheduled).toEqual([]);
});

test('--notify-test exits with 4 if any target fails', async () => {
  const { url, received } = await startWebhook();
  const dead = `http://SECRET:SECRET@127.0.0.1:${await freePort()}/SECRET?SECRET`;
  const { code, stderr } = await roost(swarmWith(`notify: ${dead}`), [...TEST, '--notify', url]);
  expect([code, received.length]).toEqual([4, 1]);
  expect(stderr).toMatch(/target 1 .*connection refused/);
});

test.each([
  [[], 2],
  [[URL], 2],
  [[`--notfy=${URL}`], 2],
  [['--notify', 'host/SECRET'], 2],
  [['--notify', `${URL},${URL}`], 2],
  [['--notify', 'http://SECRET:1/2@127.0.0.1/'], 2],
  [['--notify-command', URL], 2],
  [['--notify', URL, '--notify-format', URL], 2],
  [['--notify', `${URL}?token=SECRET`, '--notify-format', 'pushover'], 2],
  [['--set', `notify=${URL}`, '--notify-format', 'slack'], 2],
  [['--set', 'notify=host/SECRET'], 3],
  [['--set', `notfy=${URL}`], 3],
  [['--set', 'notify.urlFile=missing'], 3],
  [['--set', 'notify.urlFile=swarm.key'], 3],
])('the options %j are refused', async (options, code) => {
  expect((await roost(swarmWith(''), [...TEST, ...options])).code).toBe(code);
});

test.each([
  'notify: host/SECRET',
  'notify: { format: slack }',
  'notify: { command: SECRET, format: slack }',
  `notify: { url: "${URL}", format: telegram }`,
  `notify: { url: "${URL}", format: "${URL}" }`,
  `notify: { ${URL} }`,
  'notify: { host/SECRET }',
  `notify: { urlFile: "${URL}" }`,
  `notify: { command: "${URL}" }`,
  `notify: { url: "${URL}", command: SECRET }`,
  `notify: { url: ${URL}?t={{.title}} }`,
  `notify: [[${URL}]]`,
  `state: { x: "${URL}" }\nqueue: ${URL}`,
])('check refuses %s', async (lines) => {
  const { code, stderr } = await roost(swarmWith(lines), ['check', '--json']);
  expect(code).toBe(3);
  expect(stderr).toMatch(/swarm\.yaml:4:/);
});

test('any text is either a web URL or refused without being repeated', async () => {
  const piece = fc.constantFrom('http://', 'https://', 'h.x', 'SECRET', ...':/@?#%[] \n1');
  const property = fc.property(fc.array(piece), (pieces) => {
    const parsed = parseWebhookUrl(pieces.join(''));
    if (typeof parsed === 'string') expect(parsed).not.toContain('SECRET');
    else expect(parsed.protocol).toMatch(/^https?:$/);
  });
  await fc.assert(property, { seed: SEED, numRuns: 2000 });
});

const TWO_ZONES = `pads: [{ id: "%zone-p", board: virtual }]
zones:
  east: { robots: [{ id: r1, board: virtual }] }
  west: { robots: [{ id: r2, board: virtual }, { id: r1, board: virtual, visitor: true }] }`;

test.each([
  ['one zone', MEMBERS],
  ['two zones', TWO_ZONES],
])('in %s, only the board with the monitor gets the targets', async (_, members) => {
  const folder = swarmWith(`notify:\n- ${URL}\n- urlFile: ./notify.url`, members);
  writeFileSync(join(folder, 'notify.url'), URL, { mode: 0o600 });
  const filesOf = (monitor: boolean) =>
    etcFilesOf({ config: join(folder, 'swarm.yaml'), set: [], id: 'r1', env: {}, monitor }).files;
  expect(
    filesOf(false)
      .map(({ content }) => content)
      .join(),
  ).not.toMatch(/SECRET|notify/);
  const files = filesOf(true).filter(({ content }) => content.includes('SECRET'));
  expect(files.every(({ isSecret }) => isSecret)).toBe(true);
  const [urlFile, swarmFile] = ['notify.url', 'swarm.yaml'].map((name) =>
    files.find(({ path }) => path.endsWith(name)),
  );
  expect(swarmFile!.content.toString()).toContain(`urlFile: ./${urlFile!.path}`);
});
