/**
 * A real RabbitMQ with its MQTT plugin, entirely on loopback. It is Debian's package, or the
 * installation whose prefix is in the variable RABBITMQ.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { connectAsync } from 'mqtt';
import { freePort } from './free-port.ts';
import { accepts } from './mosquitto.ts';
import { until } from './until.ts';

export interface RabbitMq {
  /** mqtt://127.0.0.1:<port> */
  readonly url: string;
  /** As the server reports it, such as `4.2.5`. */
  readonly version: string;
  dispose(): Promise<void>;
}

const READY_MS = 180_000;

export async function startRabbitMq(): Promise<RabbitMq> {
  const { server, bin } = findInstallation();
  const folder = mkdtempSync(join(tmpdir(), 'roost-rabbitmq-'));
  const ports = { mqtt: await freePort(), epmd: await freePort(), node: await freePort() };
  const env = { PATH: [bin, process.env.PATH].join(delimiter), ...configure(folder, ports) };
  const url = `mqtt://127.0.0.1:${ports.mqtt}`;
  const children: ChildProcess[] = [];
  let log = '';

  const start = async (program: string, isReady: () => Promise<boolean>) => {
    // The program dies with the test's process, however that ends.
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', program], {
      env,
      cwd: folder,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    children.unshift(child);
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        log += chunk;
      });
    const check = () => {
      if (!isRunning(child)) throw new Error(`${program} has exited: ${log.slice(-4000)}`);
      return isReady();
    };
    await until(`${program} is ready`, check, READY_MS);
  };
  const dispose = async () => {
    for (const child of children.filter(isRunning)) {
      const exited = once(child, 'exit');
      child.kill('SIGKILL');
      await exited;
    }
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };

  try {
    // Erlang would otherwise start a port mapper that stays behind as a daemon.
    await start(join(bin, 'epmd'), () => accepts(ports.epmd));
    await start(server, async () => log.includes('startup complete') && (await acceptsMqtt(url)));
  } catch (error) {
    await dispose();
    throw error;
  }
  return { url, version: /Starting RabbitMQ (\S+)/.exec(log)?.[1] ?? 'unknown', dispose };
}

/** Debian's /usr/sbin/rabbitmq-server changes the user and the folders, so this skips it. */
function findInstallation(): { server: string; bin: string } {
  const prefix = process.env.RABBITMQ || '/usr';
  const candidates = ['sbin', 'bin'].map((dir) =>
    join(prefix, 'lib/rabbitmq', dir, 'rabbitmq-server'),
  );
  const server = candidates.find((file) => existsSync(file));
  if (server === undefined)
    throw new Error(
      `RabbitMQ is not installed in ${prefix}; run scripts/provision nightly, or set RABBITMQ to the prefix of an installation`,
    );
  return { server, bin: join(prefix, 'bin') };
}

/** Writes the configuration files, and returns the environment that selects them. */
function configure(folder: string, ports: Record<'mqtt' | 'epmd' | 'node', number>) {
  const write = (name: string, ...lines: string[]) => {
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
    return join(folder, name);
  };
  return {
    HOME: folder,
    LANG: 'C.UTF-8',
    ERL_EPMD_ADDRESS: '127.0.0.1',
    ERL_EPMD_PORT: String(ports.epmd),
    // RabbitMQ opens a temporary Erlang node before it reads its configuration.
    ERL_FLAGS: '-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}',
    // With input enabled, the start script replaces itself with the server instead of forking it.
    RABBITMQ_ALLOW_INPUT: '1',
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '-noinput +S 1 +sbwt none +sbwtdcpu none +sbwtdio none',
    RABBITMQ_NODENAME: 'roost@localhost',
    RABBITMQ_DIST_PORT: String(ports.node),
    RABBITMQ_MNESIA_BASE: join(folder, 'data'),
    RABBITMQ_LOG_BASE: folder,
    RABBITMQ_LOGS: '-',
    RABBITMQ_CONF_ENV_FILE: write('rabbitmq-env.conf'),
    RABBITMQ_ADVANCED_CONFIG_FILE: write('advanced.config', '[].'),
    RABBITMQ_ENABLED_PLUGINS_FILE: write('enabled_plugins', '[rabbitmq_mqtt].'),
    RABBITMQ_CONFIG_FILE: write(
      'rabbitmq.conf',
      'listeners.tcp = none',
      `mqtt.listeners.tcp.1 = 127.0.0.1:${ports.mqtt}`,
      'distribution.listener.interface = 127.0.0.1',
    ),
  };
}

function isRunning(child: ChildProcess): boolean {
  return child.exitCode === null && child.signalCode === null;
}

async function acceptsMqtt(url: string): Promise<boolean> {
  const options = { reconnectPeriod: 0, connectTimeout: 5000 };
  const client = await connectAsync(url, options, false).catch(() => null);
  await client?.endAsync();
  return client !== null;
}
