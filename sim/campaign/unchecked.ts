/** Finds the guarantees that a run could not have violated, so that a pass is not overrated. */
import { servedWithinMs } from '../checks/eventual-admission.ts';
import type { Run } from '../run/run.ts';
import type { Zone } from '../run/zone.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';

export interface UncheckedGuarantee {
  readonly promise: string;
  /** The reason, for people. */
  readonly why: string;
  /** In how many runs. */
  readonly runs: number;
}

/** Counts the heals and settles after which some robots could be served. */
export class RecoveryCounter implements Observer {
  private heals = 0;
  private settled = 0;

  get count(): number {
    return Math.max(this.heals, this.settled);
  }

  onHeal(servable: readonly Host[]): void {
    if (servable.length > 0) this.heals += 1;
  }

  onSettle(servable: readonly Host[]): void {
    if (servable.length > 0) this.settled += 1;
  }
}

/** The unchecked guarantees of a finished run. `recoveries` is by zone. */
export function uncheckedIn(
  run: Run,
  recoveries: readonly RecoveryCounter[],
): UncheckedGuarantee[] {
  const { scenario, zones, failure } = run;
  if (failure) return [];
  const found: UncheckedGuarantee[] = [];
  if (zones.some(({ swarm, checks }) => !swarm.observers.includes(checks.exclusion)))
    found.push({
      promise: 'S1',
      why: 'clocks may drift more than the timing allows, so two robots could share a pad',
      runs: 1,
    });
  const isCalm =
    scenario.faults.every((fault) => fault === 'batteries') && scenario.script.length === 0;
  const whys = zones.map((zone, number) => whyNotServed(zone, isCalm ? null : recoveries[number]!));
  const why = whys.find((each) => each !== null);
  if (why) found.push({ promise: 'L1', why, runs: 1 });
  return found;
}

const EVENTUAL_ADMISSION = 'every waiting robot gets a pad';

/** `recoveries` is null for a run without faults, in which every request is checked. */
function whyNotServed({ swarm, checks }: Zone, recoveries: RecoveryCounter | null): string | null {
  const tooShort = `the run was too short to verify that ${EVENTUAL_ADMISSION}; increase --for`;
  if (recoveries === null) return servedWithinMs(swarm) > swarm.schedule.nowMs ? tooShort : null;
  if (recoveries.count === 0)
    return `the faults never ended with enough robots running to verify that ${EVENTUAL_ADMISSION}`;
  return recoveries.count === 1 && !checks.served.done ? tooShort : null;
}

/** Merges equal entries and adds up their runs. */
export function mergeUnchecked(
  one: readonly UncheckedGuarantee[],
  other: readonly UncheckedGuarantee[],
): UncheckedGuarantee[] {
  const found = new Map<string, UncheckedGuarantee>();
  for (const unchecked of [...one, ...other]) {
    const name = `${unchecked.promise} ${unchecked.why}`;
    found.set(name, { ...unchecked, runs: unchecked.runs + (found.get(name)?.runs ?? 0) });
  }
  return [...found].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, unchecked]) => unchecked);
}
