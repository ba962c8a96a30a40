/** Mutants of how a robot supervises a body that gets stuck, moves on its own or misreports. */
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { type Mutant, only, PASSIVE, within } from '../mutant.ts';

const MACHINE = 'src/roles/robot/robot-state-machine.ts';
const HOW_FAR = 'src/roles/battery/charge-verdict.ts';
const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const BODIES: Partial<Scenario> = { ...PASSIVE, ...only('bodies'), speed: 300, forMs: 120_000 };
/** Slow enough that an approach outlasts the delivery of an announcement. */
const SLOW: Partial<Scenario> = { ...BODIES, speed: 30, forMs: 300_000 };

/** A run without random faults, for defects that must last longer than a storm. */
function scripted(script: Scenario['script'], robots = 1): Partial<Scenario> {
  return { robots, faults: [], speed: 300, script };
}

const pause = (how: 'paused' | 'alarm'): Scenario['script'] => [
  { do: 'pause-charge', atMs: 30_000, member: 'r1', how, forMs: null },
];

/** r1 loses its navigation at `atMs`, on its way to the pad or on it, and then its lease. */
const stranded = (atMs: number): Partial<Scenario> => ({
  ...scripted(
    [
      { do: 'swap-battery', atMs: 100, robot: 'r2', size: 1, percent: 100 },
      { do: 'swap-battery', atMs: 100, robot: 'r1', size: 1, percent: 100 },
      { do: 'swap-battery', atMs: 3000, robot: 'r1', size: 1, percent: 30 },
      { do: 'lose-navigation', atMs, member: 'r1', near: true, docks: false, forMs: null },
      { do: 'partition', atMs: 4000, side: ['r1'], forMs: 10_000 },
    ],
    2,
  ),
  speed: 60,
  forMs: 150_000,
  charging: { ...LEVELS, requestBelow: 45 },
});

export const SUPERVISION: readonly Mutant[] = [
  {
    name: 'stranded-in-front-unannounced',
    rule: 'a robot that is stranded in front of a pad keeps the others away',
    endangers: 'S8',
    file: 'src/roles/robot/sensors.ts',
    find: 'isStuck = !!raw.isStranded',
    replace: 'isStuck = false',
    hunt: within(3, stranded(3300)),
  },
  {
    name: 'stranded-without-alarm',
    rule: 'a stranded robot reports that another one needs its pad',
    endangers: 'L5',
    file: 'src/roles/robot/stranding.ts',
    find: 'awaited[0] ?? null',
    replace: 'null',
    hunt: within(3, stranded(3900)),
  },
  {
    name: 'stranded-without-power',
    rule: 'a robot that is stranded on a pad requests a lease',
    endangers: 'L6',
    file: 'src/roles/robot/stranding.ts',
    find: 'if (!leased) return this.requestLease();',
    replace: 'if (!leased) return [];',
    hunt: within(3, stranded(3900)),
  },
  {
    name: 'presence-not-announced',
    rule: 'a robot that stands on a pad without a lease tells the swarm',
    endangers: 'S8',
    file: 'src/roles/robot/occupancy.ts',
    find: 'isLeased && this.pad === turn.pad && !this.isStranded',
    replace: 'true',
    hunt: within(10, SLOW),
    knownSeed: 6,
  },
  {
    name: 'approach-not-called-off',
    rule: 'a robot on its way turns back when another one stands on the pad',
    endangers: 'S8',
    file: MACHINE,
    find: "if (member.isOccupied(turn.pad)) this.leave('pad-occupied');",
    replace: "if (false) this.leave('pad-occupied');",
    hunt: within(10, SLOW),
    knownSeed: 6,
  },
  {
    name: 'works-without-a-gauge',
    rule: 'a robot parks while its battery level is unknown',
    endangers: 'S9',
    file: MACHINE,
    find: 'restReason || this.mustStandStill',
    replace: 'situation.isCritical',
    hunt: within(10, BODIES),
    knownSeed: 2,
  },
  {
    name: 'works-on-a-critical-battery',
    rule: 'a robot with a critical battery parks unless it is in a queue',
    endangers: 'S9',
    file: MACHINE,
    find: 'restReason || this.mustStandStill',
    replace: 'this.parts.sensors.hasNoLevel',
    hunt: within(3, scripted([{ do: 'misalign', atMs: 100, member: 'r1', forMs: null }])),
  },
  {
    name: 'works-while-parked',
    rule: 'a parked robot does not work',
    endangers: 'S9',
    file: 'src/roles/robot/guards.ts',
    find: 'situation.isParked || isOnCable',
    replace: 'isOnCable',
    hunt: within(10, { faults: ['people'] }),
  },
  {
    name: 'works-on-a-cable',
    rule: 'a robot on a cable stands still',
    endangers: 'S9',
    file: 'src/roles/robot/guards.ts',
    find: 'situation.isParked || isOnCable',
    replace: 'situation.isParked',
    hunt: within(10, { faults: ['people'] }),
  },
  {
    name: 'makes-way-on-a-cable',
    rule: 'a robot on a cable does not move aside',
    endangers: 'S9',
    file: 'src/roles/robot/guards.ts',
    find: 'isResting && !mustKeepOff(facts) && !facts.cable.mayBeAttached',
    replace: 'isResting',
    hunt: within(10, { faults: ['people'], makesWay: true }),
  },
  {
    name: 'makes-way-with-a-fault',
    rule: 'a robot with a drive fault does not move aside',
    endangers: 'S9',
    file: 'src/roles/robot/way.ts',
    find: ' || fault !== null || !mayMakeWay(parts)',
    replace: '',
    hunt: within(10, { ...BODIES, makesWay: true }),
  },
  {
    name: 'fault-does-not-stop',
    rule: 'a robot with a drive fault is told to stop',
    endangers: 'S9',
    file: 'src/roles/robot/robot-motion.ts',
    find: "this.turnBack(nowMs);\n    this.drive({ do: 'stop' });",
    replace: 'this.turnBack(nowMs);',
    hunt: within(10, BODIES),
  },
  {
    name: 'approach-without-a-deadline',
    rule: 'a robot that does not arrive is called off and named',
    endangers: 'L5',
    file: 'src/roles/robot/move-deadline.ts',
    find: 'this.dueMs = this.approach.sinceMs + limitMs;',
    replace: '',
    hunt: within(3, {
      ...scripted([{ do: 'stick', atMs: 100, member: 'r1', both: false, forMs: null }]),
      charging: { ...LEVELS, approachMs: 1000 },
    }),
  },
  {
    name: 'jammed-robot-keeps-its-turn',
    rule: 'a robot that never sets out gives up its turn',
    endangers: 'L5',
    file: 'src/roles/robot/move-deadline.ts',
    find: 'this.dueMs = this.approach.sinceMs + limitMs;',
    replace: '',
    hunt: within(3, {
      ...scripted([{ do: 'jam', atMs: 100, member: 'r1', forMs: 600_000 }]),
      charging: { ...LEVELS, approachMs: 1000 },
    }),
  },
  {
    name: 'late-departure-not-named',
    rule: 'a robot that does not leave is named in an alarm',
    endangers: 'L5',
    file: MACHINE,
    find: "alarms.set('pad', 'blocking-pad', occupancy.pad ?? motion.boundFor);",
    replace: '',
    hunt: within(10, BODIES),
    knownSeed: 2,
  },
  {
    name: 'stray-stays-on-the-pad',
    rule: 'a robot that has docked without a turn gets it, or is sent off',
    endangers: 'L5',
    file: MACHINE,
    find: 'const isOver = this.nowMs >= stray.untilMs;',
    replace: 'const isOver = false;',
    hunt: within(10, { ...BODIES, pads: 2 }),
  },
  {
    name: 'pause-completes-the-charge',
    rule: 'a paused charge is not a completed one',
    endangers: 'L6',
    file: HOW_FAR,
    find: "if (visit.isPaused) return ['paused',",
    replace: "if (visit.isPaused) return ['full',",
    hunt: within(3, scripted(pause('paused'), 2)),
  },
  {
    name: 'pause-blames-the-pad',
    rule: 'a pause that the body explains is not held against the pad',
    endangers: 'L6',
    file: HOW_FAR,
    find: "if (visit.isPaused) return ['paused',",
    replace: "if (visit.isPaused) return ['no-charge',",
    hunt: within(3, scripted(pause('alarm'), 2)),
  },
  {
    name: 'gauge-jump-believed',
    rule: 'a gauge that jumps on the charger is compensated, so the robot does not hop',
    endangers: 'L6',
    file: 'src/roles/battery/gauge-kind.ts',
    find: 'this.offset = Math.max(drop, SUDDEN);',
    replace: 'this.offset = 0;',
    hunt: within(
      3,
      scripted([{ do: 'jump-gauge', atMs: 100, member: 'r1', points: 60, forMs: null }]),
    ),
  },
  {
    name: 'charge-ends-early',
    rule: 'a robot charges up to its goal, and is not merely admitted',
    endangers: 'L6',
    file: HOW_FAR,
    find: 'percent >= goal) return',
    replace: 'percent >= 45) return',
    hunt: within(3, {
      ...scripted([
        { do: 'ignore-stop', atMs: 100, member: 'r1' },
        { do: 'heal', atMs: 1000 },
      ]),
      forMs: 120_000,
    }),
  },
];
