/**
 * Has the robot that leads change who belongs to the swarm, and waits until that is done: over the broker, from what
 * members tell of themselves there. Who leads may change meanwhile; then the next one is asked.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { memberOrderText } from '../../firmware/telemetry/member-order.ts';
import type { MemberOrder } from '../../src/roles/orders.ts';

export interface Conversation {
  /** Newest states of the zone's robots, as they were published, by id. */
  readonly states: ReadonlyMap<string, ShownState>;
  /** Sends the order to a robot; null for no answer. */
  ask(id: string, change: string): Promise<{ readonly error: string | null } | null>;
}

/** What of a member's state counts here (src/roles/describe.ts). */
export interface ShownState {
  readonly leader: string | null;
  readonly epoch: number;
  /** Absent while the roster has never changed. */
  readonly roster?: {
    readonly version: number;
    readonly robots: Readonly<Record<string, number>>;
  };
}

export type Outcome =
  | { readonly done: true; readonly version: number; readonly robots: readonly string[] }
  | { readonly done: false; readonly why: string };

const LOOK_MS = 100;
/** Answers that another leader, or a little time, makes better. */
const FOR_NOW = /does not lead|no robot leads now|another change is under way|still starting/;

export async function changeMembers(
  { states, ask }: Conversation,
  order: MemberOrder,
  patienceMs: number,
): Promise<Outcome> {
  const endMs = performance.now() + patienceMs;
  let why = 'no robot of the zone says who leads; are they running, with telemetry?';
  /** Who has taken the order last, and which version there was before anybody had. */
  let asked = null as { readonly of: string; readonly version: number } | null;
  for (; performance.now() < endMs; await sleep(LOOK_MS)) {
    const leader = leaderOf(states);
    const roster = newest(states);
    if (asked !== null && roster && roster.version > asked.version && isAsWanted(roster, order))
      return { done: true, version: roster.version, robots: Object.keys(roster.robots) };
    if (leader === null || leader === asked?.of) continue;
    const answer = await ask(leader, memberOrderText(order));
    if (answer === null) why = `${leader} leads, and does not answer`;
    else if (answer.error === null) {
      asked = { of: leader, version: asked?.version ?? roster?.version ?? 0 };
      why = `no majority of the robots has agreed yet; ${leader} goes on with it`;
    } else if (asked === null && !FOR_NOW.test(answer.error))
      return { done: false, why: answer.error };
    else why = answer.error;
  }
  return { done: false, why };
}

function leaderOf(states: Conversation['states']): string | null {
  const all = [...states.values()].filter(({ leader }) => leader !== null);
  return all.toSorted((a, b) => b.epoch - a.epoch)[0]?.leader ?? null;
}

function newest(states: Conversation['states']): ShownState['roster'] {
  const known = [...states.values()].flatMap(({ roster }) => (roster ? [roster] : []));
  return known.toSorted((a, b) => b.version - a.version)[0];
}

/** A disk shows nowhere: there a newer version must do. */
function isAsWanted({ robots }: NonNullable<ShownState['roster']>, order: MemberOrder): boolean {
  const rank = robots[order.id];
  if (order.how === 'remove') return rank === undefined;
  return 'rank' in order ? rank === order.rank : rank !== undefined;
}
