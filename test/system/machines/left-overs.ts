/**
 * Ends all processes of a machine and removes its files: at the end of a test, and of a test that was killed
 * and could not do so itself. Whose machine it was, the name of its folder says.
 */

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { removeGroup } from './cgroup.ts';
import { must } from './must.ts';

/** Before the process id of the test. */
export const LEFT_OVER = 'roost-machine-';

/** Those whose test is no more. */
export function clearLeftOvers(): void {
  for (const name of readdirSync(tmpdir())) {
    if (!name.startsWith(LEFT_OVER)) continue;
    const owner = name.slice(LEFT_OVER.length).split('-')[0];
    if (!existsSync(`/proc/${owner}`)) clearAway(join(tmpdir(), name));
  }
}

/**
 * Every process that has the folder as its root; when it returns, they are gone. They are known by the number of
 * that folder: from inside a mount namespace of their own, it is called "/".
 */
export function killAllIn(folder: string): void {
  const root = numberOf(folder);
  if (root === null) return;
  const deadlineMs = performance.now() + 10_000;
  for (;;) {
    const alive = readdirSync('/proc').filter(
      (pid) => /^\d+$/.test(pid) && numberOf(`/proc/${pid}/root/`) === root,
    );
    if (alive.length === 0) return;
    if (performance.now() > deadlineMs) throw new Error(`${folder}: ${alive} don't end`);
    for (const pid of alive) {
      try {
        process.kill(Number(pid), 'SIGKILL');
      } catch {
        // It has ended meanwhile.
      }
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
  }
}

export function clearAway(folder: string): void {
  killAllIn(join(folder, 'root'));
  const mounts = readFileSync('/proc/self/mounts', 'utf8').split('\n');
  const points = mounts.map((line) => line.split(' ')[1] ?? '');
  for (const point of points.filter((path) => path.startsWith(`${folder}/`)).reverse()) {
    must('umount', point);
  }
  rmSync(folder, { recursive: true, force: true });
  removeGroup(basename(folder));
}

function numberOf(folder: string): string | null {
  try {
    const { dev, ino } = statSync(folder);
    return `${dev} ${ino}`;
  } catch {
    return null;
  }
}
