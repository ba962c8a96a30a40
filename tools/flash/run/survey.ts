/** Reads everything that the plan depends on, and refuses a board that cannot be flashed. */

import { dirname } from 'node:path';
import { lockKey } from '../../../firmware/config/index.ts';
import type { Manifest } from '../../../firmware/update/index.ts';
import { readZoneStates } from '../../client/zone-connection.ts';
import type { NewSecrets } from '../../hub/secrets.ts';
import { reviewMembers } from '../../members/adopt-plans.ts';
import { localLock, type MembersPlan } from '../../members/plan.ts';
import { FlashError, unlessInterrupted } from '../../shell/flash-error.ts';
import { type SwarmFile, selectedZone } from '../../swarm-file/swarm-file.ts';
import { DeploymentBase, type UndoReview } from '../base/deployment-base.ts';
import { checkBoardPlan, factsLine, planBoard } from '../board/board-plan.ts';
import { checkSoftware } from '../board/board-software.ts';
import { surveyBoard } from '../board/board-survey.ts';
import { checkFacts } from '../board/facts.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import { hasState, readInstalled } from '../board/installed-board.ts';
import type { ShellRun } from '../context.ts';
import type { Etc } from '../etc/etc-files.ts';
import {
  hasNewerKey,
  type Network,
  networkOf,
  type Separation,
  separations,
} from '../etc/network.ts';
import { nativeModuleProblems } from '../program/native-modules.ts';
import { checkSyntax } from '../program/syntax.ts';
import { type ReleaseSource, requireSupported } from '../release-source.ts';
import { type Adoption, surveyAdoption } from './adoption.ts';
import type { Connections } from './connections.ts';
import { compareHub, type HubSurvey, keptSettings } from './hub-survey.ts';
import { etcOf, reportFiles, type Targets, type ZoneTarget } from './load.ts';
import { surveyMembers } from './members.ts';
import { inHandoverOrder, isRenamed, requireStopped } from './moving-pads.ts';
import type { Survey, ZoneSurvey } from './plan.ts';
import { withProgress } from './progress.ts';

/** A run with the resources that last until its end. */
export interface Session extends ShellRun {
  readonly connections: Connections;
  readonly packages: ReleaseSource;
  readonly secrets: NewSecrets;
}

/** A zone's open boards and local records, which the steps need but the plan does not. */
export interface OpenZone extends ZoneTarget {
  readonly boards: readonly ConnectedBoard[];
  /** By member, for the boards that have a swarm file. */
  readonly networks: ReadonlyMap<string, Network>;
  readonly base: DeploymentBase;
  readonly undo: UndoReview | null;
  readonly members: readonly MembersPlan[];
  readonly adoption: Adoption;
}

export interface Surveyed {
  readonly survey: Survey;
  /** In the order of `survey.zones`. */
  readonly opened: readonly OpenZone[];
}

/** Changes no board. The hub must delete the accounts of `lockedOut`. */
export async function surveySwarm(
  session: Session,
  targets: Targets,
  lockedOut: readonly string[],
): Promise<Surveyed> {
  const failIn =
    (zone: ZoneTarget) =>
    (error: unknown): never => {
      throw withProgress(error, session.options, zone);
    };
  const opened: OpenZone[] = [];
  for (const target of targets.zones) {
    const boards = inHandoverOrder(target.config, await session.connections.reach(target.ids));
    opened.push(await openZone(session, target, boards).catch(failIn(target)));
  }
  const plannedLock = plannedLockOf(opened);
  const { hubId } = targets;
  const hub =
    hubId === null
      ? null
      : await compareHub({
          options: { ...opened[0]!.options, plannedLock },
          id: hubId,
          connections: session.connections,
          boardsByZone: opened.map(({ boards }) => boards),
          networks: [...opened[0]!.networks.values()],
          secrets: session.secrets,
          lockedOut,
        }).catch(failIn(opened[0]!));
  const zones: ZoneSurvey[] = [];
  for (const zone of opened) {
    const text = hub?.move?.text ?? zone.options.text;
    const options = { ...zone.options, text, plannedLock };
    const survey = await surveyZone(session, { ...zone, options }, hub).catch(failIn(zone));
    const isAsked = !options.dryRun && lockedOut.length === 0;
    const running = isAsked
      ? await unlessInterrupted(readRunning(zone), session.signal)
      : undefined;
    zones.push({ ...survey, running });
  }
  return { survey: { zones, hub, lockedOut }, opened };
}

async function openZone(
  session: Session,
  target: ZoneTarget,
  boards: readonly ConnectedBoard[],
): Promise<OpenZone> {
  const { options, config, programs, etc } = target;
  const run = { ...session, options };
  if (etc) {
    reportFiles(run, [etc]);
    for (const line of etc.moved) run.reporter.detail(line);
    run.reporter.detail(factsLine(etc.id, boards[0]!.shell.shown, boards[0]!.facts));
  }
  const { force = false } = options;
  for (const { id, shell, facts, atMs } of boards)
    checkFacts(facts, { shell, id, nowMs: atMs, force: force || isRenamed(config, { id, facts }) });
  if (!force) await unlessInterrupted(requireStopped(config, boards), run.signal);
  const base = new DeploymentBase(run, config);
  const undo = await base.survey(boards, (id, kept) => etcOf(options, id, kept, programs.get(id)));
  const shells = boards.map(({ shell }) => shell);
  const members = await surveyMembers(run, etc?.zones ?? [config], shells);
  const networks = new Map<string, Network>();
  for (const { id, shell } of options.all || config.hub !== undefined ? boards : []) {
    const network = await networkOf(id, (path) => readInstalled(shell, path));
    if (network !== null) networks.set(id, network);
  }
  const adoption = await unlessInterrupted(surveyAdoption(config, boards), run.signal);
  const firstPass = { ...options, oldGuard: adoption.oldGuard };
  return { ...target, options: firstPass, boards, networks, base, undo, members, adoption };
}

function plannedLockOf(zones: readonly OpenZone[]): SwarmFile['plannedLock'] {
  const plans = zones.flatMap(({ members }) => members);
  return Object.fromEntries(plans.map(({ config, lock }) => [lockKey(config), lock]));
}

/** Only a change of the members or a new card can lead to a repair. */
async function readRunning(zone: OpenZone): Promise<ZoneSurvey['running']> {
  const { options, members, boards, etc } = zone;
  const { lock, steps } = members[0]!;
  const isUnchanged = steps.length === 0 && boards.every(({ id, facts }) => facts.id === id);
  if (isUnchanged || zone.config.anonymous || !localLock(zone.config)?.deployed) return undefined;
  const config = selectedZone(
    { ...options, plannedLock: plannedLockOf([zone]) },
    { member: etc?.id },
  );
  const { states, witnesses } = await readZoneStates(config);
  return { config, lock, states, witnesses };
}

async function surveyZone(
  { packages }: Session,
  zone: OpenZone,
  hub: HubSurvey | null,
): Promise<ZoneSurvey> {
  const { options, config, undo, members, adoption } = zone;
  const { all, dryRun, without = [] } = options;
  const boards: ZoneSurvey['boards'][number][] = [];
  const programDoubts: string[] = [];
  for (const board of zone.boards) {
    const { id, facts } = board;
    const etc = etcOf(options, id, keptSettings(hub, board), zone.programs.get(id));
    const moves = await compareNetworks(zone.networks.get(id) ?? null, etc);
    const release = await packages.of(facts.arch as Manifest['arch'], facts.current?.release);
    requireSupported(id, [facts.current?.release, release.manifest.version]);
    const survey = await surveyBoard({ ...board, etc, release });
    checkBoardPlan(planBoard(survey));
    const mayRefuse = Boolean(all && !dryRun) && facts.current === null;
    const { command } = etc.program;
    const software = await checkSoftware(board.shell, { id, command, mayRefuse });
    programDoubts.push(...(await checkSyntax(board.shell, etc.program, survey.program.changed)));
    const { changed } = survey.program;
    const target = { arch: release.manifest.arch, folder: dirname(config.file), changed };
    programDoubts.push(...nativeModuleProblems(etc.program, target));
    const hasKeptState = facts.id === null && (await hasState(board.shell, id));
    boards.push({ ...survey, moves, hasKeptState, warnings: [...survey.warnings, ...software] });
  }
  return {
    config,
    without,
    boards,
    undo,
    programDoubts,
    adoption,
    members: reviewMembers(members),
  };
}

/** Rejects with a FlashError if a swarm with a hub has rotated its key since this folder was copied. */
async function compareNetworks(installed: Network | null, etc: Etc): Promise<Separation[]> {
  if (installed === null) return [];
  const { id } = etc;
  const wanted = await networkOf(
    id,
    async (path) => etc.files.find((file) => file.path === path)?.content.toString() ?? null,
  );
  // Such a folder would give a removed robot its account back.
  if (etc.zones[0]!.hub !== undefined && hasNewerKey(installed, wanted))
    throw new FlashError(
      'refused',
      `this folder has an older swarm key than ${id}; copy the folder that flashed last, or see "Replace lost keys" in docs/run/fleet.md. No board was changed`,
    );
  return separations(installed, wanted);
}
