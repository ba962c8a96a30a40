/**
 * Collects the public names of a running swarm: topics, JSON fields, routes and metrics. The
 * members, the monitor and the broker run in this process, on 127.0.0.1.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findMember, loadSwarm, writeNewKey } from '../../firmware/config/index.ts';
import { type RunningMember, startMember } from '../../firmware/member/index.ts';
import { openMonitor } from '../../monitor/host/open-monitor.ts';
import { PageFiles } from '../../monitor/web/page-files.ts';
import { parseTokens } from '../../monitor/web/tokens.ts';
import { startBroker } from '../../tools/up/broker.ts';
import { fieldsOf } from './fields.ts';

const TOKEN = 'of-this-swarm-alone-0123456789';
const MEMBERS = ['p1', 'r1', 'r2'];
const TIMEOUT_MS = 60_000;
const POLL_MS = 250;

/**
 * Runs the swarm until it has shown every `expected` line and a sample of every metric, or until the
 * timeout. Lines only accumulate, so a slow machine takes longer but finds the same expected lines.
 */
export async function livePromises(expected: readonly string[]): Promise<Set<string>> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-promised-'));
  const broker = await openBroker();
  // Link metrics exist only with a second link.
  const spare = await startBroker('127.0.0.1', 0);
  const config = join(folder, 'swarm.yaml');
  writeNewKey(join(folder, 'swarm.key'));
  writeFileSync(config, swarmText(broker.url, spare.url));
  const swarm = loadSwarm(config, { set: [] });
  const log = { debug() {}, info: (text: string) => void said.push(text), warn() {}, error() {} };
  const said: string[] = [];
  const monitor = await openMonitor({
    zones: [swarm],
    host: '127.0.0.1',
    port: 0,
    names: [],
    history: ':memory:',
    log,
    keepMs: 1e9,
    maxBytes: 1e8,
    metrics: true,
    files: new PageFiles(folder),
    tokens: parseTokens(`somebody ${TOKEN}`, 'tokens'),
  });
  const traceOf = (id: string) => join(folder, `${id}.ndjson`);
  const ends: Promise<unknown>[] = [];
  const members: RunningMember[] = [];
  try {
    for (const id of MEMBERS) {
      const stopped = Promise.withResolvers<unknown>();
      ends.push(stopped.promise);
      const role = id[0] === 'p' ? 'pad' : 'robot';
      const member = await startMember({
        config: swarm,
        self: findMember(swarm, id, role),
        log,
        version: '0.0.0',
        trace: traceOf(id),
        traceFrames: false,
        onStopped: stopped.resolve,
        metrics: id === 'r1' ? { host: '127.0.0.1', port: 0 } : null,
      });
      members.push(member);
    }
    const seen = new Set<string>();
    const deadlineMs = performance.now() + TIMEOUT_MS;
    for (;;) {
      await broker.publish('roost/promised/robots/r1/cmd/hold', '{"transaction":"a"}');
      // Invalid messages give the counters of dropped messages a sample.
      await broker.publish('roost/promised/radio/main', 'invalid');
      await broker.publish('roost/promised/robots/r1/state', 'invalid');
      await sleep(POLL_MS);
      const routes = await routesOf(monitor.url, seen.size === 0);
      // The member logs the address of its metrics some time after it has started.
      const logged = said.join('\n').match(/http:\S+\/metrics/) ?? [];
      const metrics = await Promise.all([...logged, `${monitor.url}metrics`].map(metricsOf));
      const events = MEMBERS.map(traceOf).flatMap(eventsOf);
      for (const line of [...broker.promises(), ...events, ...routes, ...metrics.flat()])
        seen.add(line);
      const unsampled = unsampledMetrics(seen);
      if (unsampled.length === 0 && expected.every((line) => seen.has(line))) return seen;
      if (performance.now() < deadlineMs) continue;
      if (unsampled.length === 0) return seen;
      throw new Error(
        `the swarm in scripts/promised/live.ts must exercise ${unsampled.join(', ')}`,
      );
    }
  } finally {
    for (const member of members) member.stop('all is seen');
    await Promise.all(ends);
    await monitor.close();
    await Promise.all([broker.close(), spare.close()]);
    rmSync(folder, { recursive: true });
  }
}

const swarmText = (url: string, spareUrl: string) => `swarm: promised
zone: main
key: { file: ./swarm.key }
timing: lan
radio: [{ mqtt: "${url}" }, { mqtt: "${spareUrl}" }]
telemetry: { mqtt: "${url}", homeAssistant: true, vda5050: "3.0" }
robots:
  - { id: r1, rank: 1, board: { virtual: { speed: 6000, battery: 20 } } }
  - { id: r2, rank: 2, board: { virtual: { speed: 6000, battery: 22 } } }
pads: [{ id: p1, board: virtual }]
`;

interface Message {
  readonly topic: string;
  readonly text: string;
  readonly retained: boolean;
}

async function openBroker() {
  const { url, aedes, close } = await startBroker('127.0.0.1', 0);
  const messages: Message[] = [];
  aedes.on('publish', ({ topic, payload, retain }, client) => {
    // Frames, numbering reports and broker probes are internal.
    if (client && !/\/(radio\/|doctor\/|numbering$)/.test(topic) && payload.length > 0)
      messages.push({ topic, text: payload.toString(), retained: retain });
  });
  return {
    url,
    close,
    publish: (topic: string, text: string) =>
      new Promise<void>((resolve) => {
        const packet = { cmd: 'publish', qos: 0, dup: false, retain: false } as const;
        aedes.publish({ ...packet, topic, payload: Buffer.from(text) }, () => resolve());
      }),
    promises: () => promisesOf(messages.splice(0)),
  };
}

/** Topics with placeholders for names, and the fields of their documents. */
function promisesOf(messages: readonly Message[]): string[] {
  return messages.flatMap(({ topic, text, retained }) => {
    const name = topic.replaceAll(/(?<=[/._])[rp]\d(?=\/|$)/g, 'ID').replace('promised', 'SWARM');
    const document = text[0] === '{' ? JSON.parse(text) : {};
    const fields = fieldsOf(document).map((field) => `${name}: ${field}`);
    return [`topic ${name}${retained ? ', retained' : ''}`, ...fields];
  });
}

/** A trace has the same objects as the event topic, also those from before the link was up. */
function eventsOf(trace: string): string[] {
  const lines = readFileSync(trace, 'utf8').split('\n').slice(0, -1);
  return lines
    .map((line) => JSON.parse(line))
    .flatMap((record) => fieldsOf(record).map((field) => `event ${record.event}: ${field}`));
}

async function routesOf(url: string, isFirstPoll: boolean): Promise<string[]> {
  const now = Date.now();
  const span = `from=${now - 60_000}&to=${now}`;
  const routes = [
    'healthz',
    'api/state',
    `api/history/timeline?${span}&zone=main`,
    `api/history/around?at=${now}&window=3000&zone=main`,
    `api/history/series?${span}&name=battery&member=r1`,
    `api/history/series?${span}&name=wait`,
    `api/history/series?${span}&name=frames-per-entry`,
    `api/history/series?${span}&name=radio-share`,
    `api/history/charges?${span}&pad=p1&robot=r1`,
    `api/history/commands?${span}`,
    `api/history/battery?${span}&robot=r1`,
    `api/history/trace?${span}`,
    'metrics',
  ];
  const got = await Promise.all(
    routes.map((route) => published(`GET /${route}`, fetch(url + route))),
  );
  const command = (headers: Record<string, string>) =>
    fetch(`${url}api/command`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify({ verb: 'resume', member: 'r1', reason: null }),
    });
  const asked = [
    await published('POST /api/command', command({ authorization: `Bearer ${TOKEN}` })),
    // Repeated attempts without a token would run into the monitor's rate limit.
    isFirstPoll ? await published('POST /api/command without a token', command({})) : [],
  ];
  return [...got, ...asked].flat();
}

async function published(route: string, asked: Promise<Response>): Promise<string[]> {
  const answer = await asked;
  const name = route.replaceAll(/=\d+|(?<=zone|member)=\w+/g, '');
  const [type] = (answer.headers.get('content-type') ?? 'nothing').split(';');
  const text = await answer.text();
  const fields = type === 'application/json' ? fieldsOf(JSON.parse(text)) : [];
  return [`${name}: ${answer.status}, ${type}`, ...fields.map((field) => `${name}: ${field}`)];
}

/** The `# TYPE` lines declare every metric, also one that has no sample yet. */
async function metricsOf(url: string): Promise<string[]> {
  const text = await (await fetch(url)).text();
  const declared = [...text.matchAll(/^# TYPE (roost_\w+) (\w+)/gm)];
  const samples = [...text.matchAll(/^(roost_\w+)(?:\{(.*)\})? /gm)];
  return [
    ...declared.map(([, name, type]) => `metric ${name} is a ${type}`),
    ...samples.flatMap(([, name, labels = '']) => [
      `metric ${name}`,
      ...[...labels.matchAll(/(\w+)="/g)].map(([, label]) => `metric ${name} by ${label}`),
    ]),
  ];
}

/** Only a sample shows the labels of a metric. */
function unsampledMetrics(seen: ReadonlySet<string>): string[] {
  return [...seen]
    .flatMap((line) => /^(metric \w+) is a /.exec(line)?.[1] ?? [])
    .filter((metric) => !seen.has(metric) && !seen.has(`${metric}_count`));
}
