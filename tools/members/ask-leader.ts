/**
 * Asks the leader to change the swarm's roster, and waits until the members' telemetry shows the
 * change. If the leader changes meanwhile, the new leader is asked.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { memberOrderText } from '../../firmware/telemetry/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';

export interface ZoneClient {
  /** The latest published state of each robot in the zone, by id. */
  readonly states: ReadonlyMap<string, ShownState>;
  /** Resolves when a node of a broker cluster has accepted the connection, or all have failed. */
  triedAllNodes?(): Promise<void>;
  /** Sends the command to a robot. Resolves to null if the robot does not answer. */
  ask(id: string, change: string): Promise<{ readonly error: string | null } | null>;
}

/** The part of a member's published state that is needed here (src/roles/describe.ts). */
export interface ShownState {
  readonly leader: string | null;
  readonly epoch: number;
  /** Absent while the roster has never changed. */
  readonly roster?: {
    readonly version: number;
    readonly robots: Readonly<Record<string, number>>;
  };
}

type Outcome =
  | { readonly done: true; readonly version: number; readonly robots: readonly string[] }
  | { readonly done: false; readonly why: string };

const POLL_INTERVAL_MS = 100;
/** Transient errors, which another leader or a retry can resolve. */
const TRANSIENT_ERROR =
  /does not lead|no robot leads now|another change is under way|still starting/;

export async function changeMembers(
  { states, ask, triedAllNodes }: ZoneClient,
  order: MemberOrder,
  timeoutMs: number,
): Promise<Outcome> {
  await triedAllNodes?.();
  const endMs = performance.now() + timeoutMs;
  let why =
    'no robot in the zone reports a leader; check that the robots are running with telemetry enabled';
  /** The last leader that accepted the command, and the roster version before the first did. */
  let asked = null as { readonly of: string; readonly version: number } | null;
  for (; performance.now() < endMs; await sleep(POLL_INTERVAL_MS)) {
    const leader = leaderOf(states);
    const roster = newest(states);
    if (asked !== null && roster && roster.version > asked.version && isAsWanted(roster, order))
      return { done: true, version: roster.version, robots: Object.keys(roster.robots) };
    if (leader === null || leader === asked?.of) continue;
    const answer = await ask(leader, memberOrderText(order));
    if (answer === null) why = `the leader ${leader} is not responding`;
    else if (answer.error === null) {
      asked = { of: leader, version: asked?.version ?? roster?.version ?? 0 };
      why = `a majority of the robots has not agreed yet; the leader ${leader} will keep trying`;
    } else if (asked === null && !TRANSIENT_ERROR.test(answer.error))
      return { done: false, why: answer.error };
    else why = answer.error;
  }
  return { done: false, why };
}

function leaderOf(states: ZoneClient['states']): string | null {
  const all = [...states.values()].filter(({ leader }) => leader !== null);
  return all.toSorted((a, b) => b.epoch - a.epoch)[0]?.leader ?? null;
}

function newest(states: ZoneClient['states']): ShownState['roster'] {
  const known = [...states.values()].flatMap(({ roster }) => (roster ? [roster] : []));
  return known.toSorted((a, b) => b.version - a.version)[0];
}

/** A disk replacement is not visible in the roster, so a newer version is enough for it. */
function isAsWanted({ robots }: NonNullable<ShownState['roster']>, order: MemberOrder): boolean {
  const rank = robots[order.id];
  if (order.how === 'remove') return rank === undefined;
  return 'rank' in order ? rank === order.rank : rank !== undefined;
}
