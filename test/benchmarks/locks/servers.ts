/**
 * Starts the compared servers on free local ports, each with a temporary folder. They use their
 * default settings unless a comment says otherwise.
 */

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { run } from '../../integration/processes/run.ts';
import { Swarm } from '../../integration/processes/swarm.ts';
import { freePort } from '../../support/free-port.ts';
import { accepts, startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { udpRadioOf } from '../contenders.ts';

export interface Servers {
  /** What a client has to know to find them. */
  readonly address: string;
  /** All that is said for the sake of locks goes to or comes from one of these. */
  readonly ports: readonly number[];
  dispose(): Promise<void>;
}

/** A JVM needs seconds on a busy machine. */
const START_WITHIN_MS = 30_000;
const HOST = '127.0.0.1';
const MAIN = join(import.meta.dirname, '../../../bin/main.ts');

/**
 * A broker and the pad's controller, with the swarm file of `roost init`, which sends frames and
 * telemetry over MQTT. The controller first imports the modules in `imports`.
 */
export async function startRoost(robots: number, ...imports: string[]): Promise<Servers> {
  const broker = await startMosquitto();
  const folder = mkdtempSync(join(tmpdir(), 'roost-locks-'));
  const file = join(folder, 'site/swarm.yaml');
  execFileSync(process.execPath, [MAIN, 'init', dirname(file), '--robots', `${robots}`], {
    stdio: 'ignore',
  });
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('mqtt://localhost:1883', broker.url));
  const flags = imports.map((path) => `--import=${path}`);
  const pad = run('p1', [process.execPath, ...flags, MAIN, 'pad', 'p1', '-c', file, '--log=warn']);
  const dispose = async () => {
    pad.signal('SIGKILL');
    await Promise.all([pad.ended, broker.dispose()]);
    rmSync(folder, { recursive: true, force: true });
  };
  return { address: file, ports: [broker.port], dispose };
}

/** The controller of one pad, without a broker and without telemetry. */
export async function startRoostOverUdp(robots: number): Promise<Servers> {
  const swarm = new Swarm(
    { name: 'locks', speed: 6000, robots, radio: await udpRadioOf(robots) },
    null,
  );
  swarm.start('p1');
  return { address: swarm.file, ports: [], dispose: () => swarm.dispose() };
}

/** Masters that know nothing of each other, as Redlock wants them. */
export async function startRedis(masters: number): Promise<Servers> {
  const [ports = []] = await freePorts(1, masters);
  return start('redis', ports, (folder) => ({
    address: ports.map((port) => `redis://${HOST}:${port}`).join(),
    commands: ports.map((port) => [
      ...['redis-server', '--bind', HOST, '--port', `${port}`],
      ...['--dir', folder, '--dbfilename', `${port}.rdb`],
    ]),
  }));
}

/** One server, or a cluster. */
export async function startEtcd(members: number): Promise<Servers> {
  const [ports = [], peers = []] = await freePorts(2, members);
  const url = (port: number) => `http://${HOST}:${port}`;
  const cluster = peers.map((peer) => `m${peer}=${url(peer)}`).join();
  return start('etcd', [...ports, ...peers], (folder) => ({
    address: `ipv4:${ports.map((port) => `${HOST}:${port}`).join()}`,
    commands: ports.map((port, at) => {
      const peer = peers[at]!;
      return [
        ...['etcd', '--name', `m${peer}`, '--data-dir', join(folder, `${port}`)],
        ...['--listen-client-urls', url(port), '--advertise-client-urls', url(port)],
        ...['--listen-peer-urls', url(peer), '--initial-advertise-peer-urls', url(peer)],
        ...['--initial-cluster', cluster, '--log-level', 'error'],
      ];
    }),
  }));
}

/** One server, or an ensemble. */
export async function startZookeeper(members: number): Promise<Servers> {
  const [ports = [], peers = [], elections = []] = await freePorts(3, members);
  const ensemble = ports.map((_, at) => `server.${at + 1}=${HOST}:${peers[at]}:${elections[at]}`);
  return start(
    'zookeeper',
    ports,
    (folder) => ({
      address: ports.map((port) => `${HOST}:${port}`).join(),
      commands: ports.map((port, at) => {
        const data = join(folder, `${port}`);
        mkdirSync(data);
        writeFileSync(join(data, 'myid'), `${at + 1}`);
        const lines = [
          `dataDir=${data}`,
          `clientPort=${port}`,
          `clientPortAddress=${HOST}`,
          'admin.enableServer=false',
          // A session ends at a tick, and lasts two ticks at least: short ones, so that it ends after 2 s.
          'tickTime=500',
          ...(members > 1 ? ['initLimit=20', 'syncLimit=10', ...ensemble] : []),
        ];
        writeFileSync(`${data}.cfg`, `${lines.join('\n')}\n`);
        const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
        return ['java', '-cp', '/usr/share/java/zookeeper.jar', main, `${data}.cfg`];
      }),
    }),
    [...peers, ...elections],
  );
}

interface Plan {
  readonly address: string;
  /** One for each process. */
  readonly commands: readonly (readonly string[])[];
}

/** Resolves when somebody listens on each of these ports. */
async function start(
  name: string,
  ports: readonly number[],
  plan: (folder: string) => Plan,
  /** Others of which not every one is listened on. */
  further: readonly number[] = [],
): Promise<Servers> {
  const folder = mkdtempSync(join(tmpdir(), `roost-${name}-`));
  const { address, commands } = plan(folder);
  const children = commands.map((command) => run(name, command));
  const dispose = async () => {
    // In order: a Redis that saves has a child, which would go on writing.
    for (const child of children) child.signal('SIGTERM');
    await Promise.all(children.map((child) => child.ended));
    rmSync(folder, { recursive: true, force: true });
  };
  const listens = (port: number) => () => {
    const dead = children.find((child) => !child.isAlive());
    if (dead) throw new Error(`${name} exited: ${dead.log()}`);
    return accepts(port);
  };
  try {
    for (const port of ports)
      await until(`${name} is listening on port ${port}`, listens(port), START_WITHIN_MS);
  } catch (error) {
    await dispose();
    throw error;
  }
  return { address, ports: [...ports, ...further], dispose };
}

/** Groups of so many, all different: each port is free only until it is taken. */
async function freePorts(groups: number, each: number): Promise<number[][]> {
  const ports = new Set<number>();
  while (ports.size < groups * each) ports.add(await freePort());
  return Array.from({ length: groups }, (_, at) => [...ports].slice(at * each, (at + 1) * each));
}
