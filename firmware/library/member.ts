/** Starts and stops a member inside the program that drives its robot or switches its pad. */

import type { BadField, Reading } from '../../hardware/program/messages.ts';
import type { MakeBody } from '../body/open-body.ts';
import { findMember } from '../config/find-member.ts';
import { loadSwarm } from '../config/load.ts';
import { memberWarnings } from '../config/secret-warnings.ts';
import { type MemberEnd, type RunningMember, startMember } from '../member/member.ts';
import { createLog, type LogLevel } from '../platform/log.ts';
import { version } from '../platform/manifest.ts';

export interface JoinOptions {
  /** Path of the swarm file. */
  readonly config: string;
  /** Id of the robot or pad in the swarm file. */
  readonly id: string;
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
  /** Resolves when the member has stopped, whether or not `close` was called. */
  readonly ended: Promise<JoinEnd>;
  /** Stops gracefully: a robot leaves its pad first. */
  close(): Promise<void>;
}

/** Rejects with a user-facing error if the swarm file is invalid or the member already runs. */
export async function joinAs(
  role: 'robot' | 'pad',
  { config: file, id, set = [], trace = null, logLevel = 'info' }: JoinOptions,
  makeBody: MakeBody,
): Promise<JoinedMember> {
  const config = loadSwarm(file, { member: id, set });
  const self = findMember(config, id, role);
  const log = createLog({ member: id, level: logLevel });
  for (const warning of memberWarnings(config, id)) log.warn(warning);
  const ended = Promise.withResolvers<JoinEnd>();
  let running: RunningMember;
  let isClosing = false;
  const start = async (): Promise<void> => {
    running = await startMember({
      ...{ config, self, log, version, trace, traceFrames: false, makeBody },
      onStopped: (end) => void next(end),
    });
    if (isClosing) running.stop(CLOSED);
  };
  const next = async ({ how }: MemberEnd): Promise<void> => {
    if (how === 'renew' && !isClosing) await start().catch(ended.reject);
    else ended.resolve(how === 'twin' ? how : how === 'for-good' ? 'shut-down' : 'closed');
  };
  await start();
  return {
    ended: ended.promise,
    async close() {
      if (!isClosing) running.stop(CLOSED);
      isClosing = true;
      await ended.promise;
    },
  };
}

const CLOSED = 'its program has closed it';

/** The valid and the bad fields of a call to `report`. */
export function readReport<Values>(
  read: (value: unknown) => Reading<Values>,
  given: Values,
): { values: Values; bad: readonly BadField[] } {
  const fields = Object.entries(given as object).filter(([, value]) => value !== undefined);
  const reading = read(Object.fromEntries(fields));
  return reading.issue === undefined ? reading : { values: {} as Values, bad: [] };
}

/** Called after the valid fields have been applied. A bad sensor value must not crash the program. */
export function throwIfMistake(bad: readonly BadField[]): void {
  const mistake = bad.find(({ isMeasured }) => !isMeasured);
  if (mistake !== undefined) throw new TypeError(`report: ${mistake.what}; ${mistake.fix}`);
}
