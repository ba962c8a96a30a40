/** Carries out the steps of a confirmed plan. */

import { randomBytes } from 'node:crypto';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { swarmCommand } from '../../../firmware/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import type { Manifest } from '../../../firmware/update/index.ts';
import { errorMessage } from '../../../src/common/format.ts';
import { clearRetained } from '../../hub/leavers.ts';
import { recordPlans } from '../../members/adopt-plans.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { rememberAddress } from '../../shell/ssh/known-address.ts';
import { readSwarmFile, selectedZone } from '../../swarm-file/swarm-file.ts';
import { boardChanges, resultText } from '../board/board-change.ts';
import { type FlashReport, factsLine, planBoard } from '../board/board-plan.ts';
import { refreshSurvey } from '../board/board-survey.ts';
import { checkFacts } from '../board/facts.ts';
import { flashBoard } from '../board/flash-board.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import type { FlashRun } from '../context.ts';
import { type MonitorPage, monitorPage, pageLines, startMonitor } from '../hub/monitor.ts';
import { applyHubStep } from './apply-hub.ts';
import { readBoard } from './connections.ts';
import { keptSettings } from './hub-survey.ts';
import { checkFiles, keepSecrets, reportFiles, type ZoneTarget } from './load.ts';
import { lockOut } from './lock-out.ts';
import { etcOf } from './member-etc.ts';
import { updateMembers } from './members.ts';
import { isRenamed } from './moving-pads.ts';
import { withProgress } from './progress.ts';
import { rollOut } from './rollout.ts';
import type { InZone, Step } from './steps.ts';
import type { OpenZone, Session, Surveyed } from './survey.ts';

/** What the steps have achieved so far. */
export interface Applied {
  /** The text of the swarm file, which a move to the hub changes. */
  text: string;
  /** By member, in flashing order. */
  readonly reports: Map<string, FlashReport>;
  /** The monitor's page. Null unless the hub's board was part of the run. */
  page: MonitorPage | null;
}

interface Application extends Surveyed {
  readonly session: Session;
  readonly applied: Applied;
}

/** A lockout rotates the key, so the zone then needs another plan. */
interface Lockout {
  readonly zone: ZoneTarget;
  readonly ids: readonly string[];
}

/** The errors of these steps already list the boards, or come after all boards are done. */
const WITHOUT_PROGRESS: readonly Step['kind'][] = ['roll-out', 'update-members'];

/** Rejects with a FlashError or a ConfigError. */
export async function applyStep(
  application: Application,
  step: InZone<Step>,
): Promise<Lockout | null> {
  const { session, opened, applied } = application;
  const options = { ...opened[step.zone]!.options, text: applied.text };
  const zone = { ...opened[step.zone]!, options };
  const run = { ...session, options };
  if (step.kind === 'lock-out') {
    const ids = await lockOut(run, currentConfig(zone), step.replaced);
    return ids.length === 0
      ? null
      : {
          ids,
          zone: { options, config: currentConfig(zone), ids: zone.ids, programs: zone.programs },
        };
  }
  try {
    await dispatch({ ...application, session: run }, zone, step);
    return null;
  } catch (error) {
    if (WITHOUT_PROGRESS.includes(step.kind)) throw error;
    const done = zone.ids.filter((id) => applied.reports.has(id));
    throw withProgress(error, options, { ids: zone.ids, done });
  }
}

async function dispatch(
  application: Application,
  zone: OpenZone,
  step: InZone<Exclude<Step, { kind: 'lock-out' }>>,
): Promise<void> {
  const { session, survey, applied } = application;
  const { options, reporter } = session;
  switch (step.kind) {
    case 'note':
      return reporter[step.level](step.text);
    case 'record-members':
      return recordMembers(application, step.zone);
    case 'keep-secrets':
      return keepSecrets(session.secrets, session);
    case 'write-swarm-file':
      return writeSwarmFile(application);
    case 'report-files':
      return reportFiles(session, checkFiles(options, zone.ids));
    case 'remember-address':
      for (const id of zone.ids) rememberAddress(zone.config, id, step.ssh);
      return;
    case 'flash-board':
      await flashMember(application, zone, zone.boards[0]!, { mayBeAlone: false });
      return;
    case 'roll-out': {
      // A later zone was surveyed long ago, and its health since then is not the update's doing.
      const boards =
        step.zone === 0
          ? zone.boards
          : await session.connections.reach(zone.boards.map(({ id }) => id));
      await rollOut({ ...step, boards, waitMs: options.waitMs }, (board, mayBeAlone) =>
        flashMember(application, zone, board, { mayBeAlone }),
      );
      return;
    }
    case 'show-monitor':
      return showMonitor(session, step.id);
    case 'update-members':
      return updateMembers(session, currentConfig(zone), zone.ids);
    case 'clear-retained':
      return takeOffPage(session, currentConfig(zone), step.ids);
    default:
      applied.page = (await applyHubStep(session, survey.hub!, step)) ?? applied.page;
  }
}

/** Unlike `zone.config`, this has the numbering and the settings that earlier steps wrote. */
function currentConfig({ options, etc }: ZoneTarget): SwarmConfig {
  return selectedZone(options, { member: etc?.id });
}

function recordMembers({ session, opened }: Application, zone: number): void {
  const { base, members } = opened[zone]!;
  base.accept();
  recordPlans(members, session.reporter.log);
}

function writeSwarmFile({ session, survey, applied }: Application): void {
  const { options, reporter } = session;
  // The new text was planned before the questions, which may have been open for a long time.
  if (readSwarmFile(options).text !== applied.text)
    throw new FlashError(
      'refused',
      `${options.config} was edited while this command ran, so the hub's settings were not added. No board was flashed`,
    );
  applied.text = survey.hub!.move!.text;
  writeAtomically(options.config, applied.text);
  for (const line of survey.hub!.move!.lines) reporter.log(`${options.config}: set ${line}`);
}

/** Earlier steps can renew a board's secrets or affect its health, so its plan is refreshed first. */
async function flashMember(
  { session, survey, applied }: Application,
  zone: OpenZone,
  connected: ConnectedBoard,
  { mayBeAlone }: { readonly mayBeAlone: boolean },
): Promise<FlashReport> {
  const { options, reporter, packages } = session;
  const { all, waitMs, force = false } = options;
  const board = await readBoard(connected);
  const { id, shell, facts, atMs } = board;
  if (all) reporter.detail(factsLine(id, shell.shown, facts));
  checkFacts(facts, { shell, id, nowMs: atMs, force: force || isRenamed(zone.config, board) });
  const kept = keptSettings(survey.hub, board);
  // A new value voids the settings that the member received over MQTT.
  const settings = { ...kept.settings, ROOST_FLASHED: randomBytes(6).toString('hex') };
  const etc = etcOf(options, id, { ...kept, settings }, zone.programs.get(id));
  const arch = facts.arch as Manifest['arch'];
  const target = { ...board, etc, release: await packages.of(arch, facts.current?.release) };
  const before = survey.zones.flatMap(({ boards }) => boards).find((one) => one.id === id)!;
  const now = await refreshSurvey(before, target);
  const plan = planBoard(now);
  const release = plan.action === 'release' ? await packages.of(arch) : target.release;
  const request = {
    ...target,
    release,
    ...reporter,
    programHashes: now.programHashes,
    waitMs,
    mayBeAlone,
  };
  zone.base.recordEtc(etc);
  const report = await flashBoard(request, plan);
  zone.base.recordSuccess(id);
  applied.reports.set(id, report);
  const changes = report.verdict === 'good' ? boardChanges(facts, now, release.id) : null;
  reporter.done(`${id}: ${resultText(changes, release.manifest.version)}`);
  // A direct link is up as soon as its port is open, which proves little. A rollout waits for the peers.
  if (!all && changes !== null && etc.address !== null && report.health.radio === 'up')
    reporter.log(
      `${id} has not heard from any other member yet. This is expected for the first board; otherwise run ` +
        shell.manualCommand('sudo -u roost roost doctor'),
    );
  return report;
}

async function showMonitor({ connections, reporter }: Session, id: string): Promise<void> {
  const shell = await connections.shell(id);
  await startMonitor(shell);
  reporter.log("the monitor's page is at:");
  for (const line of pageLines(await monitorPage(shell, null))) reporter.log(line);
}

async function takeOffPage(
  { reporter }: FlashRun,
  config: SwarmConfig,
  lockedOut: readonly string[],
): Promise<void> {
  reporter.log(`done: revoke the broker account of ${lockedOut.join(', ')}`);
  await clearRetained(config, lockedOut).catch((error: unknown) =>
    reporter.warn(
      `${errorMessage(error)}; to take ${lockedOut.join(', ')} off the page, run: ${swarmCommand('clean', '--force')}`,
    ),
  );
}
