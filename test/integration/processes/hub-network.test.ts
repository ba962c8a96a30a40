/** A swarm with a hub, with MQTT over TLS and UDP between hosts in network namespaces. */

import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linkConnectedText } from '../../../firmware/member/member-radio.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { ROOST } from '../../bin/run-roost.ts';
import { Namespaces } from './namespaces.ts';
import { killAll, type RunningProcess, run } from './run.ts';
import { type Launch, type Swarm, withSwarm } from './swarm.ts';

const HOSTS = ['r1', 'r2', 'r3', 'p1', 'owner'];
const BROKER = 'mqtts://p1.test:8883';

class Site {
  readonly swarm: Swarm;
  readonly network: Namespaces;
  broker!: RunningProcess;

  constructor(swarm: Swarm, network: Namespaces) {
    this.swarm = swarm;
    this.network = network;
  }

  start(host: string, ...command: string[]): RunningProcess {
    const inFolder = ['env', '-C', this.swarm.folder, ...command];
    const child = run(host, this.network.on(host, inFolder), { keepOutput: true });
    this.swarm.defer(() => killAll([child]));
    return child;
  }

  /** Runs a command on the owner's computer, and returns its output. */
  async roost(...args: string[]): Promise<string> {
    const child = this.start('owner', ROOST, ...args);
    expect((await child.ended).code, child.log() + child.output()).toBe(0);
    return child.output().join('\n');
  }

  /** Starts or restarts the broker, without the accounts of `refused`. */
  async startBroker(refused: readonly string[] = []): Promise<void> {
    const { folder, members } = this.swarm;
    if (this.broker) await killAll([this.broker]);
    const users = [...members, 'monitor', 'administrator'].filter((id) => !refused.includes(id));
    const lines = users.map(
      (id) => `${id}:${this.read(`broker/passwords/${id}.password`).trim()}\n`,
    );
    writeFileSync(join(folder, 'users'), lines.join(''));
    await this.start('p1', 'mosquitto_passwd', '-U', 'users').ended;
    writeFileSync(
      join(folder, 'test.conf'),
      'user root\nlistener 8883\ncertfile broker/server.crt\nkeyfile broker/server.key\npassword_file users\nset_tcp_nodelay true\n',
    );
    this.broker = this.start('p1', '/usr/sbin/mosquitto', '-c', 'test.conf');
  }

  read(name: string): string {
    const path = join(this.swarm.folder, name);
    return existsSync(path) ? readFileSync(path, 'utf8') : '';
  }

  firewall(host: string, hook: 'input' | 'output', rule: string): void {
    const chain = `add chain inet wall ${hook} { type filter hook ${hook} priority 0; }`;
    this.network.sh(
      host,
      `nft 'add table inet wall; ${chain}; add rule inet wall ${hook} ${rule}'`,
    );
  }

  connected(): Promise<void> {
    const { swarm } = this;
    return swarm.until('all members connect to the broker', () =>
      swarm.members.every((id) => swarm.process(id).log().includes(linkConnectedText(BROKER))),
    );
  }

  /** Starts a monitor on the hub, and returns a function that reads its view. */
  async monitor(): Promise<() => Promise<SwarmView>> {
    const child = this.start('p1', ROOST, 'monitor', '--http', '8080');
    await this.swarm.until('the monitor listens', () => child.log().includes(':8080'));
    return async () => {
      const script =
        "fetch('http://127.0.0.1:8080/api/state').then((r) => r.text()).then(console.log)";
      const client = this.start('p1', process.execPath, '-e', script);
      await client.ended;
      return JSON.parse(client.output().join(''));
    };
  }
}

async function withSite(robots: number, scenario: (site: Site, swarm: Swarm) => Promise<void>) {
  const network = await Namespaces.create(HOSTS);
  for (const [index, host] of HOSTS.entries()) {
    const ipOf = (other: string, at: number) =>
      other === host ? '127.0.1.1' : `10.77.0.${at + 1}`;
    network.setHostsFile(
      host,
      HOSTS.map((other, at) => `${ipOf(other, at)} ${other}.test`),
    );
    network.sh(host, `ip address add 10.77.0.${index + 1}/24 dev eth0`);
  }
  const launch: Launch = (id, args) => {
    const health = join(args[args.indexOf('-c') + 1]!, `../${id}.health`);
    return run(id, network.on(id, ['env', `ROOST_HEALTH=${health}`, ROOST, ...args]));
  };
  const radio = `[{ mqtt: "${BROKER}" }, { udp: "%id.test:7440" }]`;
  await withSwarm({ name: 'hub', robots, radio, launch, key: './%id.key' }, async (swarm) => {
    const site = new Site(swarm, network);
    appendFileSync(swarm.file, `telemetry: { mqtt: "${BROKER}" }\n`);
    await site.roost('keygen', '--master');
    await Promise.all(swarm.members.map((id) => site.roost('join', id, '--out', `${id}.key`)));
    await site.roost('init', '-c', 'swarm.yaml', '--mosquitto', 'broker');
    appendFileSync(
      swarm.file,
      'hub: p1\nbroker: { passwordFile: ./broker/passwords/%id.password, caFile: ./broker/ca.crt }\n',
    );
    await site.startBroker();
    await scenario(site, swarm);
  });
}

test.each<[string, (site: Site) => unknown]>([
  ['stopped', (site) => killAll([site.broker])],
  ['unreachable', (site) => site.firewall('p1', 'input', 'tcp dport 8883 drop')],
  ['refusing their passwords', (site) => site.startBroker(site.swarm.members)],
])('robots take turns while the broker is %s, also after a power cut', async (_, fail) => {
  await withSite(2, async (site, swarm) => {
    swarm.startAll();
    await site.connected();
    await fail(site);
    await swarm.entries(1);
    await swarm.kill(...swarm.members);
    swarm.startAll();
    await swarm.entries(1);
    await swarm.until('r1 reports the loss', () =>
      site.read('r1.health').includes(`lostlinks=${BROKER}\n`),
    );

    await site.startBroker();
    site.network.sh('p1', "nft 'add table inet wall; delete table inet wall'");
    await site.connected();
    await swarm.until('the alarms clear', () =>
      swarm.members.every((id) => !site.read(`${id}.health`).includes('links=')),
    );
    expect(swarm.judge({ expectedAlarms: ['no-majority'] })).toEqual([]);
  });
});

test('firewalls that drop or reject UDP raise no alarm, and the monitor shows the link as down', async () => {
  await withSite(2, async (site, swarm) => {
    site.firewall('r1', 'output', 'udp dport 7440 drop');
    site.firewall('r1', 'input', 'udp dport 7440 drop');
    for (const id of ['r2', 'p1']) site.firewall(id, 'input', 'udp dport 7440 reject');
    swarm.startAll();
    const view = await site.monitor();
    const isBlocked = (id: string) => site.read(`${id}.health`).includes('blockedlinks=udp');
    await swarm.until('all members notice', () => swarm.members.every(isBlocked));
    const since = swarm.lines().at(-1)!.mono;
    await swarm.line(
      'an entry after the delay of the alarm',
      ({ event, mono }) => event === 'enter' && mono > since + 20_000,
    );
    const { alarms, robots } = await view();
    expect(Object.values(alarms)).toEqual([]);
    expect(robots.r1!.links).toMatchObject([{ up: true }, { up: false }]);
    for (const id of swarm.members) expect(site.read(`${id}.health`)).not.toContain('lostlinks');
  });
});

test("doctor and up on the owner's computer neither blame nor disturb the boards", async () => {
  await withSite(2, async (site, swarm) => {
    swarm.startAll();
    await site.connected();
    for (const as of [[], ['--as', 'r1']]) {
      const rows: Row[] = JSON.parse(await site.roost('doctor', '--json', ...as)).rows;
      expect(rows.find(({ detail }) => detail.startsWith('UDP'))).toMatchObject({ status: 'ok' });
    }
    const connections = () => site.broker.log().match(/New connection from 10\.77\.0\.5/g)!.length;
    const before = connections();
    const up = site.start('owner', 'ROOST_STATE=state', ROOST, 'up');
    await swarm.until('r1 charges in the trial', () =>
      up.output().some((line) => line.includes('r1 is cleared')),
    );
    up.signal('SIGTERM');
    expect((await up.ended).code, up.log()).toBe(0);
    expect([connections(), site.read('members.lock')]).toEqual([before, '']);
    await swarm.entries(1);
    expect(swarm.judge()).toEqual([]);
  });
});

test('a removed robot that returns with its old key gets no pad and raises no alarm', async () => {
  await withSite(3, async (site, swarm) => {
    const others = ['r1', 'r2', 'p1'];
    swarm.startAll();
    await swarm.entries(1);
    swarm.process('r3').signal('SIGTERM');
    await swarm.process('r3').ended;
    await swarm.until('another robot leads', () => others.includes(swarm.leader() ?? ''));
    await site.roost('member', 'remove', 'r3');
    await site.roost('rotate', '--without', 'r3');
    await swarm.kill(...others);
    await site.startBroker(['r3']);
    const removed = swarm.mark();
    swarm.start('r3');
    await swarm.line(
      'r3 starts with the old file',
      ({ from, event }) => from === 'r3' && event === 'boot',
    );
    writeFileSync(swarm.file, site.read('swarm.yaml').replace(/.*id: r3.*\n/, ''));
    swarm.startAll(others);
    const view = await site.monitor();
    await swarm.entries(3, ['r1', 'r2']);
    const { alarms, robots } = await view();
    expect(Object.values(alarms)).toEqual([]);
    // In an idle swarm, frames that count as `unknown-key` would raise key-mismatch.
    expect(robots.r2!.health.dropped).toHaveProperty('revoked');
    expect(robots.r2!.health.dropped).not.toHaveProperty('unknown-key');
    const own = swarm
      .lines()
      .slice(removed)
      .filter(({ from }) => from === 'r3');
    expect(own.map(({ phase }) => phase)).toContain('requesting');
    expect(own.map(({ event }) => event)).not.toContain('enter');
  });
});
