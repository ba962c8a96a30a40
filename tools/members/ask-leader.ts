/**
 * Asks the leader to change the swarm's roster, and waits until the members' telemetry shows the
 * change. If the leader changes meanwhile, the new leader is asked. If too few robots can vote, the
 * change is made as a repair.
 */
import { swarmCommand } from '../../firmware/index.ts';
import { memberOrderText } from '../../firmware/telemetry/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import type { ReceivedReply } from '../../src/runtime/command-sender.ts';
import { POLL_INTERVAL_MS, REAL_TIME } from '../cli/polling.ts';
import { type Confirm, unconfirmedText } from '../cli/questions.ts';
import { GATHER_MS, leaderOf, newestRoster, type ZoneClient } from '../client/zone-states.ts';
import { forkedText } from './histories.ts';
import { awaitAgreement, isForked, joinHistories } from './join-histories.ts';
import { type Repair, repairFor } from './repair.ts';

type Outcome =
  | { readonly done: true; readonly version: number; readonly robots: readonly string[] }
  | {
      readonly done: false;
      readonly why: string;
      /** `refused`: the leader has rejected this change, so waiting would not help. */
      readonly code?: 'refused' | 'unconfirmed';
    };

/** A robot logs each refusal. */
const RETRY_MS = 400;
/** Transient errors, which another leader or a retry can resolve. */
const TRANSIENT_ERROR =
  /does not lead|no robot leads now|another change is under way|still starting/;

/** `isObsolete` ends the attempt early, because another change has made the order doubtful. */
export async function changeMembers(
  zone: ZoneClient,
  order: MemberOrder,
  timeoutMs: number,
  confirm: Confirm = async () => false,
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
      const { question } = repair;
      const leftMs = endMs - nowMs();
      if (question !== null && !(await confirm(question))) {
        const pending = askedLeader === null ? '' : `; ${why}`;
        return { done: false, why: unconfirmedText(question) + pending, code: 'unconfirmed' };
      }
      endMs = nowMs() + leftMs;
      const forced = await force(zone, repair);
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
    // The leader keeps trying to find a majority, so it gets no change that the owner may decline.
    if (repair !== null || leader === null || leader === askedLeader) continue;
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
      return { done: false, why: answer.error, code: 'refused' };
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
