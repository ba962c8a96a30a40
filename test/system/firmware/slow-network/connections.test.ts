/** Commands over a round trip of two seconds, to hosts with a dead address, in isolated namespaces. */

import { type ChildProcessWithoutNullStreams, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { renewCertificates } from '../../../../tools/broker/mosquitto/broker-certificates.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const ROOST = join(import.meta.dirname, '../../../../bin/roost');
const HOSTS = {
  'silent6.test': ['2001:db8::9', '192.0.2.2'],
  'rejected6.test': ['2001:db8:1::9', '192.0.2.2'],
  'silent4.test': ['2001:db8::2', '192.0.2.9'],
  'rejected4.test': ['2001:db8::2', '198.51.100.9'],
};
const TLS = 'certfile server.crt\nkeyfile server.key';
const MOSQUITTO = `user root
allow_anonymous true
log_dest none
listener 1883
listener 1884
protocol websockets
listener 8883
${TLS}
listener 8884
protocol websockets
${TLS}
`;
const folder = scratchFolder();
let site: ChildProcessWithoutNullStreams;
let swarms = 0;

beforeAll(async () => {
  const lines = Object.entries(HOSTS).flatMap(([host, ips]) => ips.map((ip) => `${ip} ${host}\n`));
  writeFileSync(join(folder, 'hosts'), lines.join(''));
  writeFileSync(join(folder, 'mosquitto.conf'), MOSQUITTO);
  renewCertificates({ swarm: 'lab', folder, hosts: Object.keys(HOSTS), nowMs: Date.now() });
  const script = ['sh', join(import.meta.dirname, 'site.sh'), process.execPath];
  site = spawn('unshare', ['--net', '--mount', '--pid', '--fork', '--kill-child', ...script], {
    cwd: folder,
  });
  site.stderr.pipe(process.stderr);
  await once(site.stdout, 'data');
  return () => void site.stdin.end();
});

/** Rejects if the command fails. */
async function roost(command: string, urls: readonly string[]): Promise<string> {
  const swarm = `lab${++swarms}`;
  const file = join(folder, `${swarm}.yaml`);
  writeFileSync(
    file,
    `swarm: ${swarm}
zone: main
key: { env: KEY }
state: ./${swarm}
radio: { mqtt: "${urls.at(-1)}" }
telemetry: { mqtt: ${JSON.stringify(urls)} }
robots: [{ id: r1, board: virtual }]
pads: [{ id: p1, board: virtual }]
`,
  );
  const env = {
    ...process.env,
    KEY: '0123456789abcdef'.repeat(4),
    NODE_EXTRA_CA_CERTS: join(folder, 'ca.crt'),
  };
  const args = [
    '--target',
    String(site.pid),
    '--net',
    '--mount',
    ROOST,
    ...command.split(' '),
    '-c',
    file,
  ];
  return (await promisify(execFile)('nsenter', args, { env })).stdout;
}

test.concurrent.each([
  ['mqtt://rejected6.test'],
  ['mqtts://silent4.test'],
  ['mqtts://rejected4.test'],
  ['ws://rejected6.test:1884'],
  ['wss://silent6.test:8884'],
  ['mqtts://192.0.2.9', 'mqtts://silent6.test'],
])('top connects with %s as the first broker', async (...urls) => {
  expect(JSON.parse(await roost('top --json', urls)).broker.up).toBe(true);
});

test.concurrent.each(Object.keys(HOSTS))('a notification reaches %s', async (host) => {
  await expect(
    roost(`monitor --notify-test --notify https://${host}/`, ['mqtts://192.0.2.9']),
  ).resolves.toBeDefined();
});

test.concurrent('doctor measures the round trip', { timeout: 240_000 }, async () => {
  expect(await roost('doctor', ['mqtts://silent6.test'])).toMatch(/round trip \d{4}\.\d ms/);
});

test.concurrent('a tool learns from the broker which members are online', async () => {
  const inSite = (...argv: string[]) =>
    promisify(execFile)('nsenter', ['--target', String(site.pid), '--net', '--mount', ...argv]);
  const file = join(folder, 'asked.yaml');
  writeFileSync(
    file,
    `{ swarm: asked, zone: main, key: { env: KEY }, radio: { mqtt: "mqtts://silent6.test" },
       telemetry: { mqtt: "mqtts://silent6.test" }, broker: { caFile: ca.crt },
       robots: [{ id: r1, board: virtual }], pads: [{ id: p1, board: virtual }] }`,
  );
  const script = join(import.meta.dirname, 'ask-swarm.ts');
  const { stdout } = await inSite(
    'env',
    `KEY=${'0123456789abcdef'.repeat(4)}`,
    process.execPath,
    script,
    file,
  );
  expect(JSON.parse(stdout).silent).toEqual(['r1']);
});

test.concurrent('an absent broker is reported by its address', async () => {
  await expect(roost('top --json', ['mqtts://192.0.2.9'])).rejects.toThrow(
    '192.0.2.9:8883 is not responding',
  );
});
