/**
 * The programs whose days are compared between releases. Never change one: add another, and record it
 * with each release (CONTRIBUTING.md).
 */

import { HOUR, MINUTE, type Rover, type Traits } from './rover.ts';

export interface Program extends Traits {
  /** The first release that it was written for. It runs with the swarm file of that time. */
  readonly since: string;
  /** Another robot, with an exact gauge, starts at this level and shares the pad. */
  readonly rivalAt?: number;
  readonly seconds?: number;
  /** The changelog's upgrade step for a robot that reports a current away from the pads. */
  readonly offDock?: 'onboard';
}

/** A value from -1 to 1 that changes every five seconds. */
const jitter = ({ second }: Rover): number =>
  ((Math.floor(second / 5) ** 2 * 7919) % 1009) / 504 - 1;
const during =
  (from: number, seconds: number, every = 24 * HOUR) =>
  ({ second }: Rover): boolean =>
    second >= from && (second - from) % every < seconds;
const reading = (value: number) => ({ battery: Math.round(Math.min(100, Math.max(0, value))) });

const steps = (size: number) => (rover: Rover) => reading(size * Math.ceil(rover.percent / size));
const sensor = ({ flows }: Rover) => ({ charging: flows });
const voltage = ({ percent, flows, isMoving }: Rover): number =>
  percent + (flows ? 14 * Math.min(1, (105 - percent) / 25) : isMoving ? -8 : -2);
const hasPeak = (rover: Rover): boolean => rover.isWorking && during(300, 40, 470)(rover);
/** Every 15 minutes, the load rises in four steps of a minute each. */
const longPeak = ({ second, isWorking }: Rover): number =>
  isWorking ? ([10, 22, 40, 55][Math.floor((second % (15 * MINUTE)) / MINUTE) - 5] ?? 0) : 0;

const isSunny = during(2 * MINUTE, 10 * HOUR);
const isCloudless = (rover: Rover): boolean =>
  isSunny(rover) && during(0, 40 * MINUTE, 50 * MINUTE)(rover);
const solar = (shines: (rover: Rover) => boolean, rate: number) => ({
  offDock: 'onboard' as const,
  extra: (rover: Rover) => (shines(rover) ? rate : 0),
  reports: (rover: Rover) => ({ charging: rover.flows || shines(rover) }),
});
const braking = (rover: Rover) => ({
  charging: rover.flows || during(30, 4, 7 * MINUTE)(rover),
});

export const PROGRAMS: Readonly<Record<string, Program>> = {
  'exact gauge': { since: '0.3.0', rivalAt: 60 },
  'noisy gauge': { since: '0.4.0', reports: (rover) => reading(rover.percent + 2 * jitter(rover)) },
  '10-point steps': { since: '0.3.0', reports: steps(10) },
  '25-point steps': { since: '0.4.0', reports: steps(25), rivalAt: 60 },
  'intermittent gauge': {
    since: '0.4.0',
    reports: (rover) => (hasPeak(rover) ? { battery: null } : {}),
  },
  voltage: { since: '0.4.0', reports: (rover) => reading(voltage(rover)) },
  'voltage and current': {
    since: '0.4.0',
    rivalAt: 60,
    reports: (rover) => ({ ...reading(voltage(rover)), ...sensor(rover) }),
  },
  'voltage with load peaks': {
    since: '0.5.0',
    reports: (rover) => reading(voltage(rover) - (hasPeak(rover) ? 24 : 0)),
  },
  'voltage with long load peaks': {
    since: '0.5.0',
    reports: (rover) => reading(voltage(rover) - longPeak(rover)),
  },
  'one low reading': {
    since: '0.3.0',
    startsAt: 28,
    rivalAt: 12,
    // Later, the time at work depends on how the two robots' turns happen to overlap.
    seconds: 15 * MINUTE,
    reports: (rover) => ({ activity: 'busy', ...(during(120, 20)(rover) && { battery: 9 }) }),
  },

  'always busy': { since: '0.3.0', reports: () => ({ activity: 'busy' }) },

  'true flag': { since: '0.3.0', rivalAt: 60, reports: sensor },
  'flag always on': { since: '0.3.0', offDock: 'onboard', reports: () => ({ charging: true }) },
  'lagging flag': {
    since: '0.3.0',
    offDock: 'onboard',
    reports: ({ second, flowedAt }) => ({ charging: second < flowedAt + 90 }),
  },
  'flag guessed from rest': {
    since: '0.3.0',
    offDock: 'onboard',
    startsAt: 33,
    rivalAt: 12,
    reports: ({ isMoving }) => ({ charging: !isMoving }),
  },
  'flag from braking': { since: '0.3.0', startsAt: 100, reports: braking },
  'flag from braking, new file': { since: '0.5.0', startsAt: 100, reports: braking },
  'solar panel': { since: '0.3.0', ...solar(isSunny, 15) },
  'strong solar panel with clouds': { since: '0.3.0', rivalAt: 60, ...solar(isCloudless, 28) },
  cable: { since: '0.5.0', isPlugged: during(30 * MINUTE, 20 * MINUTE), reports: sensor },
  'cable overnight': { since: '0.5.0', isPlugged: during(HOUR, 8 * HOUR), reports: sensor },

  'unreported pause': {
    since: '0.4.0',
    startsAt: 29,
    pause: { atPercent: 56, seconds: 12 * MINUTE },
    reports: sensor,
  },
  'unreported pause at a low level': {
    since: '0.4.0',
    startsAt: 15,
    pause: { atPercent: 26, seconds: 20 * MINUTE },
    reports: sensor,
  },
  'unreported pause without a sensor': {
    since: '0.4.0',
    pause: { atPercent: 70, seconds: 15 * MINUTE },
  },
  'reported pause': {
    since: '0.4.0',
    rivalAt: 60,
    pause: { atPercent: 60, seconds: 20 * MINUTE },
    reports: (rover) => ({ ...sensor(rover), paused: rover.isPaused }),
  },

  jobs: { since: '0.3.0', rivalAt: 60, jobs: { seconds: 50 * MINUTE, idle: 20 * MINUTE } },
  'jobs with a need': { since: '0.3.0', jobs: { seconds: 90 * MINUTE, idle: MINUTE, need: 70 } },
  'fast test program': { since: '0.3.0', speed: 300, seconds: HOUR },
  'fast test program with a flag': { since: '0.3.0', speed: 60, seconds: HOUR, reports: sensor },
};
