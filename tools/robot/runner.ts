/** Starts a member with the command's options, and passes the process's signals on to it. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { createLog, type LogLevel, version } from '../../firmware/index.ts';
import {
  IDENTICAL_ID,
  loadStartConfig,
  type MemberEnd,
  openNotifier,
  type RunningMember,
  startMember,
} from '../../firmware/member/index.ts';
import type { ListenAddress } from '../../firmware/telemetry/index.ts';
import { memberId } from '../../src/protocol/index.ts';
import { EXIT, onStopSignal } from '../cli/errors.ts';

export interface MemberCommand {
  readonly role: 'robot' | 'pad';
  /** Missing, or `robot`, for an identical robot, which acquires its slot at run time. */
  readonly id?: string | undefined;
  /** Further pads to run in this process. */
  readonly pads?: readonly string[] | undefined;
  /** This is one of those pads. */
  readonly isHosted?: boolean;
  readonly config: string;
  readonly set: readonly string[];
  readonly trace?: string | undefined;
  readonly traceFrames?: boolean | undefined;
  readonly metrics?: ListenAddress | undefined;
  readonly logLevel: LogLevel;
}

type MemberStart = Pick<
  Parameters<typeof startMember>[0],
  'config' | 'self' | 'isNewSlot' | 'prepareTravel' | 'group'
>;

export class MemberRunner {
  private readonly command: MemberCommand;
  private readonly startZone: string;
  private running: RunningMember | null = null;
  private stopReason: string | null = null;

  /** `startZone` is the zone that the command loads by default. */
  constructor(command: MemberCommand, startZone: string) {
    this.command = command;
    this.startZone = startZone;
    onStopSignal((signal) => this.stop(signal));
    // A child process stops when its parent exits, even if that happened before this line.
    const onOrphaned = (): void => this.stop('the parent process ended');
    process.on('disconnect', onOrphaned);
    if (process.connected === false) onOrphaned();
  }

  get isStopping(): boolean {
    return this.stopReason !== null;
  }

  /** Runs the member until it stops. Rejects if it fails. */
  async run(start: MemberStart): Promise<MemberEnd> {
    const { command } = this;
    const { zone, roster } = start.config;
    const stopped = Promise.withResolvers<MemberEnd>();
    const member = await startMember({
      ...start,
      reload: () => loadConfig(command, zone === this.startZone ? undefined : zone),
      log: logOf(command, memberId(roster, start.self)),
      version,
      trace: command.trace ?? null,
      traceFrames: command.traceFrames ?? false,
      metrics: command.metrics ?? null,
      onStopped: stopped.resolve,
    });
    this.forwardStops(member);
    const end = await stopped.promise;
    this.running = null;
    if (end.how === 'failed') throw end.error;
    return end;
  }

  restartsAfter({ how }: MemberEnd): boolean {
    return (how === 'travel' || how === 'renew') && !this.isStopping;
  }

  /** Includes a signal that arrived while `running` was starting. */
  forwardStops(running: RunningMember): void {
    this.running = running;
    if (this.stopReason !== null) running.stop(this.stopReason);
  }

  stop(reason: string): void {
    this.stopReason = reason;
    this.running?.stop(reason);
  }
}

/** Keeps systemd from restarting a service that `roost shutdown` has stopped. */
export function exitIfShutDown({ how }: MemberEnd): void {
  if (how === 'for-good' && openNotifier(process.env)) process.exit(EXIT.shutDown);
}

export function loadConfig(command: MemberCommand, zone?: string): Promise<SwarmConfig> {
  const name = nameOf(command);
  return loadStartConfig(command.config, {
    member: name === IDENTICAL_ID ? undefined : name,
    zone,
    set: command.set,
    release: process.env.ROOST_RELEASE || null,
    onStale: (message) => logOf(command).info(message),
  });
}

export function nameOf({ id }: MemberCommand): string {
  return id || IDENTICAL_ID;
}

export function logOf(
  command: MemberCommand,
  member = nameOf(command),
): ReturnType<typeof createLog> {
  return createLog({ member, level: command.logLevel, sharesUnit: command.isHosted });
}
