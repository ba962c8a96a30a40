/** An emulated arm64 board with Debian's kernel, systemd and NetworkManager. */

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { killAll, type RunningProcess, run } from '../../integration/processes/run.ts';
import { until } from '../../support/until.ts';
import { must, mustBeRoot } from '../../system/machines/must.ts';

/** Only detects a hung emulator. The limits that matter are in the guest's time. */
export const HOST_TIMEOUT_MS = 1_200_000;

/** Runs each line from the host as a script, and answers with its exit code and output. */
const AGENT = `exec <>/dev/vport0p1 >&0
echo ready
while read -r line; do
  sh -ec "$(echo "$line" | base64 -d)" </dev/null >/run/agent.out 2>&1
  echo "$? $(base64 -w 0 /run/agent.out)"
  rm /run/agent.out
done
`;
const AGENT_UNIT = '[Service]\nExecStart=/bin/sh /root/agent\n';
/** These take minutes under emulation, or wait for a login. */
const MASKED = [
  'getty.target',
  'systemd-firstboot.service',
  'systemd-hwdb-update.service',
  'systemd-journal-catalog-update.service',
  'systemd-udev-trigger.service',
];

export class Vm {
  private readonly folder: string;
  private readonly system = cachedSystem();
  private qemu: RunningProcess | null = null;

  /** `files` maps paths in the guest to the files or folders of the host that are copied there. */
  constructor(folder: string, files: Readonly<Record<string, string>>) {
    this.folder = folder;
    const root = join(folder, 'root');
    const units = join(root, 'etc/systemd/system');
    must('cp', '-a', join(this.system, 'root'), root);
    for (const [path, source] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      must('cp', '-RLT', source, join(root, path));
    }
    mkdirSync(units, { recursive: true });
    for (const unit of MASKED) symlinkSync('/dev/null', join(units, unit));
    writeFileSync(join(units, 'agent.service'), AGENT_UNIT);
    writeFileSync(join(root, 'root/agent'), AGENT);
    writeFileSync(join(root, 'etc/machine-id'), `${'1'.repeat(32)}\n`);
    must('mke2fs', '-q', '-t', 'ext4', '-d', root, join(folder, 'disk'), '2G');
    rmSync(root, { recursive: true });
  }

  async boot(): Promise<void> {
    const options = [
      // Without a network card, the guest can reach no other machine.
      ['-nodefaults', '-nic', 'none', '-display', 'none', '-no-reboot'],
      ['-M', 'virt', '-cpu', 'cortex-a76', '-m', '512'],
      // The guest's clock counts instructions, so a busy host causes no timeouts in the guest.
      ['-accel', 'tcg', '-icount', 'shift=0,sleep=on'],
      ['-kernel', join(this.system, 'vmlinuz'), '-initrd', join(this.system, 'initrd')],
      ['-append', 'quiet panic=-1 cgroup_disable=memory net.ifnames=0 systemd.wants=agent.service'],
      ['-serial', `file:${join(this.folder, 'console')}`],
      ['-qmp', `unix:${join(this.folder, 'qmp')},server=on,wait=off`],
      ['-device', 'virtio-serial-pci', '-chardev', 'stdio,id=agent'],
      ['-device', 'virtserialport,chardev=agent'],
      ['-drive', `if=none,id=card,format=raw,file=${join(this.folder, 'disk')}`],
      ['-device', 'virtio-blk-pci,drive=card', '-device', 'virtio-rng-pci', '-device', 'qemu-xhci'],
    ];
    this.qemu = run('qemu', ['qemu-system-aarch64', ...options.flat()], { keepOutput: true });
    await this.line(0, 'boot');
  }

  /** Loses everything that the guest's kernel has not yet written to the disk. */
  async cutPower(): Promise<void> {
    if (this.qemu !== null) await killAll([this.qemu]);
  }

  /** Runs a shell script as root and returns its output. Rejects if any of its commands fails. */
  async run(script: string): Promise<string> {
    const index = this.qemu!.output().length;
    this.qemu!.send(Buffer.from(script).toString('base64'));
    const [code, encoded = ''] = (await this.line(index, script)).split(' ');
    const output = Buffer.from(encoded, 'base64').toString().trim();
    if (code !== '0') throw new Error(`exit code ${code}: ${script}\n${output}`);
    return output;
  }

  /** Waits until a shell condition holds. The limit is in the guest's time. */
  async waitFor(condition: string, withinS = 90): Promise<void> {
    await this.run(`end=$(($(date +%s) + ${withinS}))
      until { ${condition}; } >/dev/null 2>&1; do [ "$(date +%s)" -lt $end ]; sleep 1; done`);
  }

  /** Sends a command in the QEMU Machine Protocol. */
  async control(execute: string, args: object): Promise<void> {
    const socket = connect(join(this.folder, 'qmp'));
    try {
      await once(socket, 'connect');
      socket.write(JSON.stringify({ execute: 'qmp_capabilities' }));
      socket.write(JSON.stringify({ execute, arguments: args, id: execute }));
      for await (const line of createInterface({ input: socket })) {
        const reply = JSON.parse(line) as { id?: string; error?: { desc: string } };
        if (reply.error !== undefined) throw new Error(`${execute}: ${reply.error.desc}`);
        if (reply.id === execute) return;
      }
      throw new Error(`${execute}: QEMU exited`);
    } finally {
      socket.destroy();
    }
  }

  private async line(index: number, what: string): Promise<string> {
    const qemu = this.qemu!;
    await until(what, () => qemu.output().length > index || !qemu.isAlive(), HOST_TIMEOUT_MS);
    const line = qemu.output()[index];
    if (line !== undefined) return line;
    const log = join(this.folder, 'console');
    throw new Error(`QEMU exited: ${qemu.log()}${existsSync(log) ? readFileSync(log) : ''}`);
  }
}

/** The output of build-system, built once for each version of that script. */
function cachedSystem(): string {
  mustBeRoot();
  const script = join(import.meta.dirname, 'build-system');
  const key = createHash('sha256').update(readFileSync(script)).digest('hex').slice(0, 8);
  const cache = process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache');
  const folder = join(cache, 'roost-machines', `kernel-${key}`);
  if (!existsSync(folder)) must(script, folder);
  return folder;
}
