/** Asks before `roost flash` undoes changes that the folder lacks, and records what it deploys. */

import { IDENTICAL_ID, type SwarmConfig } from '../../../firmware/config/index.ts';
import { UserError } from '../../../firmware/index.ts';
import { errorMessage } from '../../../src/runtime/format.ts';
import { describeDifference } from '../../../tools/flash/base/difference.ts';
import { isOldByLock } from '../../../tools/flash/base/lock-history.ts';
import {
  type ComparedBoard,
  newerParts,
  unknownParts,
} from '../../../tools/flash/base/newer-parts.ts';
import {
  type DeploymentRecord,
  RECORD_FILE,
  type RecordedMember,
  readRecord,
  updateRecord,
  type Versions,
} from '../../../tools/flash/base/record.ts';
import {
  type InstalledVersions,
  localVersions,
  readInstalledVersions,
  SETTINGS,
} from '../../../tools/flash/base/versions.ts';
import { type Etc, SWARM_FILE } from '../../../tools/flash/etc-files.ts';
import { keptFor, type PreservedSettings } from '../../../tools/flash/facts.ts';
import type { SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { readInstalled } from '../../../tools/flash/installed-board.ts';
import { confirmation } from '../../terminal/confirm.ts';
import { type FlashRun, unlessInterrupted } from './members.ts';

type ShellBoard = Pick<SurveyedBoard, 'id' | 'shell' | 'facts'>;

/** A member as it describes itself over MQTT. */
export interface RemoteBoard {
  readonly id: string;
  readonly local: Versions;
  readonly installed: Versions;
}

interface Finding {
  readonly id: string;
  readonly installed: Versions;
  /** What a rollback would restore, if the folder has yet to record that. */
  readonly previous?: Versions | undefined;
  /** The parts with changes that the folder lacks. */
  readonly newer: readonly string[];
  /** Lines for the owner. Empty if nothing is newer. */
  readonly difference: readonly string[];
}

const MAX_DIFFERENCES = 3;
const UPDATE_FOLDER = `update this folder, including ${RECORD_FILE}, from the one that flashed last`;

export class DeploymentBase {
  private readonly run: FlashRun;
  private readonly config: SwarmConfig;
  /** By member: the installed versions that the folder is based on, or that the owner gave up. */
  private readonly accepted = new Map<string, Versions[]>();
  private readonly sent = new Map<string, Versions>();
  private isWritable = true;

  constructor(run: FlashRun, config: SwarmConfig) {
    this.run = run;
    this.config = config;
  }

  /** Changes nothing. Rejects with a UserError if the owner declines. */
  async check(
    boards: readonly ShellBoard[],
    etcFor: (id: string, kept: PreservedSettings) => Etc,
  ): Promise<void> {
    const etcOf = ({ id, facts }: ShellBoard): Etc => etcFor(id, keptFor(facts, id));
    const compared: (ComparedBoard & { board: ShellBoard; installed: InstalledVersions })[] = [];
    // Another member's board is replaced only with --force, which is explicit enough.
    for (const board of boards.filter(({ id, facts }) => facts.id === id)) {
      const etc = etcOf(board);
      const installed = await readInstalledVersions(board.shell, board.facts, etc);
      compared.push({
        board,
        member: this.member(board.id),
        local: localVersions(etc),
        installed,
        isOldByLock: !installed.isTracked && (await isOldByLock(board.shell, this.config)),
      });
    }
    const record = readRecord(this.config.file);
    const findings: Finding[] = [];
    for (const one of compared) {
      const { id, shell } = one.board;
      const { current, previous, isRolledBack, settings } = one.installed;
      const newer = newerParts(record, one, compared);
      const read = (path: string, maxBytes: number) => readInstalled(shell, path, maxBytes);
      const difference =
        newer.length === 0
          ? []
          : await describeDifference(etcOf(one.board), newer, { read, settings });
      const isNew = newer.length === 0 && !isRolledBack && !record.has(one.member, SWARM_FILE);
      findings.push({ id, installed: current, newer, difference, ...(isNew && { previous }) });
    }
    await this.confirm(findings, (id) => {
      const { shell } = boards.find((board) => board.id === id)!;
      const command = shell.manualCommand(`sudo cat /etc/roost/${SWARM_FILE}`);
      return `${UPDATE_FOLDER}, or copy them from /etc/roost on the board, as in: ${command}`;
    });
  }

  /** Like `check`. A member reports only checksums, so no lines can be shown. */
  async checkRemote(boards: readonly RemoteBoard[]): Promise<void> {
    const record = readRecord(this.config.file);
    const findings = boards.map(({ id, local, installed }): Finding => {
      const newer = unknownParts(record, this.member(id), local, installed);
      const difference = newer.map((part) =>
        part === SETTINGS ? 'the levels, schedule or names differ' : 'the program differs',
      );
      return { id, installed, newer, difference };
    });
    await this.confirm(findings, () => `${UPDATE_FOLDER}; --ssh with --dry-run shows the lines`);
  }

  /** Call this before a board changes, because it may complete an interrupted flashing by itself. */
  recordSending(id: string, versions: Versions): void {
    this.sent.set(id, versions);
    this.update((record) => {
      for (const one of [...(this.accepted.get(id) ?? []), versions])
        record.add(this.member(id), one);
    });
  }

  /** Like `recordSending`. Returns `etc`. */
  recordEtc(etc: Etc): Etc {
    this.recordSending(etc.id, localVersions(etc));
    return etc;
  }

  recordSuccess(id: string): void {
    // Identical robots share one ID, so the others may still have an earlier version.
    if (this.config.anonymous && id === IDENTICAL_ID) return;
    this.update((record) => record.settle(this.member(id), this.sent.get(id)!));
  }

  private async confirm(findings: readonly Finding[], fix: (id: string) => string): Promise<void> {
    const ahead = findings.filter(({ newer }) => newer.length > 0);
    const isConfirmed = ahead.length > 0 && (await this.ask(ahead, fix(ahead[0]!.id)));
    for (const { id, installed, previous = new Map(), newer } of findings) {
      const kept = [...installed].filter(([part]) => isConfirmed || !newer.includes(part));
      this.accepted.set(id, [previous, new Map(kept)]);
    }
  }

  /** False if the owner was not asked. */
  private async ask(ahead: readonly Finding[], fix: string): Promise<boolean> {
    const { command, reporter, signal } = this.run;
    const idsOf = (findings: readonly Finding[]): string => findings.map(({ id }) => id).join(', ');
    const groups = [...Map.groupBy(ahead, ({ difference }) => difference.join('\n')).values()];
    reporter.warn(`this folder may be an old copy: it lacks changes that are on ${idsOf(ahead)}`);
    for (const group of groups.slice(0, MAX_DIFFERENCES)) {
      reporter.log(`${idsOf(group)} (-) compared with this folder (+):`);
      for (const line of group[0]!.difference) reporter.log(`  ${line}`);
    }
    reporter.log(`to keep the changes, ${fix}`);
    if (command.dryRun) return false;
    const question = confirmation(command.yes)(`flashing will undo the changes on ${idsOf(ahead)}`);
    const consent = await unlessInterrupted(question, signal);
    if (consent === 'no') throw new UserError('canceled; nothing was changed', 'config');
    if (consent === 'unasked')
      reporter.warn('undoing the changes, because there is no terminal to ask on');
    return consent === 'yes';
  }

  private update(change: (record: DeploymentRecord) => void): void {
    if (this.run.command.dryRun || !this.isWritable) return;
    try {
      updateRecord(this.config.file, change);
    } catch (error) {
      this.isWritable = false;
      this.run.reporter.warn(
        `cannot write ${RECORD_FILE}, so the next roost flash may take this deployment for another folder's: ${errorMessage(error)}`,
      );
    }
  }

  private member(id: string): RecordedMember {
    return { swarm: this.config.swarm, id };
  }
}
