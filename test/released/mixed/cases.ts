/** What may happen to r1 before r2 needs the pad. */

import type { DockState } from '../../../src/roles/index.ts';
import type { Core } from './core.ts';
import { Site } from './site.ts';

export type Case = (site: Site) => void;

export interface Outcome {
  /** The time from the end of the case until r2 is sent to the pad, or infinity. */
  readonly seconds: number;
  readonly hasCollision: boolean;
}

/** Longer than a docked lease. */
export const LONG_MS = 200_000;

function send(site: Site, place: DockState): void {
  site.r1.command('charge');
  site.reach(site.r1, place);
}

export function die(site: Site, place: DockState, forMs = 0): void {
  send(site, place);
  site.r1.crash();
  site.run(forMs);
}

function alternate(site: Site): void {
  const { r1, r2 } = site;
  send(site, 'docked');
  for (const [leaving, next] of [
    [r1, r2],
    [r2, r1],
    [r1, r2],
    [r2, r1],
  ] as const) {
    next.command('charge');
    site.run(2000);
    leaving.command('release');
    site.reach(next, 'docked');
  }
  r1.command('release');
}

/** Loses every frame of r1 while it ends its turn, and for `forMs` in total. */
function endUnheard(site: Site, forMs: number): void {
  site.isLost = (_, from) => from === site.r1;
  site.r1.command('release');
  site.run(forMs);
  site.isLost = () => false;
}

function loseExit(place: DockState, forMs: number): Case {
  return (site) => {
    send(site, place);
    endUnheard(site, forMs);
  };
}

function loseAdmit(site: Site): void {
  site.isLost = ({ kind }) => kind === 'admit';
  site.r1.command('charge');
  site.run(5000);
}

function reboot(place: DockState, offMs: number, restartsAt = place): Case {
  return (site) => {
    die(site, place, offMs);
    site.r1.place = restartsAt;
    site.r1.start();
  };
}

function release(place: DockState, afterMs: number): Case {
  return (site) => {
    die(site, place, afterMs);
    site.remove(site.r1);
  };
}

const REBOOTS: Readonly<Record<string, Case>> = {
  'reboots on its way': reboot('approaching', 5000),
  'reboots on its way after its lease': reboot('approaching', 60_000),
  'reboots on the pad': reboot('docked', 5000),
  'reboots on the pad after its lease': reboot('docked', LONG_MS),
  'reboots after being carried out of the lane': reboot('approaching', 60_000, 'away'),
  'reboots after being carried off the pad': reboot('docked', 20_000, 'away'),
  'reboots long after being carried off the pad': reboot('docked', LONG_MS, 'away'),
  'reboots without having received its ADMIT': (site) => {
    loseAdmit(site);
    site.r1.crash();
    site.isLost = () => false;
    site.run(5000);
    site.r1.start();
  },
};

/** After each of these, r1 ends up clear of the pad. */
export const CASES: Readonly<Record<string, Case>> = {
  'alternates with r2': alternate,
  'loses one EXIT': loseExit('docked', 6000),
  'loses every EXIT': loseExit('docked', LONG_MS),
  'turns back and loses its EXIT': loseExit('approaching', 60_000),
  'loses its ADMIT and withdraws unheard': (site) => {
    loseAdmit(site);
    endUnheard(site, 60_000);
  },
  'loses its first ADMITs': (site) => {
    loseAdmit(site);
    site.isLost = () => false;
    site.reach(site.r1, 'docked');
    site.r1.command('release');
  },
  'leaves while a guard is off': (site) => {
    send(site, 'docked');
    site.mainGuard.crash();
    site.r1.command('release');
    site.run(LONG_MS);
    site.mainGuard.start();
  },
  'is carried off the pad during a power cut': (site) => {
    send(site, 'docked');
    for (const machine of site.machines) machine.crash();
    site.r1.place = 'away';
    site.run(20_000);
    for (const machine of site.machines) machine.start();
  },
  ...REBOOTS,
};

export const RELEASE_CASES: Readonly<Record<string, Case>> = {
  'dies on its way and is released': release('approaching', 60_000),
  'dies docked and is released during its lease': release('docked', 60_000),
  'dies docked and is released after its lease': release('docked', LONG_MS),
};

export const FORGETFUL_CASES: Readonly<Record<string, Case>> = Object.fromEntries(
  Object.entries(REBOOTS).map(([name, happen]): [string, Case] => [
    `${name}, with a program that forgets its place`,
    (site) => {
      site.r1.crash();
      site.r1.isForgetful = true;
      site.r1.start();
      site.run(40_000);
      happen(site);
    },
  ]),
);

export function outcomeOf(cores: readonly Core[], happen: Case, file?: string): Outcome {
  const site = new Site(cores, file);
  happen(site);
  site.r2.command('charge');
  const seconds = site.secondsUntil(site.r2, 'approaching');
  return { seconds, hasCollision: site.hasCollision };
}
