/** Checks the Node.js version, the architecture and the monotonic clock. */

import { accessSync, constants } from 'node:fs';
import { uptime } from 'node:os';
import { oldestNode, pinnedNode } from '../../firmware/index.ts';
import { acquireIdentity, IdentityTaken } from '../../firmware/store/index.ts';
import { formatDuration } from '../../src/common/format.ts';
import { failed, ok, type Row, warn } from './row.ts';

interface Machine {
  readonly nodeVersion: string;
  /** The Node.js version tested on this architecture; null if there is none. */
  readonly pinnedNode: string | null;
  readonly platform: string;
  readonly architecture: string;
}

export function thisMachine(): Machine {
  const { platform, arch: architecture, versions } = process;
  return { nodeVersion: versions.node, pinnedNode, platform, architecture };
}

export function nodeRow({ nodeVersion, pinnedNode: pinned }: Machine): Row {
  if (nodeVersion === pinned) return ok('node', `${nodeVersion} (tested version)`);
  const hint =
    'use the bundled Node.js: run bin/roost in a checkout after npm ci, or install the package built for this board';
  const detail = `${nodeVersion} (tested version: ${pinned ?? 'none for this platform'})`;
  if (Number.parseInt(nodeVersion, 10) < oldestNode) return failed('node', detail, hint);
  return warn('node', detail, hint);
}

export function architectureRow({ platform, architecture }: Machine): Row {
  const text = `${platform} on ${architecture}`;
  const isTested = platform === 'linux' && ['x64', 'arm64'].includes(architecture);
  if (isTested) return ok('machine', text);
  const hint = 'use 64-bit Linux on robots, for example a Raspberry Pi 3 or later with a 64-bit OS';
  return warn('machine', `${text} is not a tested platform`, hint);
}

/** Input of `clockRow`. Tests supply their own. */
interface ClockReadings {
  /** Smallest step seen between two readings of the monotonic clock, in microseconds. */
  readonly stepMicroseconds: number;
  /** Time since boot, with and without the time spent suspended. */
  readonly uptimeSeconds: number;
  readonly awakeSeconds: number;
}

const READINGS = 2000;

export function readClocks(): ClockReadings {
  let step = Number.POSITIVE_INFINITY;
  let last = process.hrtime.bigint();
  for (let reading = 0; reading < READINGS; reading += 1) {
    const now = process.hrtime.bigint();
    if (now > last) step = Math.min(step, Number(now - last) / 1e3);
    last = now;
  }
  return { stepMicroseconds: step, awakeSeconds: Number(last) / 1e9, uptimeSeconds: uptime() };
}

/** The uptime has a resolution of 10 ms and is read after the monotonic clock. */
const TOLERANCE_SECONDS = 1;
const COARSE_MICROSECONDS = 1000;

/** A lease must not outlive a suspend, so the clocks must reveal time spent suspended. */
export function clockRow({ stepMicroseconds, uptimeSeconds, awakeSeconds }: ClockReadings): Row {
  const step = `resolution ${stepMicroseconds.toFixed(1)} us`;
  const sleptSeconds = uptimeSeconds - awakeSeconds;
  if (sleptSeconds < -TOLERANCE_SECONDS) {
    return warn(
      'clock',
      `${step}; time spent in suspend cannot be detected, because the uptime lags behind the monotonic clock`,
      'disable suspend (systemctl mask suspend.target), or run Roost outside the container',
    );
  }
  if (stepMicroseconds > COARSE_MICROSECONDS) {
    return warn('clock', `${step} is too coarse`, "check the kernel's clock source");
  }
  const slept =
    sleptSeconds > TOLERANCE_SECONDS
      ? `detected ${formatDuration(1000 * sleptSeconds)} of suspend since boot`
      : 'suspend can be detected';
  return ok('clock', `${step}; ${slept}`);
}

/** Whether this user may read and write a device. Tests inject their own. */
export type MayOpen = (path: string) => boolean;

export const mayOpen: MayOpen = (path) => {
  try {
    accessSync(path, constants.R_OK | constants.W_OK);
    return true;
  } catch {
    return false;
  }
};

export interface MemberProcess {
  /** Null if it was not recorded. */
  readonly pid: number | null;
}

/** The process that runs member `id` with this state folder, or null. Creates the folder. */
export async function whoRuns(state: string, id: string): Promise<MemberProcess | null> {
  try {
    await (await acquireIdentity(state, id)).release();
    return null;
  } catch (error) {
    if (!(error instanceof IdentityTaken)) throw error;
    return { pid: error.pid };
  }
}
