/** The doctor's rows for lists of links, UDP and clusters, with real sockets on loopback. */

import { describe, expect, onTestFinished, test } from 'vitest';
import { heartbeatOf } from '../../../firmware/radio/udp/heartbeat.ts';
import type { LookUpHosts } from '../../../firmware/radio/udp/lookup.ts';
import { acquireIdentity } from '../../../firmware/store/index.ts';
import { linkRows } from '../../../tools/doctor/links.ts';
import { codecOf } from '../../../tools/doctor/radio-echo.ts';
import type { Row } from '../../../tools/doctor/row.ts';
import { udpRow } from '../../../tools/doctor/udp.ts';
import { startBroker } from '../../../tools/up/broker.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker, holdUdpPort, linkSwarm, loopbackUdp } from '../link-swarm.ts';

const scratch = scratchFolder();
const SERIAL = { serial: { driver: 'transparent', path: './absent/%id' } };

async function broker() {
  const own = await startBroker('127.0.0.1', await freePort());
  onTestFinished(() => own.close());
  return own;
}

/** The rows after `state`, and their checks, marked if they fail. */
async function doctor(radio: unknown, more: object = {}, ...args: string[]) {
  const outcome = await linkSwarm(scratch, radio, more).roost('doctor', '--json', ...args);
  const all: Row[] = JSON.parse(outcome.stdout).rows;
  const rows = all.slice(all.findIndex(({ check }) => check === 'state') + 1);
  // A slow broker is a warning, which a busy machine may cause.
  const checks = rows.map(({ check, status }) => (status === 'fail' ? `${check} fails` : check));
  return { ...outcome, rows, checks, verdict: rows.at(-1)!.detail };
}

describe('a list of links', () => {
  test('has a row for each link, and is intact', async () => {
    const [first, second, { link }] = [await broker(), await broker(), await loopbackUdp()];
    const radio = [{ mqtt: first.url }, link, { mqtt: second.url }];
    const { code, checks, verdict } = await doctor(radio, {
      telemetry: { mqtt: second.url },
    });
    expect([code, checks]).toEqual([0, ['radio', 'radio', 'radio, telemetry', 'redundancy']]);
    expect(verdict).toMatch(/^intact/);
  });

  test('with a dead broker has lost its redundancy, and shows no password', async () => {
    const dead = (await absentBroker()).replace('//', '//me:secret@');
    const { code, checks, verdict, stdout, stderr } = await doctor([
      (await loopbackUdp()).link,
      { mqtt: dead },
    ]);
    expect([code, checks]).toEqual([4, ['radio', 'radio fails', 'redundancy']]);
    expect(verdict).toMatch(/^lost: 1 link of 2/);
    expect(stderr).toContain('a member can run on this machine');
    expect(stdout + stderr).not.toContain('secret');
  });

  test('without any working link would not run', async () => {
    const radio = [{ mqtt: await absentBroker() }, SERIAL];
    const { code, checks, stderr } = await doctor(radio, {}, '--as', 'r1');
    expect([code, checks]).toEqual([4, ['radio fails', 'radio fails', 'redundancy']]);
    expect(stderr).toContain('a member cannot run on this machine');
  });

  test('a working broker does not hide a missing module, nor confirm an untested one', async () => {
    const radio = [{ mqtt: (await broker()).url }, SERIAL];
    const tested = await doctor(radio, {}, '--as', 'r1');
    expect(tested.checks).toEqual(['radio', 'radio fails', 'redundancy']);
    expect((await doctor(radio)).verdict).toMatch(/^not confirmed/);
  });

  test('does not confirm a UDP link whose port a running member has', async () => {
    const { link, ports } = await loopbackUdp();
    const config = linkSwarm(scratch, [{ mqtt: (await broker()).url }, link]).config();
    const identity = await acquireIdentity(config.state, 'r1');
    onTestFinished(() => identity.release());
    await holdUdpPort(ports.r1);
    const { rows } = await linkRows(config, { as: 'r1', service: null });
    expect(rows.at(-2)!.mend).toContain('stop r1 and repeat this command with --as r1');
    expect(rows.at(-1)!.detail).toMatch(/^not confirmed/);
  });

  test('warns if the running member reports UDP as blocked', async () => {
    const config = linkSwarm(scratch, [(await loopbackUdp()).link, SERIAL], { hub: 'p1' }).config();
    const health = { pid: String(process.pid), blockedlinks: 'udp' };
    const { rows } = await linkRows(config, {
      as: 'r1',
      service: { id: 'r1', lostLinks: [], health },
    });
    expect(rows.map(({ status }) => status)).toEqual(['warn', 'ok', 'warn']);
  });

  test.each(['udp', 'serial'])('fails %s if the running member has lost it', async (name) => {
    const config = linkSwarm(scratch, [(await loopbackUdp()).link, SERIAL]).config();
    const service = { id: 'r1', lostLinks: [name], health: { pid: String(process.pid) } };
    const { rows } = await linkRows(config, { as: 'r1', service });
    const statuses = name === 'udp' ? ['fail', 'ok'] : ['ok', 'fail'];
    expect(rows.map(({ status }) => status)).toEqual([...statuses, 'warn']);
  });
});

describe('several telemetry URLs', () => {
  const withNodes = async (mqtt: string[]) =>
    doctor((await loopbackUdp()).link, { telemetry: { mqtt } });

  test('are intact if they share messages, and not if a node is down', async () => {
    const first = await broker();
    const second = await first.listen('127.0.0.1', await freePort());
    const whole = await withNodes([first.url, second]);
    expect([whole.code, whole.checks]).toEqual([0, ['radio', 'telemetry', 'telemetry', 'cluster']]);
    expect(whole.verdict).toMatch(/^intact/);
    const partial = await withNodes([await absentBroker(), first.url, second]);
    expect([partial.code, partial.verdict]).toEqual([4, '1 of 3 telemetry nodes failed']);
  });

  test('of independent brokers are no cluster', async () => {
    const [first, second] = [await broker(), await broker()];
    const { rows, verdict } = await withNodes([first.url, second.url]);
    expect([rows.at(-1)!.status, verdict]).toEqual([
      'warn',
      expect.stringContaining(`did not reach ${second.url}`),
    ]);
  });
});

describe('UDP', () => {
  const nobody = async () => null;

  /** Names that only the injected resolver knows. */
  async function namedSwarm(known: Record<string, string>) {
    const port = await freePort();
    const config = linkSwarm(scratch, { udp: `%id.test:${port}` }).config();
    const lookUp: LookUpHosts = (names, onResult) => {
      for (const name of names) setImmediate(onResult, name, known[name] ? [known[name]] : []);
      return () => {};
    };
    return {
      port,
      config,
      row: (id: string | null) => udpRow(config, { id, processOf: nobody, lookUp }),
    };
  }
  const HOSTS = { 'r1.test': '127.0.0.11', 'r2.test': '127.0.0.12', 'p1.test': '127.0.0.13' };

  test('a port must be free, or belong to the running member', async () => {
    const { link, ports } = await loopbackUdp();
    const config = linkSwarm(scratch, link).config();
    await holdUdpPort(ports.r2);
    const withProcess = (pid: number | null) =>
      udpRow(config, { id: null, processOf: async () => (pid === null ? null : { pid }) });
    const taken = { status: 'fail', detail: expect.stringContaining(`${ports.r2} is in use`) };
    expect(await withProcess(null)).toMatchObject(taken);
    expect(await withProcess(process.ppid)).toMatchObject(taken);
    expect(await withProcess(process.pid)).toMatchObject({
      status: 'ok',
      detail: expect.stringMatching(/listening: r2; incoming traffic was not tested/),
    });
  });

  test('names unknown hosts and closed ports', async () => {
    const { row } = await namedSwarm({ ...HOSTS, 'p1.test': '' });
    const { status, detail } = await row('r1');
    expect(status).toBe('warn');
    expect(detail).toMatchInlineSnapshot(
      `"UDP: the port is free for r1; cannot resolve p1.test; the host is up, but the port is closed for r2; incoming traffic was not tested, because no other member is running"`,
    );
  });

  test('without a member says what it has not tested, and sends only empty datagrams', async () => {
    const { row, port } = await namedSwarm(HOSTS);
    const sizes: number[] = [];
    for (const host of Object.values(HOSTS))
      (await holdUdpPort(port, host)).on('message', ({ length }) => sizes.push(length));
    const { status, detail } = await row(null);
    expect([status, sizes]).toEqual(['warn', [0, 0, 0]]);
    expect(detail).toMatchInlineSnapshot(
      `"UDP: address resolved and probe not rejected for r1, r2, p1; the local port and incoming traffic were not tested"`,
    );
  });

  test.each([
    ['this key', 'ok', 'received a frame from r2'],
    ['another key', 'warn', "none with this swarm's key"],
  ])('listens for a peer with %s', async (key, status, text) => {
    const { row, port, config } = await namedSwarm(HOSTS);
    const peer = await holdUdpPort(port, HOSTS['r2.test']);
    await holdUdpPort(port, HOSTS['p1.test']);
    const theirs = key === 'this key' ? config : (await namedSwarm(HOSTS)).config;
    const frame = codecOf(theirs, 'r2').seal(
      { source: 1, boot: 1, sequence: 1 },
      heartbeatOf(undefined),
    )!;
    const timer = setInterval(() => peer.send(frame, port, HOSTS['r1.test']), 50);
    const result = await row('r1').finally(() => clearInterval(timer));
    expect(result).toMatchObject({ status, detail: expect.stringContaining(text) });
  });
});
