/**
 * An acceptor's durable state: a ceiling at or above every fence that it has admitted (S3), and the
 * leases that may outlive a restart (S1). An ADMIT is sent only after the save that covers it.
 */
import type { Context } from './context.ts';
import {
  type AcceptorRecord,
  type DockedRecord,
  type Docking,
  dockingsOf,
  isStray,
  type Notes,
  withNotes,
} from './durable.ts';
import { type Fence, isNewer, isSame, NO_FENCE } from './fence.ts';
import type { PadIndex } from './roster.ts';

/** The ceiling is saved this many counters ahead, so that most ADMITs need no disk write. */
const CEILING_STEP = 64;

/**
 * Departures refute outdated reports until their robot has docked again. Beyond this many, the robot
 * itself has to answer.
 */
const DEPARTURES_PER_ROBOT = 8;

const NO_RECORD: AcceptorRecord = { ceiling: NO_FENCE, leaseMs: 0, floorEpoch: 0 };

/** The state that must be on disk before the next ADMIT is sent. */
interface Commitments {
  /** The highest fence that was admitted or issued. */
  readonly fence: Fence;
  readonly leaseMs: number;
  readonly foreign: boolean;
  readonly docked: Omit<DockedRecord, 'savedInBoot'> | null;
  /** Saved together with the lease, so that it costs no extra write. Null changes nothing. */
  readonly docking: Docking | null;
}

export class AcceptorStore {
  private readonly context: Context;
  private readonly pad: PadIndex;

  constructor(context: Context, pad: PadIndex) {
    this.context = context;
    this.pad = pad;
  }

  get record(): AcceptorRecord {
    return this.context.durable.acceptors[this.pad] ?? NO_RECORD;
  }

  get isEmpty(): boolean {
    return this.record === NO_RECORD;
  }

  /** The docked lease that was live when the previous boot ended, or null. */
  get restoredDocked(): DockedRecord | null {
    const { docked } = this.record;
    return docked?.savedInBoot === this.context.durable.boot - 1 ? docked : null;
  }

  get dockings(): readonly Docking[] {
    return dockingsOf(this.context.durable, this.pad);
  }

  /** The robot has docked here since, so its body is no longer where that entry left it. */
  isCovered(docking: Docking): boolean {
    const last = this.context.notes.lastDocked?.[this.pad]?.[docking.robot];
    if (!last) return false;
    if (isStray(docking)) return docking.boot < last.boot;
    return docking.boot <= last.boot && isNewer(last.fence, docking.fence);
  }

  /** The stored docking that `docking` would replace. */
  counterpartOf(docking: Docking): Docking | undefined {
    return this.dockings.find((each) => this.replaces(docking, each));
  }

  /**
   * Each incarnation has its own entry, because a restarted robot may release a new grant without
   * knowing where its body is.
   */
  private replaces(docking: Docking, stored: Docking): boolean {
    const isSameRobot = stored.robot === docking.robot;
    if (isStray(docking) || isStray(stored))
      return isSameRobot && isStray(docking) === isStray(stored);
    return isSameRobot && (stored.boot === docking.boot || isSame(stored.fence, docking.fence));
  }

  setDocking(docking: Docking): void {
    const notes = this.changeFor(docking);
    if (notes) this.context.persist(withNotes(this.context.durable, notes));
  }

  /** Null if the stored docking already says the same. */
  private changeFor(docking: Docking | null): Notes | null {
    if (!docking) return null;
    const { context, pad } = this;
    const before = this.counterpartOf(docking);
    if (before && isEqual(before, docking)) return null;
    const { dockings, otherDockings, strays } = context.notes;
    const kept = this.dockings.filter((each) => !this.replaces(docking, each));
    if (isStray(docking))
      return { strays: { ...strays, [pad]: [...kept.filter(isStray), docking] } };
    const leased = [docking, ...kept.filter((each) => !isStray(each))];
    const departures = leased.filter(
      (each) => each.hasLeft && (each === docking || !this.isCovered(each)),
    );
    const isRecent = (one: Docking): boolean =>
      departures.filter(({ robot }) => robot === one.robot).indexOf(one) < DEPARTURES_PER_ROBOT;
    const [first, ...others] = [
      ...leased.filter(({ hasLeft }) => !hasLeft),
      ...departures.filter(isRecent),
    ];
    return {
      dockings: { ...dockings, [pad]: first! },
      otherDockings:
        others.length > 0 || otherDockings ? { ...otherDockings, [pad]: others } : undefined,
    };
  }

  /** Saves only if the stored record does not already cover these commitments. */
  commit({ fence, leaseMs, foreign, docked, docking }: Commitments): void {
    const { docked: before, foreign: wasForeign = false, ...record } = this.record;
    const savedInBoot = this.context.durable.boot;
    const raises = isNewer(fence, record.ceiling);
    const hasDocked = docked
      ? before?.savedInBoot === savedInBoot && isSame(before.fence, docked.fence)
      : !before;
    const notes = this.changeFor(docking);
    const hasQuarantine = leaseMs === record.leaseMs && foreign === wasForeign;
    if (!raises && hasQuarantine && hasDocked && !notes) return;
    const ceiling = raises
      ? { epoch: fence.epoch, counter: fence.counter + CEILING_STEP }
      : record.ceiling;
    const lease = docked && { robot: docked.robot, boot: docked.boot, fence: docked.fence };
    this.save(
      {
        ...record,
        ceiling,
        leaseMs,
        ...(foreign && { foreign }),
        ...(lease && { docked: { ...lease, savedInBoot } }),
      },
      lease ? { ...notes, ...this.withLastDocked(lease) } : notes,
    );
  }

  private withLastDocked({ robot, boot, fence }: Omit<DockedRecord, 'savedInBoot'>): Notes {
    const { lastDocked } = this.context.notes;
    const visits = { ...lastDocked?.[this.pad], [robot]: { boot, fence } };
    return { lastDocked: { ...lastDocked, [this.pad]: visits } };
  }

  /** Admits only epochs from `floorEpoch` on. 0 admits none until a new floor is set. */
  setFloor(floorEpoch: number): void {
    this.save({ ...this.record, floorEpoch });
  }

  private save(record: AcceptorRecord, notes: Notes | null = null): void {
    const { context } = this;
    const acceptors = { ...context.durable.acceptors, [this.pad]: record };
    context.persist({ acceptors, ...(notes && withNotes(context.durable, notes)) });
  }
}

function isEqual(one: Docking, other: Docking): boolean {
  const keys = ['robot', 'boot', 'hasLeft'] as const;
  return isSame(one.fence, other.fence) && keys.every((key) => one[key] === other[key]);
}
