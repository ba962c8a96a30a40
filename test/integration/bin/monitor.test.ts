/** `roost monitor` as a process with a real broker. */

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { connectAsync, type MqttClient } from 'mqtt';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { writeNewKey } from '../../../firmware/settings/key.ts';
import { History } from '../../../monitor/history/history.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { ROOST } from '../../bin/run-roost.ts';

import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const TOKEN = 'a-token-of-alice-alone';
const BUSY_MS = 60_000;

let broker: Mosquitto;
let members: MqttClient;

function swarmIn(name: string, url: string): string {
  const path = join(folder, name);
  mkdirSync(path);
  writeNewKey(join(path, 'swarm.key'));
  writeFileSync(join(path, 'tokens'), `alice ${TOKEN}\n`, { mode: 0o600 });
  const lines = [
    ...['swarm: orchard', 'zone: east', 'key: { file: ./swarm.key }', `radio: { mqtt: "${url}" }`],
    ...[`telemetry: { mqtt: "${url}" }`, 'timing: lan'],
    'robots: [{ id: r1, rank: 1, board: virtual }]',
    'pads: [{ id: p1, board: virtual, guard: controller }]',
  ];
  writeFileSync(join(path, 'swarm.yaml'), `${lines.join('\n')}\n`);
  return path;
}

class Monitor {
  readonly child: ChildProcess;
  readonly ended: Promise<number | null>;
  stderr = '';

  constructor(path: string, ...args: string[]) {
    const words = ['monitor', '-c', join(path, 'swarm.yaml'), '--http', '0', ...args];
    this.child = spawn(ROOST, words, { stdio: ['ignore', 'ignore', 'pipe'] });
    this.child.stderr?.setEncoding('utf8').on('data', (text) => {
      this.stderr += text;
    });
    this.ended = new Promise((resolve) => this.child.once('close', resolve));
    onTestFinished(() => void this.child.kill('SIGKILL'));
  }

  /** With the slash at the end. */
  get url(): string {
    return / (http:\S+) /.exec(this.stderr)?.[1] ?? '';
  }

  async ready(): Promise<this> {
    await until('the page is served', () => this.url !== '', 60_000);
    return this;
  }

  async view(): Promise<SwarmView> {
    return (await (await fetch(`${this.url}api/state`)).json()) as SwarmView;
  }

  async shows(what: string, matches: (view: SwarmView) => boolean): Promise<SwarmView> {
    let view: SwarmView | null = null;
    await until(
      what,
      async () => {
        view = await this.view();
        return matches(view);
      },
      BUSY_MS,
    );
    return view!;
  }

  async end(): Promise<number | null> {
    this.child.kill('SIGTERM');
    return this.ended;
  }
}

function say(path: string, payload: string | Buffer, retain = false): Promise<unknown> {
  return members.publishAsync(`roost/orchard/${path}`, payload, { retain, qos: 1 });
}

const state = (battery: number) =>
  JSON.stringify({
    ...{ v: 1, id: 'r1', zone: 'east', t: Date.now(), mono: performance.now(), phase: 'working' },
    ...{ battery, place: 'away', fault: null, alarm: null, held: false, boot: 1 },
  });

beforeAll(async () => {
  broker = await startMosquitto();
  members = await connectAsync(broker.url);
}, 60_000);
afterAll(async () => {
  await members.endAsync(true);
  await broker.dispose();
});

describe('the monitor', () => {
  it('serves the state, sends commands, keeps its history, and stops gracefully', async () => {
    const path = swarmIn('whole', broker.url);
    const monitor = await new Monitor(
      path,
      ...['--tokens', join(path, 'tokens'), '--metrics'],
    ).ready();
    try {
      await monitor.shows('the broker', (view) => view.broker.up);
      await say('robots/r1/availability', 'online', true);
      await say('robots/r1/state', state(64), true);
      await monitor.shows('the robot', (view) => view.robots.r1?.battery === 64);
      expect(await (await fetch(`${monitor.url}healthz`)).text()).toBe('ok\n');
      const metrics = await (await fetch(`${monitor.url}metrics`)).text();
      expect(metrics).toMatch(/roost_robot_battery_ratio\{robot="r1".*\} 0\.64/);
      const page = await fetch(monitor.url);
      expect([page.status, page.headers.get('content-type')]).toEqual([
        200,
        'text/html; charset=utf-8',
      ]);

      // The robot answers.
      await members.subscribeAsync('roost/orchard/robots/r1/cmd/charge');
      onTestFinished(() => void members.removeAllListeners('message'));
      members.on('message', (topic, payload) => {
        const { transaction, by } = JSON.parse(payload.toString());
        const reply = { status: by === 'alice' ? 'ok' : 'error', transaction };
        void members.publishAsync(`${topic}/reply`, JSON.stringify(reply));
      });
      const answer = await fetch(`${monitor.url}api/command`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${TOKEN}` },
        body: JSON.stringify({ verb: 'charge', member: 'r1', reason: null }),
      });
      expect(await answer.json()).toEqual({
        schemaVersion: 1,
        ok: true,
        error: null,
        transaction: expect.any(String),
      });
      await until(
        'it stands in the history',
        async () => {
          const output = await (await fetch(`${monitor.url}api/history/commands`)).json();
          const [first] = (output as { commands: { by: string; outcome: string }[] }).commands;
          return first?.by === 'alice' && first.outcome === 'ok';
        },
        BUSY_MS,
      );
      // It says who was where and when.
      const modes = ['state', 'state/monitor-history.sqlite'].map(
        (name) => statSync(join(path, name)).mode & 0o777,
      );
      expect(modes).toEqual([0o700, 0o600]);

      // One file, one monitor.
      const second = new Monitor(path);
      expect(await second.ended).toBe(3);
      expect(second.stderr).toContain('monitor-history.sqlite');
    } finally {
      expect(await monitor.end()).toBe(0);
    }
    const again = await new Monitor(path).ready();
    const output = await (await fetch(`${again.url}api/history/commands`)).json();
    expect((output as { commands: unknown[] }).commands).toHaveLength(1);
    await again.end();
  });

  it('drops and counts malformed messages, and raises an alarm', async () => {
    const monitor = await new Monitor(swarmIn('hostile', broker.url), '--history', 'none').ready();
    const deep = `${'{"a":'.repeat(50_000)}1${'}'.repeat(50_000)}`;
    const huge = Buffer.alloc(10 * 1024 * 1024, '[');
    const html = '<img src=x onerror=alert(1)>';
    try {
      await monitor.shows('the broker', (view) => view.broker.up);
      for (const leaf of ['availability', 'state', 'event']) {
        for (const kind of ['robots', 'pads']) {
          await say(`${kind}/r1/${leaf}`, huge);
          await say(`${kind}/r1/${leaf}`, deep);
          await say(`${kind}/r1/${leaf}`, Buffer.from([0xff, 0xfe, 0x00]));
          await say(`${kind}/${html}/${leaf}`, 'online');
          await say(`${kind}/__proto__/${leaf}`, 'online');
          await say(
            `${kind}/r1/${leaf}`,
            `{"v":1,"id":"${html}","from":"${html}","event":"${html}"}`,
          );
        }
      }
      await say('robots/r1/cmd/charge/reply', huge);
      await say('robots/r1/cmd/charge/reply', deep);
      await say('radio/east', huge);
      await say('radio/east', 'no frame');
      await say('robots/r1/state', state(33));
      const view = await monitor.shows(
        'the robot after all',
        (now) => now.robots.r1?.battery === 33,
      );
      // Alarms are looked at a little after what they are about.
      const { hub } = await monitor.shows(
        'what was dropped, and an alarm',
        ({ alarms, hub: { dropped } }) =>
          dropped['strange-frame'] === 2 && alarms.some(({ kind }) => kind === 'hostile-input'),
      );
      const dropped = Object.values(hub.dropped).reduce((sum, count) => sum + count, 0);
      // Only `online` for a name that is none could be taken for something, and is not.
      expect(dropped).toBe(6 * 6 + 2 + 2);
      expect(hub.dropped).toMatchObject({ 'bad-id': 12, 'strange-frame': 2, 'strange-reply': 2 });
      expect(JSON.stringify(view)).not.toContain('<img');
      expect(Object.keys(view.robots)).toEqual(['r1']);
    } finally {
      expect(await monitor.end()).toBe(0);
    }
  });

  it('reports a lost broker, and reconnects when it restarts', async () => {
    const own = await startMosquitto();
    onTestFinished(() => own.dispose());
    const monitor = await new Monitor(swarmIn('broker', own.url), '--history', 'none').ready();
    try {
      await monitor.shows('the broker', (view) => view.broker.up);
      await own.kill();
      const down = await monitor.shows('that it is gone', (view) => !view.broker.up);
      expect(down.broker.reason).toContain(own.url);
      expect((await fetch(`${monitor.url}healthz`)).status).toBe(503);
      await own.restart();
      await monitor.shows('the broker again', (view) => view.broker.up);
    } finally {
      await monitor.end();
    }
  });
});

it('exits with 4 if its port is in use', async () => {
  const monitor = new Monitor(swarmIn('port', broker.url), '--http', `${broker.port}`);
  expect(await monitor.ended).toBe(4);
  expect(monitor.stderr).toContain(`127.0.0.1:${broker.port}`);
});

it.each(['max_packet_size 1000', 'message_size_limit 1000'])(
  'roost logs prints a long logbook through a broker with %s',
  async (limit) => {
    const own = await startMosquitto({ lines: [limit] });
    onTestFinished(() => own.dispose());
    const path = swarmIn(limit, own.url);
    const file = join(path, 'history.sqlite');
    const history = new History({
      path: file,
      keepMs: null,
      maxBytes: 64e6,
      wallMs: Date.now,
      onWarning() {},
    });
    const reasons = Array.from({ length: 2000 }, (_, count) => hash('sha1', `${count}`));
    const atMs = Date.now();
    for (const reason of reasons)
      history.command({
        atMs,
        by: '',
        verb: 'hold',
        member: 'r1',
        reason,
        outcome: 'ok',
        error: null,
      });
    history.close();
    await new Monitor(path, '--history', file).ready();
    const words = ['logs', 'r1', '--since', 'yesterday', '--patience', '1min'];
    const { stdout } = await promisify(execFile)(ROOST, words, { cwd: path });
    expect(stdout.match(/(?<=put on hold: ).*/g)).toEqual(reasons);
  },
);

it('roost logs needs a monitor, and then prints and follows the commands of any client', async () => {
  const path = swarmIn('logs', broker.url);
  const logs = (...options: string[]) => {
    const child = spawn(ROOST, ['logs', 'r1', ...options], { cwd: path });
    onTestFinished(() => void child.kill('SIGKILL'));
    const run = { text: '', ended: new Promise((resolve) => child.once('close', resolve)) };
    child.stdout.on('data', (chunk) => {
      run.text += chunk;
    });
    return run;
  };
  const hold = async (reason: string) => {
    const topic = 'roost/orchard/robots/r1/cmd/hold';
    await members.publishAsync(topic, JSON.stringify({ by: 'bob', reason }));
    await members.publishAsync(`${topic}/reply`, '{"status":"ok"}', { qos: 1 });
  };
  expect(await logs('--patience', '200ms').ended).toBe(4);
  const monitor = await new Monitor(path).ready();
  await monitor.shows('the broker', (view) => view.broker.up);
  await hold('painting');
  const follower = logs('--follow', '--patience', '1min');
  await until('the past command', () => follower.text.includes('painting'), BUSY_MS);
  await hold('drying');
  await until('the new command', () => follower.text.includes('bob: drying'), BUSY_MS);
  expect(follower.text.match(/painting/g)).toHaveLength(1);
  const once = logs('--json', '--patience', '1min');
  expect(await once.ended).toBe(0);
  const overHttp = await (await fetch(`${monitor.url}api/history/logbook?member=r1`)).text();
  for (const text of [once.text, overHttp])
    expect(
      JSON.parse(text).entries.filter(({ code }: { code: string }) => code === 'hold'),
    ).toHaveLength(2);
  const manual = await fetch(`${monitor.url}manual`);
  expect([manual.status, manual.url]).toEqual([200, `${monitor.url}manual/`]);
});
