/** The real monitor, as another computer sees it from a second network namespace. */

import { X509Certificate } from 'node:crypto';
import { mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOST } from '../../bin/run-roost.ts';
import { FakeMonitor, startTestWeb } from '../../monitor/web/stage.ts';
import { expectPrivateButton } from '../../support/remote-browser.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { Namespaces } from '../processes/namespaces.ts';
import { killAll, run } from '../processes/run.ts';

const scratch = scratchFolder();
const HOST = '10.77.0.1:8080';
const OWNER = 'the-token-of-the-owner';
const SWARM = `swarm: orchard
zone: main
timing: lan
key: { file: ./swarm.key }
state: ./state
radio: { mqtt: "mqtt://127.0.0.1:1883" }
telemetry: { mqtt: "mqtt://127.0.0.1:1883" }
robots: [{ id: r1, name: Rosie, board: virtual }]
pads: [{ id: p1, board: virtual }]
`;
/** Sends each request, and prints the status, the location and the start of the body. */
const CLIENT = `
for (const [url, options] of JSON.parse(process.argv[1])) {
  const request = (await import('node:' + new URL(url).protocol.slice(0, -1))).request(url, options);
  const response = await new Promise((resolve) => request.end().on('response', resolve));
  const { value = '' } = await response[Symbol.asyncIterator]().next();
  request.on('error', () => {}).destroy();
  const { statusCode: status, headers: { location } } = response;
  console.log(JSON.stringify({ status, location, body: String(value) }));
}`;

async function openSite(...options: string[]) {
  const folder = mkdtempSync(join(scratch, 'site-'));
  const network = await Namespaces.create(['hub', 'guest']);
  network.sh('hub', 'ip address add 10.77.0.1/24 dev eth0');
  network.sh('guest', 'ip address add 10.77.0.2/24 dev eth0');
  const start = (host: string, ...command: string[]) => {
    const child = run(host, network.on(host, ['env', '-C', folder, ...command]), {
      keepOutput: true,
    });
    onTestFinished(() => killAll([child]));
    return child;
  };
  writeFileSync(join(folder, 'swarm.yaml'), SWARM);
  writeFileSync(join(folder, 'tokens'), `owner ${OWNER}\n`, { mode: 0o600 });
  await start('hub', ROOST, 'keygen', 'swarm.key').ended;
  start('hub', '/usr/sbin/mosquitto');
  const monitor = start('hub', ROOST, 'monitor', '--host', '0.0.0.0', '--metrics', ...options);
  await until(
    'the monitor listens',
    () => !monitor.isAlive() || /SHA-256/.test(monitor.log()),
    120_000,
  );
  expect(monitor.log()).toContain(`https://${HOST}/`);
  const read = (name: string) => readFileSync(join(folder, 'state', name), 'utf8');
  const ca = read('monitor-tls.crt');
  const send = async (host: string, requests: readonly (readonly [string, object?])[]) => {
    const all = JSON.stringify(requests.map(([url, more]) => [url, { ca, ...more }]));
    const client = start(host, process.execPath, '--input-type=module', '-e', CLIENT, all);
    expect((await client.ended).code, client.log()).toBe(0);
    return client.output().map((line) => JSON.parse(line));
  };
  return { folder, network, monitor, start, read, send };
}

/** From the router, with every optional route enabled. */
async function allRoutes() {
  const unused = () => Promise.reject(new Error('unused'));
  const web = await startTestWeb(new FakeMonitor(), { metrics: unused, output: unused });
  await web.close();
  return [...web.routes].flatMap(([path, { methods, needs }]) =>
    methods.map((method) => ({ path, method, needs })),
  );
}

test('no route gives data to another computer without a token, or without encryption', async () => {
  const { folder, monitor, read, send } = await openSite();
  const routes = await allRoutes();
  const walk = async (scheme: string, headers = {}) => {
    const requests = routes.map(
      ({ path, method }) => [`${scheme}://${HOST}${path}`, { method, headers }] as const,
    );
    return (await send('guest', requests)).map((got, index) => ({ ...routes[index]!, ...got }));
  };

  for (const headers of [{}, { host: 'localhost', 'x-forwarded-for': '127.0.0.1' }]) {
    const answers = await walk('https', headers);
    const open = answers.filter(({ status }) => status !== 401).map(({ path }) => path);
    expect(new Set(open)).toEqual(new Set(['/healthz', '/api/session']));
    expect(answers.map(({ body }) => body).join()).not.toMatch(/orchard|Rosie|\b[rp]1\b|1883/);
  }
  for (const { path, status, location } of await walk('http'))
    expect([status, location]).toEqual([307, `https://${HOST}${path}`]);

  // Without --tokens, the monitor has created a token that only reads.
  const token = read('monitor.tokens').split(' ')[1]!;
  const headers = { authorization: `Bearer ${token}` };
  expect(statSync(join(folder, 'state/monitor.tokens')).mode & 0o777).toBe(0o600);
  for (const { status } of await walk('http', headers)) expect(status).toBe(403);
  const answers = await walk('https', headers);
  for (const { path, needs, status } of answers)
    expect(['none', 'read'].includes(needs) ? [200, 400, 503] : [403], path).toContain(status);
  expect(answers.find(({ path }) => path === '/api/live').body).toContain('Rosie');

  expect(await send('hub', [['http://127.0.0.1:8080/api/state']])).toMatchObject([{ status: 200 }]);
  expect(monitor.log()).toContain(new X509Certificate(read('monitor-tls.crt')).fingerprint256);
  expect(monitor.log()).not.toContain(token);
});

test('with --name, a request from the same computer needs a token too', async () => {
  const { send } = await openSite('--name', 'proxy.test', '--tokens', 'tokens');
  const url = 'http://127.0.0.1:8080/api/state';
  const headers = { authorization: `Bearer ${OWNER}` };
  expect(await send('hub', [[url], [url, { headers }]])).toMatchObject([
    { status: 401 },
    { status: 200 },
  ]);
});

test('a browser on another computer commands a robot, and no secret is on the wire', async () => {
  const { folder, network, start } = await openSite('--tokens', 'tokens');
  start('hub', ROOST, 'robot', 'r1');
  const link = `https://${HOST}/#token=${OWNER}`;
  await expectPrivateButton((command) => network.on('guest', command), folder, link, 'hold');
});
