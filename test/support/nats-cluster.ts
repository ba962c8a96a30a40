/** Real NATS servers with MQTT: one, or a three-node cluster that is configured as in docs/reference/networks.md. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { connectAsync } from 'mqtt';
import { freePort } from './free-port.ts';
import { until } from './until.ts';

const PATH = [process.env.PATH, '/usr/sbin', '/sbin'].join(delimiter);
const READY_MS = 90_000;

type Ports = Readonly<Record<'nats' | 'mqtt' | 'route' | 'http', number>>;

export class NatsNode {
  readonly name: string;
  readonly url: string;
  private readonly ports: Ports;
  private readonly file: string;
  private child: ChildProcess | null = null;
  private log = '';

  constructor(folder: string, index: number, all: readonly Ports[]) {
    const ports = all[index]!;
    this.name = `n${index + 1}`;
    this.url = `mqtt://127.0.0.1:${ports.mqtt}`;
    this.ports = ports;
    this.file = join(folder, `${this.name}.conf`);
    const routes = all.map(({ route }) => `"nats://127.0.0.1:${route}"`);
    const lines = [
      `server_name: ${this.name}`,
      `listen: "127.0.0.1:${ports.nats}"`,
      `http: "127.0.0.1:${ports.http}"`,
      `jetstream { store_dir: "${join(folder, this.name)}" }`,
      ...(all.length > 1
        ? [`cluster { name: roost, listen: "127.0.0.1:${ports.route}", routes: [${routes}] }`]
        : []),
      `mqtt { listen: "127.0.0.1:${ports.mqtt}", stream_replicas: ${all.length} }`,
    ];
    writeFileSync(this.file, `${lines.join('\n')}\n`);
  }

  /** Resolves when the node accepts MQTT sessions, which needs a majority of the nodes. */
  async start(): Promise<void> {
    // The server dies with the test's process, however that ends.
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', 'nats-server', '-c', this.file], {
      env: { PATH },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.child = child;
    child.stderr.on('data', (chunk) => {
      this.log = `${this.log}${chunk}`.slice(-20_000);
    });
    await this.ready();
  }

  private async ready(): Promise<void> {
    const accepts = async () => {
      if (this.child?.exitCode !== null)
        throw new Error(`nats-server has exited; run scripts/provision. ${this.log}`);
      const options = { reconnectPeriod: 0, connectTimeout: 5000 };
      const client = await connectAsync(this.url, options, false).catch(() => null);
      await client?.endAsync();
      return client !== null;
    };
    await until(`${this.name} accepts MQTT sessions`, accepts, READY_MS);
  }

  async kill(): Promise<void> {
    const { child } = this;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    child.kill('SIGKILL');
    await once(child, 'exit');
  }

  /** Such as `2.9.10`. */
  async version(): Promise<string> {
    const response = await fetch(`http://127.0.0.1:${this.ports.http}/varz`);
    return ((await response.json()) as { version: string }).version;
  }

  /** The name of the JetStream leader, as this node sees it. */
  async leaderName(): Promise<string | undefined> {
    const response = await fetch(`http://127.0.0.1:${this.ports.http}/jsz`);
    const report = (await response.json()) as { meta_cluster?: { leader?: string } };
    return report.meta_cluster?.leader;
  }
}

interface NatsCluster {
  readonly nodes: readonly NatsNode[];
  dispose(): Promise<void>;
}

export async function startNatsCluster(size = 3): Promise<NatsCluster> {
  const folder = mkdtempSync(join(tmpdir(), 'roost-nats-'));
  const ports: Ports[] = [];
  while (ports.length < size) {
    const [nats, mqtt] = [await freePort(), await freePort()];
    ports.push({ nats, mqtt, route: await freePort(), http: await freePort() });
  }
  const nodes = ports.map((_, index) => new NatsNode(folder, index, ports));
  const dispose = async () => {
    await Promise.all(nodes.map((node) => node.kill()));
    rmSync(folder, { recursive: true, force: true });
  };
  try {
    await Promise.all(nodes.map((node) => node.start()));
  } catch (error) {
    await dispose();
    throw error;
  }
  return { nodes, dispose };
}
