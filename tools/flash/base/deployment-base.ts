/** Finds changes on the boards that the folder lacks, and records what `roost flash` deploys. */

import { IDENTICAL_ID, padsHostedBy, type SwarmConfig } from '../../../firmware/config/index.ts';
import { errorMessage } from '../../../src/common/format.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import {
  type DeploymentRecord,
  RECORD_FILE,
  type RecordedMember,
  readRecord,
  updateRecord,
  type Versions,
} from '../../swarm-file/record.ts';
import { keptFor, type PreservedSettings } from '../board/facts.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import { readInstalled } from '../board/installed-board.ts';
import { confirmOrCancel, type FlashRun } from '../context.ts';
import { type Etc, SWARM_FILE } from '../etc/etc-files.ts';
import { describeDifference } from './difference.ts';
import {
  type InstalledVersions,
  localVersions,
  readInstalledVersions,
  SETTINGS,
} from './versions.ts';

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

const UPDATE_FOLDER = `update this folder, including ${RECORD_FILE}, from the one that flashed last`;

export class DeploymentBase {
  private readonly run: FlashRun;
  private readonly config: SwarmConfig;
  private readonly sent = new Map<string, Versions>();
  private findings: readonly Finding[] = [];
  private isWritable = true;

  constructor(run: FlashRun, config: SwarmConfig) {
    this.run = run;
    this.config = config;
  }

  /** Changes nothing. Resolves to null if flashing undoes nothing. */
  async survey(
    boards: readonly ConnectedBoard[],
    etcFor: (id: string, kept: PreservedSettings) => Etc,
  ): Promise<UndoReview | null> {
    const compared: (ComparedBoard & {
      shell: BoardShell;
      etc: Etc;
      installed: InstalledVersions;
    })[] = [];
    // Another member's board is replaced only with --force, which is explicit enough.
    for (const { id, shell, facts } of boards.filter((one) => one.facts.id === one.id)) {
      const etc = etcFor(id, keptFor(facts, id));
      const installed = await readInstalledVersions(shell, facts, etc);
      compared.push({ shell, etc, member: this.member(id), local: localVersions(etc), installed });
    }
    const record = readRecord(this.config.file);
    const findings: Finding[] = [];
    for (const one of compared) {
      const { shell, etc, member } = one;
      const { current, previous, isRolledBack, settings } = one.installed;
      const newer = newerParts(record, one, compared);
      const read = (path: string, maxBytes: number) => readInstalled(shell, path, maxBytes);
      const difference =
        newer.length === 0 ? [] : await describeDifference(etc, newer, { read, settings });
      const isNew = newer.length === 0 && !isRolledBack && !record.has(member, SWARM_FILE);
      findings.push({
        id: member.id,
        installed: current,
        newer,
        difference,
        ...(isNew && { previous }),
      });
    }
    this.findings = findings;
    return this.review((id) => {
      const { shell } = boards.find((board) => board.id === id)!;
      const command = shell.manualCommand(`sudo cat /etc/roost/${SWARM_FILE}`);
      return `${UPDATE_FOLDER}, or copy them from /etc/roost on the board, as in: ${command}`;
    });
  }

  /** Surveys and asks. A member reports only checksums, so no lines can be shown. */
  async checkRemote(boards: readonly RemoteBoard[]): Promise<void> {
    const record = readRecord(this.config.file);
    this.findings = boards.map(({ id, local, installed }): Finding => {
      const newer = unknownParts(record, this.member(id), local, installed);
      const difference = newer.map((part) =>
        part === SETTINGS ? 'the levels, schedule or names differ' : 'the program differs',
      );
      return { id, installed, newer, difference };
    });
    const review = this.review(() => `${UPDATE_FOLDER}; --ssh with --dry-run shows the lines`);
    if (review !== null) await confirmUndo(this.run, review);
  }

  /**
   * Call this before a board changes, because it may complete an interrupted flashing by itself. It
   * also bases the folder on the surveyed versions, so the owner must have given up the newer ones.
   */
  recordSending(id: string, versions: Versions): void {
    this.sent.set(id, versions);
    const { previous, installed } = this.findings.find((one) => one.id === id) ?? {};
    this.update((record) => {
      for (const one of [previous, installed, versions]) if (one) record.add(this.member(id), one);
    });
  }

  /** Like `recordSending`. */
  recordEtc(etc: Etc): void {
    this.recordSending(etc.id, localVersions(etc));
  }

  recordSuccess(id: string): void {
    // Identical robots share one ID, so the others may still have an earlier version.
    if (this.config.anonymous && id === IDENTICAL_ID) return;
    this.update((record) => {
      record.settle(this.member(id), this.sent.get(id)!);
      for (const pad of padsHostedBy(this.config, id)) record.forget(this.member(pad));
    });
  }

  private review(fix: (id: string) => string): UndoReview | null {
    const ahead = this.findings
      .filter(({ newer }) => newer.length > 0)
      .map(({ id, difference }) => ({ id, difference }));
    return ahead.length === 0 ? null : { ahead, fix: fix(ahead[0]!.id) };
  }

  private update(change: (record: DeploymentRecord) => void): void {
    if (this.run.options.dryRun || !this.isWritable) return;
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

export interface ComparedBoard {
  readonly member: RecordedMember;
  readonly local: Versions;
  readonly installed: Omit<InstalledVersions, 'settings'>;
}

/** `all` are the boards that are being flashed, including this one. */
export function newerParts(
  record: DeploymentRecord,
  { member, local, installed }: ComparedBoard,
  all: readonly ComparedBoard[],
): string[] {
  const { current, previous, isRolledBack, isTracked } = installed;
  const isNewer = (part: string, version: string): boolean => {
    if (version === local.get(part)) return false;
    // A replaced version returns with a rollback, a new card, or a revert in another folder.
    if (record.knows(version))
      return record.hasReplaced(member, part, version) && !isRolledBack && previous.size > 0;
    if (record.has(member, part)) return true;
    if (all.some((board) => showsOlder(board, part, version))) return false;
    // Without a record on either side, the difference is most likely the owner's own edit.
    return isTracked;
  };
  return [...current].flatMap(([part, version]) => (isNewer(part, version) ? part : []));
}

/** Over MQTT, a board reports neither rollbacks nor who flashed it, so only the record counts. */
export function unknownParts(
  record: DeploymentRecord,
  member: RecordedMember,
  local: Versions,
  installed: Versions,
): string[] {
  return [...installed].flatMap(([part, version]) =>
    version !== local.get(part) && record.has(member, part) && !record.knows(version) ? part : [],
  );
}

/** Whether this board had `version` directly before the folder's version. */
function showsOlder({ local, installed }: ComparedBoard, part: string, version: string): boolean {
  const { current, previous, isRolledBack, isPreviousLater } = installed;
  const [older, newer] =
    isRolledBack && isPreviousLater ? [current, previous] : [previous, current];
  return older.get(part) === version && newer.has(part) && newer.get(part) === local.get(part);
}

export interface UndoReview {
  /** The boards that have such changes, each with lines for the owner. */
  readonly ahead: readonly { readonly id: string; readonly difference: readonly string[] }[];
  /** How to keep the changes. */
  readonly fix: string;
}

const MAX_DIFFERENCES = 3;

/** Rejects with a UserError unless the owner confirms. A dry run does not ask. */
export async function confirmUndo(run: FlashRun, { ahead, fix }: UndoReview): Promise<void> {
  const { options, reporter } = run;
  const idsOf = (boards: UndoReview['ahead']): string => boards.map(({ id }) => id).join(', ');
  const groups = [...Map.groupBy(ahead, ({ difference }) => difference.join('\n')).values()];
  reporter.warn(`this folder may be an old copy: it lacks changes that are on ${idsOf(ahead)}`);
  for (const group of groups.slice(0, MAX_DIFFERENCES)) {
    reporter.log(`${idsOf(group)} (-) compared with this folder (+):`);
    for (const line of group[0]!.difference) reporter.log(`  ${line}`);
  }
  reporter.log(`to keep the changes, ${fix}`);
  if (!options.dryRun)
    await confirmOrCancel(run, `flashing will undo the changes on ${idsOf(ahead)}`);
}
