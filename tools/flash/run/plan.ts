/** Turns a survey into a plan, which is plain data for `apply.ts`. It reads and changes nothing. */

import type { SwarmConfig, ZoneLock } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { connectsToBroker } from '../../../firmware/mqtt/index.ts';
import { plainLines } from '../../../src/common/plain-text.ts';
import { listedRobots } from '../../../src/protocol/index.ts';
import { mainBroker, usesHub } from '../../broker/hub-settings.ts';
import type { Question } from '../../cli/questions.ts';
import { newestRoster, type Witnesses, type ZoneStates } from '../../client/zone-states.ts';
import { BROKER_BACKUPS } from '../../hub/broker-files.ts';
import type { MembersReview } from '../../members/adopt-plans.ts';
import { listedVoters, nextChange, wantedOf } from '../../members/differences.ts';
import { repairFor } from '../../members/repair.ts';
import type { UndoReview } from '../base/deployment-base.ts';
import type { BoardPlan } from '../board/board-plan.ts';
import {
  type BoardChange,
  type BoardSurvey,
  boardChanges,
  planBoard,
  planLines,
  replacedMembers,
} from '../board/board-plan.ts';
import type { FlashOptions } from '../context.ts';
import type { Separation } from '../etc/network.ts';
import type { Adoption } from './adoption.ts';
import type { HubSurvey } from './hub-survey.ts';
import { isHub } from './load.ts';
import { lockoutQuestion } from './lock-out.ts';

export interface FlashPlan {
  /** What the owner sees, and may decline, before the first step. */
  readonly reviews: readonly InZone<Review>[];
  /** What the member steps are expected to ask. A no skips only that repair or lockout. */
  readonly questions: readonly Question[];
  /** The changes in a few lines. Empty for a single board. */
  readonly overview: readonly string[];
  readonly steps: readonly InZone<Step>[];
}

/** `zone` is an index into the survey's zones. The hub's steps belong to the first. */
export type InZone<T> = T & { readonly zone: number };

export type Review =
  | ({ readonly kind: 'undo' } & UndoReview)
  | ({ readonly kind: 'members' } & MembersReview)
  | { readonly kind: 'risk'; readonly statement: string };

export type Step = FolderStep | HubStep | BoardStep | MemberStep | Note;

/** Steps in the owner's folder. */
type FolderStep =
  | { readonly kind: 'record-members' }
  | { readonly kind: 'keep-secrets' }
  | { readonly kind: 'write-swarm-file' }
  | { readonly kind: 'report-files' }
  | { readonly kind: 'remember-address'; readonly ssh: string };

export type HubStep =
  | { readonly kind: 'install-mosquitto' }
  | { readonly kind: 'replace-hub-secrets'; readonly deletedHub: string }
  | { readonly kind: 'renew-certificates' }
  | { readonly kind: 'configure-broker'; readonly leaving: readonly string[] }
  | { readonly kind: 'check-broker'; readonly id: string }
  | { readonly kind: 'remove-broker'; readonly id: string }
  | { readonly kind: 'check-old-listener' }
  | { readonly kind: 'start-monitor' }
  | { readonly kind: 'check-bridge' };

type BoardStep =
  | { readonly kind: 'flash-board'; readonly board: BoardPlan }
  | {
      readonly kind: 'roll-out';
      readonly boards: readonly BoardPlan[];
      readonly moving: readonly string[];
    }
  | { readonly kind: 'show-monitor'; readonly id: string };

/** What these steps do depends on what the flashed members report. */
type MemberStep =
  | { readonly kind: 'update-members' }
  /** The boards of `replaced` now run other members. */
  | { readonly kind: 'lock-out'; readonly replaced: readonly string[] }
  | { readonly kind: 'clear-retained'; readonly ids: readonly string[] };

interface Note {
  readonly kind: 'note';
  readonly level: 'log' | 'warn';
  readonly text: string;
}

export interface Survey {
  /** In flashing order. */
  readonly zones: readonly ZoneSurvey[];
  /** Null if the run leaves the broker unchanged. */
  readonly hub: HubSurvey | null;
  /** The members that this run has just locked out. */
  readonly lockedOut: readonly string[];
}

export interface ZoneSurvey {
  /** The zone before any move to the hub. */
  readonly config: SwarmConfig;
  readonly without: readonly string[];
  readonly boards: readonly (BoardSurvey & KeptState & { readonly moves: readonly Separation[] })[];
  readonly undo: UndoReview | null;
  /** Syntax errors and unusable native modules, which the programs may never load. */
  readonly programDoubts?: readonly string[];
  readonly members: MembersReview;
  readonly adoption?: Adoption;
  /** Absent if no repair can become necessary, or the owner is not asked. */
  readonly running?: RunningZone | undefined;
}

type PlanOptions = Pick<FlashOptions, 'config' | 'all' | 'monitor' | 'ssh'>;

export function planFlash(survey: Survey, options: PlanOptions): FlashPlan {
  const { zones, hub, lockedOut } = survey;
  const { all, ssh } = options;
  const perZone = <T>(items: (zone: ZoneSurvey) => T[]): InZone<T>[] =>
    zones.flatMap((one, zone) => items(one).map((item) => ({ ...item, zone })));
  const preparation: Step[] = hub ? hubSteps(hub, zones) : [{ kind: 'keep-secrets' }];
  const overwrites = hub ? overwriteStatements(hub, options.config) : [];
  const risks = new Set([
    ...overwrites,
    ...zones.flatMap(({ programDoubts = [] }) => programDoubts),
  ]);
  return {
    reviews: [
      ...perZone(reviewsOf),
      ...[...risks].map((statement) => ({ kind: 'risk' as const, statement, zone: 0 })),
    ],
    questions: zones.flatMap(({ running, boards }) =>
      running ? foreseeQuestions(running, boards, { locksOut: hub !== null }) : [],
    ),
    overview: [
      ...(hub ? hubLines(hub, options.config) : []),
      ...(all ? zones.flatMap((zone) => planLines(changesIn(zone))) : []),
    ],
    steps: [
      ...perZone<Step>(() => [{ kind: 'record-members' }]),
      ...preparation.map((step) => ({ ...step, zone: 0 })),
      ...perZone((zone) =>
        all
          ? [
              ...rolloutSteps(zone),
              ...handoverSteps(survey, zone),
              ...adoptionSteps(zone),
              ...memberSteps(survey, zone),
            ]
          : singleSteps(zone, options),
      ),
      ...(ssh === undefined || lockedOut.length > 0
        ? []
        : perZone<Step>(() => [{ kind: 'remember-address', ssh }])),
    ],
  };
}

function reviewsOf({ undo, members }: ZoneSurvey): Review[] {
  const review: Review = { kind: 'members', ...members };
  return undo ? [{ kind: 'undo', ...undo }, review] : [review];
}

function changesIn({ boards }: ZoneSurvey): Map<string, BoardChange[]> {
  return new Map(
    boards.map((one) => [one.id, boardChanges(one.facts, one, one.release.id, one.moves)]),
  );
}

function idsWith(zone: ZoneSurvey, ...wanted: BoardChange[]): string[] {
  return [...changesIn(zone)].flatMap(([id, changes]) =>
    changes.some((change) => wanted.includes(change)) ? id : [],
  );
}

function singleSteps(zone: ZoneSurvey, { monitor }: PlanOptions): Step[] {
  const { config, boards } = zone;
  const board = planBoard(boards[0]!);
  const steps: Step[] = [
    { kind: 'flash-board', board },
    ...adoptionSteps(zone),
    { kind: 'update-members' },
  ];
  if (config.hub !== undefined) {
    const text = 'only roost flash --all sets up the broker and its accounts on the hub';
    steps.push({ kind: 'note', level: 'log', text });
  }
  if (monitor && !isHub(config, board.id)) steps.push({ kind: 'show-monitor', id: board.id });
  return steps;
}

function rolloutSteps(zone: ZoneSurvey): Step[] {
  const { without, boards } = zone;
  const moving = idsWith(zone, 'key', 'link');
  const rollout: Step = { kind: 'roll-out', boards: boards.map(planBoard), moving };
  if (moving.length === 0 || without.length === 0) return [rollout];
  const text = `flash ${without.join(', ')} too: a member with the previous link or key cannot reach the others`;
  return [{ kind: 'note', level: 'warn', text }, rollout];
}

function adoptionSteps({ adoption }: ZoneSurvey): Step[] {
  const text = adoption?.warning;
  return text === undefined ? [] : [{ kind: 'note', level: 'warn', text }];
}

/**
 * The swarm file changes only after the newcomers have reached the broker, because a member with a
 * second link passes its health check even without it.
 */
function hubSteps(hub: HubSurvey, zones: readonly ZoneSurvey[]): Step[] {
  const { facts, deletedHub, leaving, move } = hub;
  const steps: Step[] = [];
  if (!facts.hasMosquitto) steps.push({ kind: 'install-mosquitto' });
  if (deletedHub !== undefined) steps.push({ kind: 'replace-hub-secrets', deletedHub });
  steps.push(
    { kind: 'renew-certificates' },
    { kind: 'keep-secrets' },
    { kind: 'configure-broker', leaving },
  );
  const newcomers = zones.flatMap((zone) =>
    facts.accounts === null ? zone.boards.map(({ id }) => id) : idsWith(zone, 'install', 'link'),
  );
  for (const id of newcomers)
    if (hub.zones.some((zone) => zone.boards.has(id) && connectsToBroker(zone, id)))
      steps.push({ kind: 'check-broker', id });
  if (move) steps.push({ kind: 'write-swarm-file' });
  for (const text of move || hub.isNewUrl ? moveWarnings(hub, zones[0]!.boards) : [])
    steps.push({ kind: 'note', level: 'warn', text });
  return steps;
}

/** These follow once the zone's boards use the hub's broker. */
function handoverSteps({ hub, zones }: Survey, zone: ZoneSurvey): Step[] {
  if (hub === null) return [];
  const isHere = (id: string): boolean => zone.boards.some((board) => board.id === id);
  // A skipped board may still need its broker.
  const retired = zone.without.length > 0 ? [] : hub.formerHubs.filter(isHere);
  const steps = retired.map((id): Step => ({ kind: 'remove-broker', id }));
  // A bridge shows that the owner still needs another broker.
  if (zone === zones[0] && !zone.config.bridge) steps.push({ kind: 'check-old-listener' });
  if (isHere(hub.id)) steps.push({ kind: 'start-monitor' });
  if (isHere(hub.id) && zone.config.bridge) steps.push({ kind: 'check-bridge' });
  if (!usesHub(zone.config)) steps.push({ kind: 'report-files' });
  return steps;
}

function memberSteps({ hub, lockedOut }: Survey, { boards }: ZoneSurvey): Step[] {
  if (lockedOut.length > 0) return [{ kind: 'clear-retained', ids: lockedOut }];
  if (hub === null) return [{ kind: 'update-members' }];
  return [{ kind: 'update-members' }, { kind: 'lock-out', replaced: replacedMembers(boards) }];
}

/** A zone with its planned numbering, and what its members report before the first change. */
interface RunningZone {
  readonly config: SwarmConfig;
  readonly lock: ZoneLock;
  readonly states: ZoneStates;
  readonly witnesses?: Witnesses | undefined;
}

interface KeptState {
  /** The member was uninstalled from this board, which still has its state. */
  readonly hasKeptState?: boolean;
}

/**
 * Predicts what a repair or a lockout will ask once the boards are flashed, so that the owner can
 * answer first. A condition that arises later is still asked, because it protects the pads.
 */
export function foreseeQuestions(
  { config: { roster }, lock, states, witnesses }: RunningZone,
  boards: readonly (Pick<BoardSurvey, 'id' | 'facts'> & KeptState)[],
  { locksOut }: { readonly locksOut: boolean },
): Question[] {
  if (states.size === 0) return [];
  const newest = newestRoster(states, roster);
  const replaced = replacedMembers(boards);
  const after = new Map([...states].filter(([id]) => !replaced.includes(id)));
  for (const { id, facts, hasKeptState } of boards) {
    if (!listedVoters(roster).some((robot) => robot.id === id)) continue;
    const isSameCard = facts.id === id || hasKeptState;
    const standing = isSameCard ? (states.get(id)?.standing ?? 'member') : 'outsider';
    after.set(id, { leader: null, epoch: 0, ...states.get(id), standing });
  }
  const wanted = wantedOf(roster, lock);
  const order = nextChange(wanted, after);
  const repair = order && repairFor(order, after, roster, witnesses);
  const unaware = wanted.leaving.filter(
    (id) => Object.hasOwn(newest.robots, id) && !states.has(id) && !replaced.includes(id),
  );
  return [
    repair?.refusal === null ? repair.question : null,
    locksOut ? lockoutQuestion(roster, unaware) : null,
  ].filter((question) => question !== null);
}

function hubLines({ id, facts, move, formerHubs }: HubSurvey, path: string): string[] {
  return [
    ...(move?.lines ?? []).map((line) => `${path}: set ${line}`),
    ...(facts.hasMosquitto ? [] : [`${id}: install the Debian package mosquitto`]),
    ...(facts.accounts === null ? [`${id}: set up the broker and the monitor`] : []),
    ...(facts.accounts !== null && !facts.isBrokerRunning ? [`${id}: start the broker`] : []),
    ...formerHubs.map((former) => `${former}: remove the broker and the monitor`),
  ];
}

/** What the owner must agree to, because it discards an edit. */
function overwriteStatements(hub: HubSurvey, path: string): string[] {
  const { id, facts, before, isBrokerEdited } = hub;
  const statements: string[] = [];
  if (isBrokerEdited)
    statements.push(
      `${path} names the broker ${before!.shown}, which flashing replaces with that of the hub ${id}. ` +
        `To reach Home Assistant or a plug there, add bridge: "${before!.shown}"`,
    );
  if (facts.edited.length > 0)
    statements.push(
      `the broker's files were edited on ${id} (${plainLines(facts.edited.join(', '))}). Flashing replaces them, and keeps a copy in ${BROKER_BACKUPS}`,
    );
  return statements;
}

function moveWarnings(hub: HubSurvey, boards: readonly BoardSurvey[]): string[] {
  const { zones, isNewUrl, formerHubs } = hub;
  const url = mainBroker(zones[0]!)!.shown;
  const monitors = boards.filter(
    ({ id, facts }) => id !== hub.id && facts.kept.monitor && !formerHubs.includes(id),
  );
  return [
    ...new Set(isNewUrl ? zones.flatMap((zone) => manualSteps(zone, url)) : []),
    ...monitors.map(
      ({ id }) =>
        `${id} runs a second monitor, which repeats notifications; stop it with: ${commandFor('flash', id, '--no-monitor')}`,
    ),
  ];
}

/** The clients that `roost flash --all` cannot move to the broker at `url`. */
function manualSteps(zone: SwarmConfig, url: string): string[] {
  const { telemetry, boards, roster, anonymous, bridge } = zone;
  const bridgeable = [
    ...(telemetry!.homeAssistant ? ['Home Assistant'] : []),
    ...[...boards].flatMap(([id, one]) =>
      one.kind === 'plug' && !one.broker ? `the smart plug of ${id}` : [],
    ),
  ];
  const robots = anonymous
    ? ['each robot']
    : listedRobots(roster).flatMap(({ id, visitor }) => (visitor ? id : []));
  return [
    ...(bridge ? [] : bridgeable).map(
      (client) =>
        `set bridge to the broker of ${client}, or connect it to ${url} (see docs/run/hub.md)`,
    ),
    ...(telemetry!.vda5050 ? [`connect your fleet manager to ${url} (see docs/run/hub.md)`] : []),
    ...robots.map((robot) => `${robot} stays on the previous broker until it is flashed`),
  ];
}
