/**
 * Flashes one board with a release and a configuration, over any `BoardShell`.
 *
 * The steps are inspect, send, switch and watch. No file is modified until all checks pass,
 * and the running release is not touched until all files have arrived and been verified. Every
 * error states the condition in which the board was left.
 */

import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type Manifest, type ReleaseFile, SUMS_FILE } from '../../firmware/update/index.ts';
import { formatBytes, formatSeconds } from '../../src/runtime/format.ts';
import { applySettings, settingsText } from './apply-settings.ts';
import { boardChanges, hasConfiguration } from './board-change.ts';
import { advanceClock } from './board-clock.ts';
import { lockBoard } from './board-lock.ts';
import type { BoardShell } from './board-shell.ts';
import { warnOfDevices } from './devices.ts';
import type { Etc } from './etc-files.ts';
import {
  checkFacts,
  checkFit,
  type Facts,
  isClockBehind,
  isHealthy,
  isRunning,
  keptFor,
  type PreservedSettings,
  radioText,
} from './facts.ts';
import { FlashError } from './flash-error.ts';
import { Guard, type GuardFiles } from './guard.ts';
import { warnOfHostNames } from './host-names.ts';
import { isTracked } from './installed-board.ts';
import { leakWarning } from './program/notes.ts';
import { describeProgram, planProgram } from './program/transfer.ts';
import { warnOfSystem } from './system-needs.ts';
import { etcTarStream, releaseTar } from './tar-stream.ts';
import { runTrial } from './trial.ts';
import { wireNotice } from './wire-notice.ts';

/** A local release, verified against its checksum list. */
export interface LocalRelease {
  readonly id: string;
  /** The release's root folder. */
  readonly folder: string;
  readonly manifest: Manifest;
  /** All files except SHA256SUMS. */
  readonly files: readonly ReleaseFile[];
}

interface FlashRequest {
  readonly shell: BoardShell;
  readonly id: string;
  /**
   * Builds the member's configuration, given the board's preserved settings. Throws ConfigError.
   */
  readonly etcFor: (kept: PreservedSettings) => Etc;
  /** For a board that has no guard yet. */
  readonly guard: GuardFiles;
  /** Builds or reads the release for an architecture. Its errors are passed through. */
  readonly release: (arch: Manifest['arch']) => Promise<LocalRelease>;
  readonly waitMs: number;
  /** Only reports what would be done. */
  readonly dryRun: boolean;
  /** Flashes even a board that runs a different member. */
  readonly force: boolean;
  /** True if the caller already holds the board's lock (board-lock.ts). */
  readonly isHeld?: boolean;
  /** The health check requires a link but no peers, which may not be on that link yet. */
  readonly mayBeAlone?: boolean;
  /** Receives progress lines. */
  readonly log: (line: string) => void;
  /** Receives non-fatal warnings. */
  readonly warn: (line: string) => void;
  readonly onBytes: (sent: number, total: number) => void;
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
/** The health required after a wire version change, when no peer can be heard yet. */
const ISOLATED_HEALTH = 'radio=up,store=ok,body=ok';

/**
 * Rejects with a FlashError. The previous release then still runs, unless the message says
 * otherwise.
 */
export async function flashBoard(request: FlashRequest): Promise<FlashReport> {
  const { shell, dryRun, isHeld = false } = request;
  const held = dryRun || isHeld ? null : await lockBoard(shell);
  let guard: Guard | null = null;
  try {
    guard = await Guard.of(shell, request.guard);
    return await flashLocked(request, guard);
  } finally {
    await guard?.cleanUp();
    await held?.release();
  }
}

async function flashLocked(request: FlashRequest, guard: Guard): Promise<FlashReport> {
  const { shell, id, dryRun, force, log } = request;
  const facts = await guard.facts();
  log(`${id} at ${shell.shown}: ${factsLine(facts)}`);
  checkFacts(facts, { shell, id, nowMs: Date.now(), force });
  const kept = keptFor(facts, id);
  // A new value voids the settings that the member received over MQTT.
  const settings = { ...kept.settings, ROOST_FLASHED: randomBytes(6).toString('hex') };
  const etc = request.etcFor({ ...kept, settings });
  if (!dryRun && isClockBehind(facts, Date.now())) await advanceClock(shell, request);
  await warnOfDevices(request, etc.devices, facts.groups);
  await warnOfSystem(request, etc.needs);
  await warnOfHostNames(request, etc);
  const release = await request.release(facts.arch as Manifest['arch']);
  const before = facts.current?.release ?? null;
  const running = await guard.wire();
  const isOtherWire = running !== null && running !== release.manifest.wire;
  const onBoard = facts.program ? await guard.programHashes() : null;
  const program = planProgram(etc.program, onBoard);
  const leak = leakWarning(id, etc.program, onBoard);
  if (leak !== null) request.warn(leak);
  const base = {
    ...{ id, board: shell.shown, release: release.id, before, isOtherWire },
    program: program.version,
  };
  const isSameBase = before === release.id && hasConfiguration(facts, etc) && facts.id === etc.id;
  const isSameProgram =
    program.version === (facts.program?.version ?? null) && program.changed.length === 0;
  if (isSameBase && isSameProgram && isHealthy(facts.health)) {
    const what = program.version === null ? 'configuration' : 'configuration and program';
    log(`${id} is already running ${release.id} with this ${what}; nothing to do`);
    return {
      ...base,
      verdict: 'unchanged',
      deployment: null,
      filesSent: 0,
      bytesSent: 0,
      health: facts.health,
    };
  }
  const isLive = isSameProgram && boardChanges(facts, etc, release.id).includes('settings');
  if (isLive && (await guard.isReleaseIntact())) {
    const result = await flashSettings(request, guard, facts, {
      ...etc,
      files: [...etc.files, ...program.files],
    });
    log(settingsText(id, dryRun));
    return { ...base, ...result, filesSent: 0, bytesSent: 0 };
  }
  // Such a deployment keeps member.env, which must first get its mark.
  const isProgramOnly =
    isSameBase && !isSameProgram && (await isTracked(shell)) && (await guard.isReleaseIntact());
  const load = isProgramOnly ? NO_TRANSFER : planTransfer(release, await guard.fileHashes());
  const notice = isOtherWire ? wireNotice(release.manifest, running) : null;
  if (notice !== null) request.warn(notice);
  checkFit(facts, shell, release.manifest, load.bytes + program.totalBytes + MARGIN_BYTES);
  if (!isProgramOnly) log(describeTransfer(request, release, load));
  if (program.version !== null || !isSameProgram) log(describeProgram(program, dryRun));
  const sent = {
    filesSent: load.paths.length + program.files.length,
    bytesSent: load.bytes + program.bytes,
  };
  if (dryRun) {
    const configuration = etc.files.map(({ path }) => path).join(', ');
    const what = isProgramOnly ? 'only the program' : `${release.id} with ${configuration}`;
    log(`would deploy ${what}, then run the health check`);
    return { ...base, ...sent, verdict: 'planned', deployment: null, health: facts.health };
  }
  if (!isProgramOnly) await send(request, guard, release, load, before);
  if (program.hasNewRequirements)
    log('installing the Python requirements on the board; this can take several minutes');
  const deploy = (): Promise<number> =>
    isProgramOnly
      ? guard.deploy(release.id, '--program', etcTarStream(program.files))
      : guard.deploy(release.id, '--etc', etcTarStream([...etc.files, ...program.files]));
  const deploying = facts.knowsPrograms ? deploy() : guard.withOwnGuard(deploy);
  const deployment = await beforeSwitch(request, before, deploying);
  const health = await runTrial(request, guard, {
    release: release.id,
    deployment,
    before,
    role: etc.role,
    need: isOtherWire
      ? ISOLATED_HEALTH
      : (request.mayBeAlone ? demandWithoutPeers : demandOfOlderGuard)(facts, etc),
    formerPid: facts.health.pid,
  });
  if (health.lostlinks)
    request.warn(`${id} is running without full redundancy; links down: ${health.lostlinks}`);
  // A UDP link is up as soon as its port is open, which proves little.
  if (etc.udp !== null && health.radio === 'up')
    log(
      `${id} has not heard from any other member yet. This is expected for the first board; otherwise run ` +
        shell.manualCommand('sudo -u roost roost doctor'),
    );
  return { ...base, ...sent, verdict: 'good', deployment, health };
}

async function flashSettings(
  request: FlashRequest,
  guard: Guard,
  { current, health }: Facts,
  etc: Etc,
): Promise<Pick<FlashReport, 'verdict' | 'deployment' | 'health'>> {
  if (request.dryRun) return { verdict: 'planned', deployment: null, health };
  const { release, deployment } = current!;
  const staged = await beforeSwitch(
    request,
    release,
    guard.deploy(release, '--etc', etcTarStream(etc.files)),
  );
  return { verdict: 'good', deployment, health: await applySettings(request, guard, etc, staged) };
}

function factsLine({ arch, freeKib, current, id, health }: Facts): string {
  const runs =
    current === null
      ? 'no firmware yet'
      : `${id ?? 'unknown member'} ${isRunning(health) ? 'running' : 'stopped, with'} ${current.release} (deployment ${current.deployment})`;
  const radio = health.radio === undefined ? '' : `, ${radioText(health.radio)}`;
  return `${arch}, ${freeKib === null ? '' : `${formatBytes(freeKib * 1024)} free, `}${runs}${radio}`;
}

/**
 * An older guard requires only what the running member achieves, and so would accept a broken
 * program in place of another. Returns null where the guard's own rule is enough.
 */
function demandOfOlderGuard({ knowsPrograms, health }: Facts, { program }: Etc): string | null {
  if (knowsPrograms || program.command.length === 0 || (health.body ?? 'ok') === 'ok') return null;
  const radio = health.radio === 'down' ? [] : [`radio=${health.radio}`];
  return [...radio, ...(health.store === 'ok' ? ['store=ok'] : []), 'body=ok'].join(',');
}

/** Requires the link, even if the previous one was down. The rest must be no worse than before. */
function demandWithoutPeers({ health }: Facts, { program }: Etc): string {
  const { store = 'ok', body = 'ok' } = health;
  const needsBody = body === 'ok' || program.command.length > 0;
  return [
    'radio=up',
    ...(store === 'ok' ? ['store=ok'] : []),
    ...(needsBody ? ['body=ok'] : []),
  ].join();
}

interface Transfer {
  /** The files that the board lacks, with SHA256SUMS first. */
  readonly paths: readonly string[];
  readonly bytes: number;
}

const NO_TRANSFER: Transfer = { paths: [], bytes: 0 };

function planTransfer(release: LocalRelease, there: ReadonlySet<string>): Transfer {
  const lacking = release.files.filter(({ sha256 }) => !there.has(sha256)).map(({ path }) => path);
  const paths = [SUMS_FILE, ...lacking];
  return {
    paths,
    bytes: paths.reduce((sum, path) => sum + statSync(join(release.folder, path)).size, 0),
  };
}

function describeTransfer(
  { dryRun }: FlashRequest,
  { id, files }: LocalRelease,
  { paths, bytes }: Transfer,
): string {
  const all = files.length + 1;
  const what = paths.length === all ? `all ${all}` : `${paths.length} of ${all}`;
  return `${id}: ${dryRun ? 'would send' : 'sending'} ${what} files (${formatBytes(bytes)})`;
}

async function send(
  request: FlashRequest,
  guard: Guard,
  { id, folder }: LocalRelease,
  { paths, bytes }: Transfer,
  before: string | null,
): Promise<void> {
  const beganMs = performance.now();
  await beforeSwitch(request, before, guard.bootstrap());
  const tar = releaseTar(folder, paths, (sent) => request.onBytes(Math.min(sent, bytes), bytes));
  await beforeSwitch(request, before, guard.receive(id, tar));
  request.log(`sent and verified in ${formatSeconds(performance.now() - beganMs, 1)}`);
}

/** Adds to any FlashError before the switch that the board still runs its previous release. */
async function beforeSwitch<T>(
  { shell }: FlashRequest,
  before: string | null,
  act: Promise<T>,
): Promise<T> {
  try {
    return await act;
  } catch (error) {
    if (!(error instanceof FlashError)) throw error;
    throw withBoardState(error, shell.shown, before);
  }
}

export function withBoardState(
  error: FlashError,
  board: string,
  before: string | null,
): FlashError {
  const runs = before === null ? 'still has no firmware' : `is still running ${before}`;
  const again = error.kind === 'refused' ? '' : '; run the same command again to resume';
  return new FlashError(error.kind, `${error.message}; ${board} ${runs}${again}`, { cause: error });
}
