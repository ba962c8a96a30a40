/**
 * An acceptor's durable state: a ceiling at or above every fence that it has admitted (S3), and the
 * leases that may outlive a restart (S1). An ADMIT is sent only after the save that covers it.
 */
import type { Context } from './context.ts';
import {
  type AcceptorRecord,
  type DockedRecord,
  type Docking,
  type Durable,
  isStray,
  notesOf,
  withNotes,
} from './durable.ts';
import { type Fence, isNewer, isSame, NO_FENCE } from './fence.ts';
import type { PadIndex } from './roster.ts';

/** The ceiling is saved this many counters ahead, so that most ADMITs need no disk write. */
const CEILING_STEP = 64;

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
    const { dockings, strays } = notesOf(this.context.durable);
    const last = dockings?.[this.pad];
    return [...(last ? [last] : []), ...(strays?.[this.pad] ?? [])];
  }

  /** The stored docking that `docking` would replace. */
  counterpartOf(docking: Docking): Docking | undefined {
    return this.dockings.find((each) =>
      isStray(docking) ? isStray(each) && each.robot === docking.robot : !isStray(each),
    );
  }

  setDocking(docking: Docking): void {
    const change = this.changeFor(docking);
    if (change) this.context.persist(change);
  }

  /** Null if the stored docking already says the same. */
  private changeFor(docking: Docking | null): Pick<Durable, 'notes'> | null {
    if (!docking) return null;
    const { context, pad } = this;
    const before = this.counterpartOf(docking);
    const { dockings, strays } = notesOf(context.durable);
    if (isStray(docking)) {
      const others = strays?.[pad]?.filter((each) => each !== before) ?? [];
      return withNotes(context.durable, { strays: { ...strays, [pad]: [...others, docking] } });
    }
    const isKnown = before?.hasLeft === docking.hasLeft && before.boot === docking.boot;
    if (isKnown && isSame(before.fence, docking.fence)) return null;
    return withNotes(context.durable, { dockings: { ...dockings, [pad]: docking } });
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
      notes,
    );
  }

  /** Admits only epochs from `floorEpoch` on. 0 admits none until a new floor is set. */
  setFloor(floorEpoch: number): void {
    this.save({ ...this.record, floorEpoch });
  }

  private save(record: AcceptorRecord, notes: Pick<Durable, 'notes'> | null = null): void {
    const { context } = this;
    context.persist({ acceptors: { ...context.durable.acceptors, [this.pad]: record }, ...notes });
  }
}
