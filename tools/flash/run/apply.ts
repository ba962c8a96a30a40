/** Carries out the steps of a confirmed plan. */

import { randomBytes } from 'node:crypto';
import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { shownPath } from '../../../firmware/config/index.ts';
import { swarmCommand } from '../../../firmware/index.ts';
import { writeAtomically } from '../../../firmware/store/index.ts';
import type { Manifest } from '../../../firmware/update/index.ts';
import { errorMessage } from '../../../src/common/format.ts';
import { hostAndPort, mainBroker } from '../../broker/hub-settings.ts';
import { brokerFiles } from '../../hub/broker-files.ts';
import { clearRetained } from '../../hub/leavers.ts';
import { discardHubSecrets, renewHubCertificates } from '../../hub/secrets.ts';
import { recordPlans } from '../../members/adopt-plans.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { rememberAddress } from '../../shell/ssh/known-address.ts';
import { readSwarmFile, selectedZone } from '../../swarm-file/swarm-file.ts';
import { advanceClock } from '../board/board-clock.ts';
import {
  boardChanges,
  type FlashReport,
  factsLine,
  planBoard,
  resultText,
} from '../board/board-plan.ts';
import { refreshSurvey } from '../board/board-survey.ts';
import { checkFacts } from '../board/facts.ts';
import { flashBoard } from '../board/flash-board.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import type { FlashReporter, FlashRun } from '../context.ts';
import { applyBroker, installMosquitto, removeBroker } from '../hub/broker-service.ts';
import {
  BRIDGE_CONNECTED,
  bridgeStatus,
  type MonitorPage,
  monitorPage,
  networkAddress,
  pageLines,
  startMonitor,
} from '../hub/monitor.ts';
import { ANONYMOUS_FILE, acceptsAnonymous, canReach } from '../hub/survey.ts';
import { readBoard } from './connections.ts';
import type { HubSurvey } from './hub-survey.ts';
import { keptSettings } from './hub-survey.ts';
import { checkFiles, etcOf, keepSecrets, reportFiles, type ZoneTarget } from './load.ts';
import { lockOut } from './lock-out.ts';
import { updateMembers } from './members.ts';
import { isRenamed } from './moving-pads.ts';
import type { HubStep, InZone, Step } from './plan.ts';
import { withProgress } from './progress.ts';
import { rollOut } from './rollout.ts';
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

const PLAIN_PORT = 1883;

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
    if (ids.length === 0) return null;
    return {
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
  const { session } = application;
  const { options, reporter } = session;
  switch (step.kind) {
    case 'note':
      return reporter[step.level](step.text);
    case 'record-members':
      return recordPlans(zone.members, reporter.log);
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
      return applyHubStep(application, step);
  }
}

/** Unlike `zone.config`, this has the numbering and the settings that earlier steps wrote. */
function currentConfig({ options, etc }: ZoneTarget): SwarmConfig {
  return selectedZone(options, { member: etc?.id });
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

async function applyHubStep(
  { session, survey, applied }: Application,
  step: HubStep,
): Promise<void> {
  const { reporter, connections, secrets } = session;
  const hub = survey.hub!;
  const { id, facts, zones } = hub;
  const shell = await connections.shell(id);
  const config = zones[0]!;
  const broker = mainBroker(config)!;
  switch (step.kind) {
    case 'install-mosquitto':
      reporter.log(`installing mosquitto on ${id}; this can take a few minutes`);
      // apt rejects package lists that seem to come from the future.
      await advanceClock(shell, reporter);
      return installMosquitto(shell, reporter);
    case 'replace-hub-secrets':
      discardHubSecrets(config);
      secrets.complete(zones);
      return reporter.warn(
        `switch off ${step.deletedHub} afterward, because its monitor would send false alarms. The page gets a new token`,
      );
    case 'renew-certificates': {
      const { written, notes } = renewHubCertificates(config);
      if (written.length > 0) reporter.log(`renewed ${written.map(shownPath).join(', ')}`);
      for (const note of notes) reporter.warn(note);
      return;
    }
    case 'configure-broker':
      if (await applyBroker(shell, brokerFiles(zones, step.leaving)))
        reporter.detail(`the broker is running at ${broker.shown}`);
      return;
    case 'check-broker':
      if (await canReach(await connections.shell(step.id), broker, facts)) return;
      throw new FlashError(
        'unreachable',
        `${step.id} cannot connect to ${broker.shown}; open TCP port ${broker.port} in the firewall of ${id}, ` +
          `and check that ${step.id} can resolve ${broker.host}. No board was flashed`,
      );
    case 'remove-broker':
      return removeBroker(await connections.shell(step.id));
    case 'check-old-listener':
      return warnOfOldListener(hub, shell, reporter);
    case 'start-monitor':
      await startMonitor(shell);
      applied.page = await monitorPage(shell, broker.host);
      return;
    case 'check-bridge': {
      const status = await bridgeStatus(shell);
      if (status === BRIDGE_CONNECTED) reporter.log('the bridge is connected');
      else if (status !== null)
        reporter.warn(
          `the bridge is down, and keeps trying: ${status}. The login and caFile of the other broker belong under bridge`,
        );
    }
  }
}

async function warnOfOldListener(
  { id, zones, facts, before, move }: HubSurvey,
  shell: BoardShell,
  reporter: FlashReporter,
): Promise<void> {
  const plugs = zones
    .flatMap(({ boards }) => [...boards.values()])
    .filter(({ kind }) => kind === 'plug');
  const unused = `is still open to anyone on the network, ${plugs.length > 0 ? 'and a smart plug may still need it' : 'but flashed members no longer use it'}`;
  const own = facts.hasAnonymousFile ? await networkAddress(shell) : null;
  if (own !== null && (await acceptsAnonymous(shell, own, PLAIN_PORT))) {
    const close = `sudo mv ${ANONYMOUS_FILE} ${ANONYMOUS_FILE}.off`;
    reporter.warn(
      `the old anonymous listener on port ${PLAIN_PORT} of ${id} ${unused}. If nothing else needs it, close it: ` +
        `${shell.manualCommand(close)} && ${shell.manualCommand('sudo systemctl restart mosquitto')}`,
    );
    return;
  }
  if (
    move &&
    before?.scheme === 'mqtt' &&
    (await acceptsAnonymous(shell, before.host, before.port))
  )
    reporter.warn(
      `the old anonymous listener at ${hostAndPort(before.host, before.port)} ${unused}. If nothing else needs it, remove it from that broker's configuration`,
    );
}
