/** Runs a member together with the unwired pads that share its computer. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import {
  configError,
  findMember,
  type MemberEnd,
  MemberGroup,
  shownPath,
  type ZoneMembership,
} from '../../firmware/member/index.ts';
import { memberId } from '../../src/protocol/index.ts';
import { duplicateError, requireController } from './identity.ts';
import { exitIfShutDown, loadConfig, logOf, type MemberCommand, MemberRunner } from './runner.ts';

/** How soon a member tries again whether its duplicate has stopped. */
const DUPLICATE_RETRY_MS = 10_000;

/**
 * A member that is shut down or has a duplicate leaves the others running. An error stops all of
 * them, so that systemd restarts the service, and the guard notices a crash loop.
 */
export async function runWithPads(
  command: MemberCommand,
  host: ZoneMembership,
  pads: readonly string[],
): Promise<void> {
  for (const id of pads) requireUnwired(host.config, id);
  const commands = pads.map((id) => padCommand(command, id));
  // Each member's own state has the last word on its numbers.
  const configs = await Promise.all(commands.map((one) => loadConfig(one)));
  const starts = pads.map((id, index) => {
    const config = configs[index]!;
    return { config, self: findMember(config, id, 'pad') };
  });
  const log = logOf(command);
  const group = new MemberGroup({ ...host, log, reload: () => loadConfig(command) }, pads);
  try {
    await new GroupRun(group, [command, ...commands], [host, ...starts]).run();
  } finally {
    group.close();
  }
}

function padCommand(command: MemberCommand, id: string): MemberCommand {
  // A trace holds one member, or it could not be replayed.
  const trace = command.trace?.replace(/(\.\w+)?$/, `.${id}$1`);
  return { ...command, role: 'pad', id, trace, isHosted: true };
}

function requireUnwired(config: SwarmConfig, id: string): void {
  requireController(config, findMember(config, id, 'pad'));
  if (config.boards.get(id)!.kind === 'virtual') return;
  throw configError(
    shownPath(config.file),
    `${id} cannot run in another member's process, because it is not board: virtual`,
    'name it first, or start it separately',
  );
}

interface Slot {
  readonly command: MemberCommand;
  readonly start: ZoneMembership;
  readonly runner: MemberRunner;
}

class GroupRun {
  private readonly group: MemberGroup;
  private readonly slots: readonly Slot[];
  private readonly running = new Set<Slot>();
  /** Aborted once no member runs, which ends the wait of those with a duplicate. */
  private readonly idle = new AbortController();

  constructor(
    group: MemberGroup,
    commands: readonly MemberCommand[],
    starts: readonly ZoneMembership[],
  ) {
    // Each runner listens for the same signals.
    process.setMaxListeners(process.getMaxListeners() + commands.length);
    this.group = group;
    this.slots = commands.map((command, index) => {
      const start = starts[index]!;
      return { command, start, runner: new MemberRunner(command, start.config.zone) };
    });
  }

  async run(): Promise<void> {
    const results = await Promise.allSettled(this.slots.map((slot) => this.keepRunning(slot)));
    const ends = results.map((result) => {
      if (result.status === 'rejected') throw result.reason;
      return result.value;
    });
    const shutDown = ends.find(({ how }) => how === 'for-good');
    if (shutDown) return exitIfShutDown(shutDown);
    if (this.slots[0]!.runner.isStopping) return;
    for (const [index, end] of ends.entries()) {
      const { command, start } = this.slots[index]!;
      if (end.how === 'twin') throw duplicateError(command, start, end.reason);
    }
  }

  private async keepRunning(slot: Slot): Promise<MemberEnd> {
    const { command, start, runner } = slot;
    for (;;) {
      const end = await this.runUntilEnd(slot);
      if (end.how !== 'twin') return end;
      const { signal } = this.idle;
      if (signal.aborted) return end;
      logOf(command).error(duplicateError(command, start, end.reason).message);
      await sleep(DUPLICATE_RETRY_MS, null, { signal }).catch(() => {});
      if (signal.aborted || runner.isStopping) return end;
    }
  }

  private async runUntilEnd(slot: Slot): Promise<MemberEnd> {
    const { start, runner } = slot;
    this.running.add(slot);
    try {
      for (;;) {
        const end = await runner.run({ ...start, group: this.group });
        if (!runner.restartsAfter(end)) return end;
      }
    } catch (error) {
      const reason = `${memberId(start.config.roster, start.self)} has failed`;
      for (const other of this.slots)
        if (other !== slot && !other.runner.isStopping) other.runner.stop(reason);
      throw error;
    } finally {
      this.running.delete(slot);
      if (this.running.size === 0) this.idle.abort();
    }
  }
}
