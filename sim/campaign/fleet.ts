/** Per-robot and per-pad statistics of one or more runs: waits, battery levels and utilization. */
import type { FleetLedger } from './ledger.ts';

/** Times are virtual milliseconds. */
export interface RobotFigures {
  readonly zone: string;
  readonly id: string;
  /** From the request until the robot's turn. */
  readonly longestWaitMs: number;
  /** In percent; null if no level was reported. */
  readonly lowestBattery: number | null;
  readonly workedMs: number;
  /** Total observed time. */
  readonly ofMs: number;
  /** `workedMs / ofMs`. */
  readonly workShare: number;
}

export interface PadFigures {
  readonly zone: string;
  readonly id: string;
  /** Time during which some robot had the pad. */
  readonly busyMs: number;
  readonly ofMs: number;
  readonly busyShare: number;
}

export interface FleetFigures {
  readonly robots: readonly RobotFigures[];
  readonly pads: readonly PadFigures[];
}

export const NO_FLEET: FleetFigures = { robots: [], pads: [] };

/** The figures of one finished run. */
export function fleetFigures(ledgers: readonly FleetLedger[]): FleetFigures {
  return {
    robots: ledgers.flatMap((ledger) => {
      const { swarm } = ledger;
      const workedMs = ledger.workedMs();
      const ofMs = Math.round(swarm.schedule.nowMs);
      return ledger.robotLedgers().map(({ longestWaitMs, lowestBattery }, robot) =>
        withWorkShare({
          zone: swarm.options.zone,
          id: swarm.robots[robot]!.name,
          longestWaitMs: Math.round(longestWaitMs),
          lowestBattery,
          workedMs: Math.round(workedMs[robot]!),
          // A spare slot, or a robot that never started, has no observed time.
          ofMs: swarm.robots[robot]!.body ? ofMs : 0,
        }),
      );
    }),
    pads: ledgers.flatMap((ledger) => {
      const { options, roster, schedule } = ledger.swarm;
      return ledger.busyMs().flatMap((busyMs, pad) => {
        const { id, corridor } = roster.pads[pad]!;
        if (corridor) return [];
        const times = { busyMs: Math.round(busyMs), ofMs: Math.round(schedule.nowMs) };
        return [withBusyShare({ zone: options.zone, id, ...times })];
      });
    }),
  };
}

/** The share of their time that all robots together worked, 0 to 1; null without robots. */
export function fleetWorkShare({ robots }: FleetFigures): number | null {
  const ofMs = robots.reduce((sum, robot) => sum + robot.ofMs, 0);
  return ofMs === 0 ? null : robots.reduce((sum, robot) => sum + robot.workedMs, 0) / ofMs;
}

/** Merges robots and pads by zone and id. */
export function mergeFleets(one: FleetFigures, other: FleetFigures): FleetFigures {
  return {
    robots: mergeById(one.robots, other.robots, (a, b) =>
      withWorkShare({
        ...a,
        longestWaitMs: Math.max(a.longestWaitMs, b.longestWaitMs),
        lowestBattery: lower(a.lowestBattery, b.lowestBattery),
        workedMs: a.workedMs + b.workedMs,
        ofMs: a.ofMs + b.ofMs,
      }),
    ),
    pads: mergeById(one.pads, other.pads, (a, b) =>
      withBusyShare({ ...a, busyMs: a.busyMs + b.busyMs, ofMs: a.ofMs + b.ofMs }),
    ),
  };
}

function withWorkShare(robot: Omit<RobotFigures, 'workShare'>): RobotFigures {
  return { ...robot, workShare: robot.ofMs === 0 ? 0 : robot.workedMs / robot.ofMs };
}

function withBusyShare(pad: Omit<PadFigures, 'busyShare'>): PadFigures {
  return { ...pad, busyShare: pad.ofMs === 0 ? 0 : pad.busyMs / pad.ofMs };
}

function lower(one: number | null, other: number | null): number | null {
  return one === null || other === null ? (one ?? other) : Math.min(one, other);
}

/** The result is sorted by zone and id. */
function mergeById<Figures extends { readonly zone: string; readonly id: string }>(
  one: readonly Figures[],
  other: readonly Figures[],
  merge: (a: Figures, b: Figures) => Figures,
): Figures[] {
  const found = new Map<string, Figures>();
  for (const figures of [...one, ...other]) {
    const name = `${figures.zone} ${figures.id}`;
    const known = found.get(name);
    found.set(name, known ? merge(known, figures) : figures);
  }
  return [...found].sort(([a], [b]) => NAMES.compare(a, b)).map(([, figures]) => figures);
}

/** Sorts r2 before r10. */
const NAMES = new Intl.Collator('en', { numeric: true });
