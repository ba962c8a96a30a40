/**
 * Asks the leader to change the swarm's roster, and waits until the members' telemetry shows the
 * change. If the leader changes meanwhile, the new leader is asked. If too few robots can vote, the
 * change is made as a repair.
 */
import { swarmCommand } from '../../firmware/index.ts';
import { memberOrderText } from '../../firmware/telemetry/index.ts';
import type { Roster } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import type { ReceivedReply } from '../../src/runtime/command-sender.ts';
import { POLL_INTERVAL_MS, type PollingClock, REAL_TIME } from '../polling.ts';
import { forkedText } from './histories.ts';
import { awaitAgreement, isForked, joinHistories } from './join-histories.ts';
import { type Repair, repairFor } from './repair.ts';
import { leaderOf, newestRoster, type Witnesses, type ZoneStates } from './zone-states.ts';

export interface ZoneClient {
  /** A simulated zone has its own time. */
  readonly clock?: PollingClock;
  /** The configured roster. */
  readonly roster: Roster;
  /** How long a robot listens for the others before it makes a repair. */
  readonly rollCallMs: number;
  readonly states: ZoneStates;
  readonly witnesses?: Witnesses;
  readonly warn?: (text: string) => void;
  /** Resolves when a node of a broker cluster has accepted the connection, or all have failed. */
  triedAllNodes?(): Promise<void>;
  /** Sends the command to a robot. Resolves to null if the robot does not answer. */
  ask(id: string, change: string): Promise<ReceivedReply | null>;
}

/** `no` stops the work. With `unasked`, there is no terminal, and a script's other work continues. */
export type Consent = 'yes' | 'no' | 'unasked';

/** Asks the owner to confirm a statement. */
export type Confirm = (statement: string, condition?: string) => Promise<Consent>;

/** One answer holds for all statements with the same `condition`. */
export interface Question {
  readonly statement: string;
  readonly condition: string;
}

/** Null for a repair that is safe in any case. */
export function repairQuestion({ order, condition }: Repair): Question | null {
  const statement = `too few robots can agree to ${order.how} ${order.id}. To do it anyway, ${condition}`;
  return condition === null ? null : { statement, condition };
}

type Outcome =
  | { readonly done: true; readonly version: number; readonly robots: readonly string[] }
  /** `isRefused`: the leader has rejected this change, so waiting would not help. */
  | { readonly done: false; readonly why: string; readonly isRefused?: true };

/** A robot logs each refusal. */
const RETRY_MS = 400;
/** The states of all running robots arrive within this time. */
export const GATHER_MS = 1500;
const DECLINED = 'you did not confirm the repair';
/** Transient errors, which another leader or a retry can resolve. */
const TRANSIENT_ERROR =
  /does not lead|no robot leads now|another change is under way|still starting/;

/** `isObsolete` ends the attempt early, because another change has made the order doubtful. */
export async function changeMembers(
  zone: ZoneClient,
  order: MemberOrder,
  timeoutMs: number,
  confirm: Confirm = async () => 'unasked',
  isObsolete: () => boolean = () => false,
): Promise<Outcome> {
  const { states } = zone;
  const { nowMs, sleep } = zone.clock ?? REAL_TIME;
  await zone.triedAllNodes?.();
  if (order.how === 'join') return joinMembers(zone);
  let endMs = nowMs() + timeoutMs;
  let repairAtMs = nowMs() + GATHER_MS;
  let why =
    'no robot in the zone reports a leader; check that the robots are running with telemetry enabled';
  let whyNotRepaired: string | null = null;
  let isAnnounced = false;
  let askedLeader: string | null = null;
  /** The roster version when a robot first accepted the command. */
  let askedAt: number | null = null;
  const answers = new Map<string | null, Consent>([[null, 'yes']]);
  /** The roster version of the last roll call. The first one per version adds to the timeout. */
  let calledAt: number | null = null;
  /** Even a short timeout allows one attempt at a repair. */
  let isRepairDue = true;
  for (; nowMs() < endMs || isRepairDue; await sleep(POLL_INTERVAL_MS)) {
    const { version, robots } = newestRoster(states, zone.roster);
    if (askedAt !== null && version > askedAt && isAsWanted(zone, order))
      return { done: true, version, robots: Object.keys(robots) };
    if (isObsolete()) return { done: false, why: 'the members have changed meanwhile; try again' };
    if (isForked(zone)) return { done: false, why: forkedText() };
    const repair = repairFor(order, states, zone.roster, zone.witnesses);
    isRepairDue &&= repair !== null && nowMs() < repairAtMs;
    if (repair === null) {
      repairAtMs = nowMs() + GATHER_MS;
      whyNotRepaired = null;
    } else if (repair.refusal !== null && nowMs() >= repairAtMs) {
      // The robots may still learn the change from a running member, or hear that they have forked.
      await awaitAgreement(zone, () => isForked(zone));
      const refusal = repairFor(order, states, zone.roster, zone.witnesses)?.refusal;
      if (refusal && !isForked(zone)) return { done: false, why: refusal };
      isRepairDue = true;
      continue;
    } else if (nowMs() >= repairAtMs) {
      const { condition } = repair;
      const statement = repairQuestion(repair)?.statement ?? '';
      const leftMs = endMs - nowMs();
      if (!answers.has(condition)) answers.set(condition, await confirm(statement, condition!));
      endMs = nowMs() + leftMs;
      if (answers.get(condition) === 'unasked' && !repair.needsConsent) {
        zone.warn?.(`warning: ${statement}`);
        answers.set(condition, 'yes');
      }
      const consent = answers.get(condition);
      if (consent === 'no')
        return { done: false, why: askedLeader === null ? DECLINED : `${DECLINED}; ${why}` };
      const forced: ReceivedReply =
        consent === 'yes'
          ? await force(zone, repair)
          : { error: `${statement}. Confirm this with --yes` };
      // No retry can fix a refused signature.
      if (forced.code !== undefined) return { done: false, why: forced.error! };
      whyNotRepaired = forced.error;
      repairAtMs = nowMs() + GATHER_MS;
      if (whyNotRepaired === null) {
        whyNotRepaired = `${repair.by} has not made the repair; check that the missing robots are switched off`;
        askedAt ??= version;
        askedLeader = null;
        repairAtMs += zone.rollCallMs;
        endMs = Math.max(endMs + (calledAt === version ? 0 : zone.rollCallMs), repairAtMs);
        calledAt = version;
      }
    }
    const leader = leaderOf(states);
    if (leader === null || leader === askedLeader) continue;
    // The leader keeps trying to find a majority, so it gets no change that the owner may decline.
    if (repair && (repair.absent.includes(leader) || answers.get(repair.condition) !== 'unasked'))
      continue;
    // The leader may have missed the frames that announced the robot's disk.
    if ((order.how === 'add' || order.how === 'replace') && states.has(order.id) && !isAnnounced) {
      isAnnounced = true;
      await zone.ask(order.id, memberOrderText({ how: 'probe', id: order.id }));
      continue;
    }
    const answer = await zone.ask(leader, memberOrderText(order));
    if (answer === null) why = `the leader ${leader} is not responding`;
    else if (answer.error === null) {
      askedLeader = leader;
      askedAt ??= version;
      why = `a majority of the robots has not agreed yet; the leader ${leader} will keep trying`;
    } else if (askedAt === null && !TRANSIENT_ERROR.test(answer.error))
      return { done: false, why: answer.error, isRefused: true };
    else {
      why = answer.error;
      await sleep(RETRY_MS);
    }
  }
  return { done: false, why: whyNotRepaired ?? why };
}

async function joinMembers(zone: ZoneClient): Promise<Outcome> {
  const left = await joinHistories(zone);
  if (left?.isFork) return { done: false, why: left.text };
  const { version, robots } = newestRoster(zone.states, zone.roster);
  return { done: true, version, robots: Object.keys(robots) };
}

/** Retained states may be outdated, so every robot is asked first. `error` is an obstacle, or null. */
async function force({ states, ask }: ZoneClient, repair: Repair): Promise<ReceivedReply> {
  const { by, order, absent } = repair;
  const probes = await Promise.all(
    [...states.keys(), ...absent].map(async (id): Promise<ReceivedReply> => {
      const answer = await ask(id, memberOrderText({ how: 'probe', id }));
      if (absent.includes(id)) return { error: answer && `${id} is still starting` };
      if (answer === null) return { error: `${id} is not responding` };
      if (answer.code !== undefined) return { ...answer, error: `${id}: ${answer.error}` };
      const error = `${id} cannot take part in a repair; update it with ${swarmCommand('flash', '--all')}`;
      return { error: answer.error && error };
    }),
  );
  const obstacle = probes.find(({ error }) => error !== null);
  if (obstacle !== undefined) return obstacle;
  if (by === null)
    return { error: 'the running robots do not all hear each other; check their links' };
  return (await ask(by, memberOrderText(order))) ?? { error: `${by} is not responding` };
}

function isAsWanted({ states, roster }: ZoneClient, order: MemberOrder): boolean {
  const { how, id } = order;
  const { robots, retired = [] } = newestRoster(states, roster);
  if (roster.pads.some((pad) => pad.id === id)) return retired.includes(id) === (how === 'remove');
  if (!Object.hasOwn(robots, id)) return how === 'remove';
  if ('rank' in order) return how === 'add' || (robots[id] ?? order.rank) === order.rank;
  return how === 'replace' && states.get(id)?.standing !== 'outsider';
}
