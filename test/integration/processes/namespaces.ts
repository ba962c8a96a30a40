/**
 * Hosts in network namespaces, joined by a bridge in a namespace of its own, with no route out.
 *
 * The namespaces have no names. Each belongs to a process that dies with the test, so the kernel
 * removes them however the test ends.
 */

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { until } from '../../support/until.ts';
import { killAll, type RunningProcess, run } from './run.ts';

/** Names come from the test's hosts file. Any other name times out at a name server on loopback. */
const PRIVATE_RESOLVER = `
for file in hosts resolv.conf nsswitch.conf; do mount --bind "$1/$file" "/etc/$file"; done
[ ! -d /run/nscd ] || mount -t tmpfs none /run/nscd
nft 'add table inet test
  add chain inet test input { type filter hook input priority 0; }
  add rule inet test input udp dport 53 drop'`;

export class Namespaces {
  private readonly folder = mkdtempSync(join(tmpdir(), 'roost-namespaces-'));
  private readonly holders = new Map<string, RunningProcess>();

  /** Creates hosts whose `eth0` is up and has no address. Needs root. */
  static async create(
    hosts: readonly string[],
    onEnd: (dispose: () => Promise<void>) => void = onTestFinished,
  ): Promise<Namespaces> {
    const network = new Namespaces();
    onEnd(() => network.dispose());
    await Promise.all(['bridge', ...hosts].map((name) => network.hold(name)));
    network.sh('bridge', 'ip link add br0 type bridge; ip link set br0 up');
    for (const host of hosts) {
      const { pid } = network.holders.get(host)!;
      const add = `ip link add to-${host} type veth peer name eth0 netns ${pid}`;
      network.sh('bridge', `${add}; ip link set to-${host} master br0 up`);
      network.sh(host, 'ip link set lo up; ip link set eth0 up');
    }
    return network;
  }

  /** The host's network namespace, for a container to join. */
  pathOf(host: string): string {
    return `/proc/${this.holders.get(host)!.pid}/ns/net`;
  }

  /** Prefixes a command so that it runs on the host. */
  on(host: string, command: readonly string[]): string[] {
    const { pid } = this.holders.get(host)!;
    return ['nsenter', '--target', `${pid}`, '--net', '--mount', ...command];
  }

  sh(host: string, script: string): string {
    const [program, ...args] = this.on(host, ['sh', '-ec', script]);
    return execFileSync(program!, args, { encoding: 'utf8' });
  }

  setHostsFile(host: string, lines: readonly string[]): void {
    writeFileSync(join(this.folder, host, 'hosts'), `${lines.join('\n')}\n`);
  }

  /** Drops this share of the datagrams that arrive at a host. */
  lose(host: string, percent: number): void {
    const rule = `meta l4proto udp numgen random mod 100 '<' ${percent} counter drop`;
    this.sh(host, `nft add rule inet test input ${rule}`);
  }

  /** The number of datagrams that `lose` has dropped. */
  lost(host: string): number {
    return Number(/counter packets (\d+)/.exec(this.sh(host, 'nft list ruleset'))![1]);
  }

  private async hold(name: string): Promise<void> {
    const folder = join(this.folder, name);
    mkdirSync(folder);
    writeFileSync(join(folder, 'hosts'), '');
    writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.1\noptions timeout:30\n');
    writeFileSync(join(folder, 'nsswitch.conf'), 'passwd: files\ngroup: files\nhosts: files dns\n');
    const script = `${PRIVATE_RESOLVER}\necho ready; exec sleep infinity`;
    const command = ['unshare', '--net', '--mount', 'sh', '-ec', script, 'sh', folder];
    const holder = run(name, command, { keepOutput: true });
    this.holders.set(name, holder);
    await until(`the namespace ${name} exists`, () => {
      if (!holder.isAlive()) throw new Error(`cannot create a namespace: ${holder.log()}`);
      return holder.output().includes('ready');
    });
  }

  private async dispose(): Promise<void> {
    await killAll([...this.holders.values()]);
    rmSync(this.folder, { recursive: true, force: true });
  }
}
