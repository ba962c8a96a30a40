/**
 * Compares what a board runs with what it should run, decides how it is brought up to date, and
 * describes that. All functions are pure.
 */

import type { Manifest } from '../../../firmware/update/index.ts';
import { formatBytes } from '../../../src/common/format.ts';
import { WIRE_VERSION } from '../../../src/wire/frame.ts';
import type { ReleaseTree } from '../../release/tree.ts';
import type { Etc } from '../etc/etc-files.ts';
import type { Separation } from '../etc/network.ts';
import { describeProgram, type ProgramSummary } from '../program/transfer.ts';
import { checkFit, type Facts, isHealthy, isRunning, radioText } from './facts.ts';

/** As a plan, and as a result. */
const CHANGE_TEXTS = {
  install: ['install Roost', 'installed Roost VERSION'],
  key: ['install the new key', 'installed the new key'],
  link: ['move to the new broker or link', 'moved to the new broker or link'],
  release: ['update the firmware', 'updated to Roost VERSION'],
  program: ['update the program', 'updated the program'],
  configuration: ['update the configuration', 'updated the configuration'],
  settings: [
    'apply levels, schedule and names without a restart',
    'applied the levels, schedule and names without a restart',
  ],
  start: ['start (it is stopped)', 'started'],
  restart: ['restart (it is unhealthy)', 'restarted'],
} as const;

export type BoardChange = keyof typeof CHANGE_TEXTS;

/** What identifies a configuration and its program. */
export interface EtcVersions extends Pick<Etc, 'id' | 'digest' | 'fixedDigest'> {
  readonly program: { readonly version: string | null };
}

/** Empty if the board is up to date. `settings` never comes with a change that needs a restart. */
export function boardChanges(
  facts: Facts,
  etc: EtcVersions,
  release: string,
  moves: readonly Separation[] = [],
): BoardChange[] {
  const { current, health } = facts;
  if (current === null || facts.id !== etc.id) return ['install'];
  const changes: BoardChange[] = [...moves];
  if (current.release !== release) changes.push('release');
  if (etc.program.version !== (facts.program?.version ?? null)) changes.push('program');
  if (!hasConfiguration(facts, etc) && moves.length === 0) {
    const isLive = health.settings !== undefined && facts.fixedDigest === etc.fixedDigest;
    changes.push(
      isLive && changes.length === 0 && isHealthy(health) ? 'settings' : 'configuration',
    );
  }
  if (!isRunning(health)) changes.push('start');
  else if (changes.length === 0 && !isHealthy(health)) changes.push('restart');
  return changes;
}

/** The installed files are not enough, because settings from MQTT may override them. */
function hasConfiguration({ digest, health }: Facts, etc: Pick<Etc, 'digest'>): boolean {
  return digest === etc.digest && (health.settings ?? digest) === digest;
}

/** One line for each group of boards with the same changes. */
export function planLines(changes: ReadonlyMap<string, readonly BoardChange[]>): string[] {
  const textOf = (id: string): string =>
    changes
      .get(id)!
      .map((change) => CHANGE_TEXTS[change][0])
      .join(', ') || 'up to date';
  return [...Map.groupBy(changes.keys(), textOf)].map(
    ([text, ids]) => `${ids.join(', ')}: ${text}`,
  );
}

/** `changes` is null for a board that needed none, and empty if damaged files were replaced. */
export function resultText(changes: readonly BoardChange[] | null, version: string): string {
  if (changes === null) return 'up to date';
  const texts = changes.map((change) => CHANGE_TEXTS[change][1].replace('VERSION', () => version));
  return texts.join(', ') || 'restored its files';
}

interface Transfer {
  /** The files that the board lacks, with SHA256SUMS first. */
  readonly paths: readonly string[];
  readonly bytes: number;
}

export interface BoardSurvey extends EtcVersions {
  /** The board's address, for messages. */
  readonly board: string;
  readonly facts: Facts;
  readonly release: Pick<ReleaseTree, 'id' | 'manifest'> & { readonly fileCount: number };
  readonly program: ProgramSummary & { readonly fileCount: number };
  readonly etcPaths: readonly string[];
  readonly warnings: readonly string[];
  /** The wire version of the running release. */
  readonly wire: number | null;
  readonly programHashes: ReadonlyMap<string, string> | null;
  /** Whether the installed release allows a short path. Checked only if one applies. */
  readonly isReusable: boolean;
  /** Empty unless the release is deployed. */
  readonly transfer: Transfer;
}

/**
 * What the board receives. `edit` is the program, for a member that keeps running. `release`
 * includes the configuration and the program.
 */
type BoardAction = 'none' | 'settings' | 'edit' | 'program' | 'release';

export interface BoardPlan
  extends Pick<
    BoardSurvey,
    'id' | 'board' | 'facts' | 'release' | 'program' | 'etcPaths' | 'warnings' | 'transfer'
  > {
  readonly action: BoardAction;
  readonly isOtherWire: boolean;
}

export interface FlashReport {
  readonly id: string;
  readonly board: string;
  /** `unchanged`: the board already had all of it. `planned`: a dry run. */
  readonly verdict: 'good' | 'unchanged' | 'planned';
  readonly release: string;
  /** Null if nothing was switched. */
  readonly deployment: number | null;
  /** The previous release; null for a bare board. */
  readonly before: string | null;
  /** The wire version changed, so this member cannot hear members on the previous release. */
  readonly isOtherWire: boolean;
  /** The program's version; null if no program is deployed. */
  readonly program: string | null;
  /** Of the release and the program. */
  readonly filesSent: number;
  readonly bytesSent: number;
  /** The member's health afterwards. */
  readonly health: Readonly<Record<string, string>>;
}

/** Space for the checksum list, folders, the configuration and concurrent system writes. */
const MARGIN_BYTES = 32_000_000;

/** The action that is enough if the installed release is intact. */
export function leastAction(survey: BoardSurvey): BoardAction {
  const { id, facts, release } = survey;
  const isSameBase =
    facts.current?.release === release.id && hasConfiguration(facts, survey) && facts.id === id;
  if (!hasProgram(survey)) {
    if (!isSameBase) return 'release';
    // A new program repairs neither the radio nor the storage, but a restart might.
    return facts.takesEdits && isHealthy({ ...facts.health, body: 'ok' }) ? 'edit' : 'program';
  }
  if (isSameBase && isHealthy(facts.health)) return 'none';
  return boardChanges(facts, survey, release.id).includes('settings') ? 'settings' : 'release';
}

function hasProgram({ facts, program }: Pick<BoardSurvey, 'facts' | 'program'>): boolean {
  return program.version === (facts.program?.version ?? null) && program.changed.length === 0;
}

export function planBoard(survey: BoardSurvey): BoardPlan {
  const { id, board, facts, release, program, etcPaths, transfer, wire } = survey;
  const least = leastAction(survey);
  const action = least === 'none' || survey.isReusable ? least : 'release';
  const isOtherWire = wire !== null && wire !== release.manifest.wire;
  const notice = isOtherWire ? wireNotice(release.manifest, wire) : null;
  const warnings = notice === null ? survey.warnings : [...survey.warnings, notice];
  return { id, board, action, facts, release, program, etcPaths, transfer, isOtherWire, warnings };
}

/** The members whose boards will run other members. */
export function replacedMembers(boards: readonly Pick<BoardSurvey, 'id' | 'facts'>[]): string[] {
  return boards.flatMap(({ id, facts }) => (facts.id === id ? [] : (facts.id ?? [])));
}

function sendsFiles({ action }: BoardPlan): boolean {
  return action !== 'none' && action !== 'settings';
}

/** Throws a FlashError if the board has another architecture or too little space. */
export function checkBoardPlan(plan: BoardPlan): void {
  const { board, facts, release, transfer, program } = plan;
  const bytes = transfer.bytes + program.totalBytes + MARGIN_BYTES;
  if (sendsFiles(plan)) checkFit(facts, { shown: board }, release.manifest, bytes);
}

/** The report before anything is applied. */
export function plannedReport(plan: BoardPlan): FlashReport {
  const { id, board, action, facts, release, program, transfer, isOtherWire } = plan;
  return {
    id,
    board,
    release: release.id,
    before: facts.current?.release ?? null,
    isOtherWire,
    program: program.version,
    filesSent: sendsFiles(plan) ? transfer.paths.length + program.fileCount : 0,
    bytesSent: sendsFiles(plan) ? transfer.bytes + program.bytes : 0,
    verdict: action === 'none' ? 'unchanged' : 'planned',
    deployment: null,
    health: facts.health,
  };
}

/** The lines that announce the action, or replace it in a dry run. */
export function actionLines(plan: BoardPlan, { dryRun }: { readonly dryRun: boolean }): string[] {
  const { id, action, release, program, etcPaths } = plan;
  if (action === 'none') {
    const what = program.version === null ? 'configuration' : 'configuration and program';
    return [`${id} is already running ${release.id} with this ${what}; nothing to do`];
  }
  if (action === 'settings') return dryRun ? [settingsText(id, { isDryRun: dryRun })] : [];
  const what =
    action === 'release' ? `${release.id} with ${etcPaths.join(', ')}` : 'only the program';
  return [
    ...(action === 'release' ? [describeTransfer(plan, dryRun)] : []),
    ...(program.version !== null || !hasProgram(plan) ? [describeProgram(program, dryRun)] : []),
    ...(action === 'edit'
      ? [`only the program of ${id} ${dryRun ? 'would restart' : 'restarts'}`]
      : []),
    ...(dryRun ? [`would deploy ${what}, then run the health check`] : []),
  ];
}

function describeTransfer({ release, transfer }: BoardPlan, dryRun: boolean): string {
  const { id, fileCount: all } = release;
  const { paths, bytes } = transfer;
  const what = paths.length === all ? `all ${all}` : `${paths.length} of ${all}`;
  return `${id}: ${dryRun ? 'would send' : 'sending'} ${what} files (${formatBytes(bytes)})`;
}

export function factsLine(member: string, board: string, facts: Facts): string {
  const { arch, freeKib, current, id, health } = facts;
  const runs =
    current === null
      ? 'no firmware yet'
      : `${id ?? 'unknown member'} ${isRunning(health) ? 'running' : 'stopped, with'} ${current.release} (deployment ${current.deployment})`;
  const radio = health.radio === undefined ? '' : `, ${radioText(health.radio)}`;
  return `${member} at ${board}: ${arch}, ${freeKib === null ? '' : `${formatBytes(freeKib * 1024)} free, `}${runs}${radio}`;
}

/**
 * Warns of another wire version, or returns null. `running` is the swarm's current wire
 * version, assumed to be this program's unless known.
 */
export function wireNotice(
  { version, wire }: Pick<Manifest, 'version' | 'wire'>,
  running: number = WIRE_VERSION,
): string | null {
  if (wire === running) return null;
  const age = wire > running ? 'newer' : 'older';
  return (
    `release ${version} uses wire protocol version ${wire}, which is ${age} than the running version ${running}. Members on different ` +
    'versions cannot communicate. Pads stay exclusive, but some robots cannot charge until all boards are updated, so ' +
    'charge them first and flash all boards in one session'
  );
}

export function settingsText(id: string, { isDryRun }: { readonly isDryRun: boolean }): string {
  return `${id} ${isDryRun ? 'would apply' : 'applied'} the levels, schedule and names without a restart`;
}
