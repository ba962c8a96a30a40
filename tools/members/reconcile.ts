/** Makes the members of a running zone match its swarm file, one change at a time. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { dockedLeaseOf, listedRobots } from '../../src/protocol/index.ts';
import { type Confirm, changeMembers, GATHER_MS, POLL_INTERVAL_MS } from './ask-leader.ts';
import { changeLine, differences, nextChange, type Wanted } from './differences.ts';
import { localLock, saveLock } from './plan.ts';
import { openZoneConnection, type ZoneConnection } from './zone-connection.ts';

export interface ReconcileOptions {
  /** The members that were just started, and are therefore awaited. */
  readonly started: readonly string[];
  readonly confirm: Confirm;
  readonly say: (line: string) => void;
}

const PATIENCE_MS = 60_000;
/** A new disk may be unable to join, so the wait for that is short. */
const JOIN_BEATS = 30;

/** Resolves to what could not be done, as messages. Repeating the call continues the work. */
export async function reconcileMembers(
  config: SwarmConfig,
  options: ReconcileOptions,
): Promise<string[]> {
  if (config.anonymous) return [];
  const lock = localLock(config);
  const { roster, telemetry } = config;
  const leaving = (lock?.members ?? []).filter(({ unlisted }) => unlisted).map(({ id }) => id);
  const wanted = { roster, returning: lock?.returning ?? [], leaving };
  const isEdited = differences(wanted, new Map()).length > 0;
  if (telemetry === null)
    return isEdited ? ['adding or removing members requires telemetry: { mqtt: URL }'] : [];
  const zone = openZoneConnection(config);
  try {
    await awaitStart(zone, config, options.started);
    if (zone.states.size === 0)
      return isEdited
        ? [`cannot change the members: ${zone.downReason ?? 'no robot reports its state'}`]
        : [];
    const problems = await applyChanges(zone, config, wanted, options);
    if (problems.length === 0 && lock?.returning)
      saveLock({ config, lock: { ...lock, returning: undefined } });
    return problems;
  } finally {
    await zone.close();
  }
}

/** Waits until each started robot has reported, and knows whether its state is intact. */
async function awaitStart(
  zone: ZoneConnection,
  { roster, timing }: SwarmConfig,
  started: readonly string[],
): Promise<void> {
  const awaited = listedRobots(roster).filter(
    ({ id, visitor }) => !visitor && started.includes(id),
  );
  const waitFor = async (limitMs: number, isReady: (id: string) => boolean): Promise<void> => {
    const endMs = performance.now() + limitMs;
    const isOver = (): boolean => performance.now() >= endMs || zone.downReason !== null;
    while (!isOver() && !awaited.every(({ id }) => isReady(id))) await sleep(POLL_INTERVAL_MS);
  };
  await zone.triedAllNodes?.();
  await waitFor(PATIENCE_MS, (id) => zone.states.has(id));
  await sleep(GATHER_MS);
  await waitFor(JOIN_BEATS * timing.beatMs, (id) => zone.states.get(id)?.standing !== 'joining');
}

async function applyChanges(
  zone: ZoneConnection,
  config: SwarmConfig,
  wanted: Wanted,
  { started, confirm, say }: ReconcileOptions,
): Promise<string[]> {
  const { roster, timing } = config;
  // Between two changes, robots that guard a pad wait for its lease.
  const hasPassivePad = roster.pads.some(({ guard }) => guard === 'robots');
  const timeoutMs = PATIENCE_MS + (hasPassivePad ? dockedLeaseOf(timing) + timing.leaseMs : 0);
  for (
    let order = nextChange(wanted, zone.states);
    order;
    order = nextChange(wanted, zone.states)
  ) {
    const line = changeLine(order, roster);
    const outcome = await changeMembers(zone, order, timeoutMs, confirm);
    if (!outcome.done) return [`cannot ${line}: ${outcome.why}`];
    say(`done: ${line}`);
    await awaitStart(zone, config, started);
  }
  return differences(wanted, zone.states).map(
    ({ id }) =>
      `cannot add ${id}: ${zone.states.has(id) ? 'its rank is taken' : 'it is not running'}`,
  );
}
