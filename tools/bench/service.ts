/** Lets the bench take the place of the member's service on a flashed board. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { EXIT, ExitError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { textOf } from '../doctor/board/files.ts';
import { installation, installedMember } from '../doctor/board/installed.ts';
import { mayOpen } from '../doctor/machine.ts';

/**
 * Keeps the unit stopped until stdin closes, which also happens if the bench is killed or loses its
 * SSH connection. Without reset-failed, five tests would count as a crash loop and cause a rollback.
 */
const KEEP_STOPPED = `trap "" HUP INT TERM PIPE
"$1" stop --no-ask-password "$2" || exit
echo stopped
read -r _
"$1" reset-failed "$2"
"$1" start --no-block "$2"`;

export interface BoardService {
  readonly swarmFile: string;
  readonly role: string;
  /** The installed member's ID. */
  readonly id: string;
}

/**
 * Null unless `config` means the installed swarm file. Otherwise, this process also adopts the
 * service's variables, so that it uses the same identity lock, data and Python packages.
 */
export function adoptService(config: string): BoardService | null {
  const { root, swarmFile, state } = installation();
  const member = installedMember(root);
  if (member === null || !existsSync(swarmFile)) return null;
  const isGiven = existsSync(config);
  if (isGiven ? realpathSync(config) !== realpathSync(swarmFile) : config !== 'swarm.yaml')
    return null;
  if (!mayOpen(state)) {
    if (isGiven) return null;
    throw new ExitError(`this user cannot open ${state}; run the command with sudo`, EXIT.config);
  }
  const { env } = process;
  const variables = {
    ROOST_STATE: state,
    ROOST_DATA: `${state}-data`,
    ...parseEnv(textOf(root, 'etc/roost/member.env') ?? ''),
  };
  for (const [name, value] of Object.entries(variables)) env[name] ??= value;
  const current = join(root, 'opt/roost/current');
  env.PATH = `${current}/venv/bin:${env.PATH}:${current}/release/bin`;
  return { swarmFile, ...member };
}

/** Stops the service if it is running. Returns a function that starts it again, or null. */
export async function pauseService({ role }: BoardService): Promise<(() => Promise<void>) | null> {
  const unit = `roost-${role}.service`;
  if (!['active', 'activating'].includes(unitProperty(role, 'ActiveState'))) return null;
  if (existsSync(join(installation().root, 'opt/roost/trial')))
    throw new ExitError(
      `an update is in its trial period, and stopping ${unit} would roll it back; try again in a few minutes`,
      EXIT.config,
    );
  say(
    `stopping ${unit}. It starts again when the bench exits${role === 'robot' ? ', and the robot may then drive' : ''}`,
  );
  const keeper = spawn('sh', ['-c', KEEP_STOPPED, 'roost', systemctl(), unit], {
    detached: true,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  const exited = once(keeper, 'exit');
  await Promise.race([once(keeper.stdout, 'data'), exited]);
  if (keeper.exitCode !== null)
    throw new ExitError(`cannot stop ${unit}; run the bench as root, with sudo`, EXIT.config);
  return async () => {
    keeper.stdin.destroy();
    const [code] = await exited;
    say(
      code === 0 ? `starting ${unit}` : `cannot start ${unit}; run: sudo systemctl start ${unit}`,
    );
  };
}

/** A robot program that ran as root would leave files that the service cannot change. */
export function becomeServiceUser({ role }: BoardService): void {
  const { state } = installation();
  const { uid, gid } = statSync(state);
  if (process.getuid?.() !== 0 || uid === 0) return;
  const own = output('id', ['-G', String(uid)]).match(/\d+/g) ?? [];
  const allowed = unitProperty(role, 'SupplementaryGroups').match(/\S+/g) ?? [];
  process.chdir(state);
  process.env.HOME = state;
  process.setgroups!([...own.map(Number), ...allowed]);
  process.setgid!(gid);
  process.setuid!(uid);
}

function unitProperty(role: string, name: string): string {
  return output(systemctl(), ['show', '-p', name, `roost-${role}.service`]).slice(name.length + 1);
}

function output(program: string, args: readonly string[]): string {
  return spawnSync(program, args, { encoding: 'utf8' }).stdout?.trim() ?? '';
}

function systemctl(): string {
  return process.env.ROOST_SYSTEMCTL || 'systemctl';
}
