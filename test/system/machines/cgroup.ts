/**
 * Gives each machine its own control group. With `--keep-unit`, systemd-nspawn puts a container in
 * `payload` below the caller's group. Machines would share that, and a machine that stops a service
 * would kill the service of the same name on every other machine.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';

/** This process's group in each hierarchy in which systemd tracks services. */
function ownGroups(): string[] {
  const memberships = readFileSync('/proc/self/cgroup', 'utf8');
  const hierarchies = [
    { mount: '/sys/fs/cgroup', entry: /^0::(.*)$/m },
    { mount: '/sys/fs/cgroup/unified', entry: /^0::(.*)$/m },
    { mount: '/sys/fs/cgroup/systemd', entry: /^\d+:name=systemd:(.*)$/m },
  ];
  return hierarchies
    .map(({ mount, entry }) => join(mount, entry.exec(memberships)?.[1] ?? ''))
    .filter((group) => existsSync(join(group, 'cgroup.procs')));
}

/** Creates the group `name`, and returns a command line that runs `command` in it. */
export function inGroup(name: string, command: readonly string[]): [string, string[]] {
  const groups = ownGroups().map((parent) => join(parent, name));
  for (const group of groups) mkdirSync(group, { recursive: true });
  const script =
    'until [ "$1" = -- ]; do echo $$ >"$1/cgroup.procs" || exit; shift; done; shift; exec "$@"';
  return ['sh', ['-c', script, 'sh', ...groups, '--', ...command]];
}

export function removeGroup(name: string): void {
  for (const parent of ownGroups()) removeTree(join(parent, name));
}

function removeTree(group: string): void {
  try {
    for (const entry of readdirSync(group, { withFileTypes: true }))
      if (entry.isDirectory()) removeTree(join(group, entry.name));
    rmdirSync(group);
  } catch (error) {
    // A killed process can occupy its group for a moment. An empty group that remains does no harm.
    if (!['ENOENT', 'EBUSY'].includes((error as NodeJS.ErrnoException).code!)) throw error;
  }
}
