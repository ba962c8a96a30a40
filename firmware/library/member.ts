/** Starts and stops a member inside the program that drives its robot or switches its pad. */

import { parseJson } from '../../src/runtime/json.ts';
import type { MakeBody } from '../body/open-body.ts';
import { configError } from '../config/config-error.ts';
import { findMember } from '../config/find-member.ts';
import { memberWarnings } from '../config/secret-warnings.ts';
import type { SwarmConfig } from '../config/swarm-config.ts';
import { type MemberEnd, type RunningMember, startMember } from '../member/member.ts';
import { loadStartConfig } from '../member/start-config.ts';
import { createLog, type LogLevel } from '../platform/log.ts';
import { version } from '../platform/manifest.ts';
import { openNotifier } from '../service/notify.ts';

export interface JoinOptions {
  /** Path of the swarm file. Defaults to ROOST_CONFIG, which `roost up` and boards set. */
  readonly config?: string | undefined;
  /** Id of the robot or pad in the swarm file. Defaults to ROOST_ID. */
  readonly id?: string | undefined;
  /** Overrides for settings of the file, in the form that `--set` takes. */
  readonly set?: readonly string[];
  /** Path of a trace, as `--trace` writes it. */
  readonly trace?: string | null;
  /** The minimum level to log on stderr. Defaults to `info`. */
  readonly logLevel?: LogLevel;
}

/** Why a member left the swarm. `twin` means that another process has the same identity. */
export type JoinEnd = 'closed' | 'shut-down' | 'twin';

export interface JoinedMember {
  /** Resolves when the member has stopped, with or without `close`. Rejects if it has failed. */
  readonly ended: Promise<JoinEnd>;
  /** Stops gracefully: a robot leaves its pad first. */
  close(): Promise<void>;
}

export interface Identity {
  readonly config: SwarmConfig;
  readonly id: string;
}

/** Applies the defaults from the environment, and loads the swarm file. Rejects with ConfigError. */
export async function loadIdentity(options: JoinOptions): Promise<Identity> {
  const { env } = process;
  const file = required('config', options.config ?? env.ROOST_CONFIG, 'swarm.yaml');
  const id = required('id', options.id ?? env.ROOST_ID, 'r1');
  const config = await loadStartConfig(file, {
    member: id,
    set: [...(options.set ?? []), ...inheritedSettings(env.ROOST_SET)],
    release: env.ROOST_RELEASE || null,
    onStale: (message) =>
      createLog({ member: id, level: options.logLevel ?? 'info' }).info(message),
  });
  return { config, id };
}

function required(option: 'config' | 'id', value: string | undefined, example: string): string {
  if (value) return value;
  throw configError(
    'cannot join the swarm',
    `the ${option} option is required`,
    `pass { ${option}: '${example}' }, set ROOST_${option.toUpperCase()}, or start the program with roost up; with board.program, import this function in the script that it names`,
  );
}

/** The `--set` values of the command that started this program. */
function inheritedSettings(json: string | undefined): string[] {
  const values = parseJson(json || '[]');
  if (Array.isArray(values) && values.every((value) => typeof value === 'string')) return values;
  throw configError('ROOST_SET', 'not a JSON list of strings', 'for example, use ["timing=lan"]');
}

/**
 * Rejects with a user-facing error if the id is wrong or the member already runs. Clean up in
 * `onEnded`: a handler on `ended` would hide a failure, and keep a program alive without its member.
 */
export async function joinAs(
  role: 'robot' | 'pad',
  { config, id, set = [], trace = null, logLevel = 'info' }: Identity & Omit<JoinOptions, 'config'>,
  makeBody: MakeBody,
  onEnded: () => void,
): Promise<JoinedMember> {
  const self = findMember(config, id, role);
  const log = createLog({ member: id, level: logLevel });
  for (const warning of memberWarnings(config, id)) log.warn(warning);
  const ended = Promise.withResolvers<JoinEnd>();
  const outcome = ended.promise.finally(onEnded);
  let running: RunningMember;
  let isClosing = false;
  const start = async (): Promise<void> => {
    running = await startMember({
      config,
      self,
      log,
      version,
      trace,
      traceFrames: false,
      makeBody,
      reload: async () => (await loadIdentity({ config: config.file, id, set, logLevel })).config,
      onStopped: (end) => void next(end),
    });
    if (isClosing) running.stop(CLOSED);
  };
  const next = async (end: MemberEnd): Promise<void> => {
    const { how } = end;
    if (how === 'failed') ended.reject(end.error);
    else if (how === 'renew' && !isClosing) await start().catch(ended.reject);
    else ended.resolve(how === 'twin' ? how : how === 'for-good' ? 'shut-down' : 'closed');
  };
  await start();
  const member: JoinedMember = {
    ended: outcome,
    async close() {
      if (!isClosing) running.stop(CLOSED);
      isClosing = true;
      await outcome;
    },
  };
  if (openNotifier(process.env) !== null) runAsService(member);
  return member;
}

const CLOSED = 'its program has closed it';

/** The exit codes of `roost robot`. systemd does not restart a member after a swarm's shutdown. */
const EXIT_CODES: Readonly<Record<string, number>> = { twin: 3, 'shut-down': 80 };
/** How long the program may clean up after leaving the swarm. Well below the unit's watchdog. */
const CLEAN_UP_MS = 5000;

/**
 * Makes a program that systemd started stop like `roost robot`. The member itself reports
 * readiness, health and the watchdog (firmware/service).
 */
function runAsService(member: JoinedMember): void {
  let isStopping = false;
  const stop = (): void => {
    // A program with its own handler decides when to close.
    if (process.listenerCount('SIGTERM') > 1) return;
    isStopping = true;
    member.close().catch(() => {});
  };
  // First, so that a handler added with `once` is still counted.
  process.prependListener('SIGTERM', stop);
  // The derived promise is not caught: a member that has failed must end the service.
  void member.ended.then((end) => {
    process.off('SIGTERM', stop);
    if (end === 'closed' && !isStopping) return;
    if (end !== 'closed') {
      // Also overrides a `process.exit(0)` of the program.
      process.on('exit', () => {
        process.exitCode = EXIT_CODES[end];
      });
    }
    setTimeout(() => process.exit(), CLEAN_UP_MS).unref();
  });
}
