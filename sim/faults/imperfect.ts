/** Imperfect robots: they get stuck, ignore commands, move on their own and misreport. */

import { SETTLE_MS } from '../../src/roles/charging/levels.ts';
import { choice, count, flag, lasting, pad, points, robot, span } from '../scenario/words.ts';
import type { RobotBody } from '../world/body.ts';
import { type Defects, NO_DEFECTS, PAUSE_SIGNALS } from '../world/defects.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { BODY_EVENTS } from './bodies.ts';
import type { FaultEffects } from './effects.ts';
import { type EventOf, event, type FaultTable } from './kind.ts';
import { act, beats, bodyMinutes, later, type Scene } from './scene.ts';
import type { SITE_EVENTS } from './site.ts';

const target = (help: string) => ({ ...robot(help), property: 'member' as const });
const onPad = {
  pad: pad('On which pad'),
  named: flag('named', 'The robot reports which pad it is on; false without it'),
};

interface Lasting {
  readonly member: string;
  readonly forMs: number | null;
}

/** Gives a robot defects until their time is up, or until a heal. */
function impair(
  injector: FaultEffects,
  it: Lasting,
  defects: Partial<Defects> | ((body: RobotBody) => Partial<Defects>),
): void {
  const body = injector.bodyOf(injector.host(it.member));
  if (!body) return;
  const change = typeof defects === 'function' ? defects(body) : defects;
  const keys = Object.keys(change) as (keyof Defects)[];
  body.setDefects(change);
  injector.end(
    () => body.setDefects(Object.fromEntries(keys.map((key) => [key, NO_DEFECTS[key]]))),
    it.forMs,
  );
}

function padIndex({ swarm }: FaultEffects, id: string): number {
  return swarm.roster.pads.findIndex((each) => each.id === id);
}

export const IMPERFECT_EVENTS = {
  stick: event({
    whom: target('It gets stuck on its way to a pad, but can turn back'),
    with: { both: flag('both', 'It cannot leave either; false without it'), for: lasting },
    says: (it) => `${it.member} gets stuck ${it.both ? 'in both directions' : 'on its way in'}`,
    follow: (it, course) => course.begin(it, 'stuck'),
    does: (it, injector) => impair(injector, it, { stuck: it.both ? 'both' : 'in' }),
  }),
  'ignore-leave': event({
    whom: target('It ignores the next commands to leave'),
    with: { count: count('count', 'How many; 1 without it', 1000) },
    says: (it) => `${it.member} will ignore leave ${it.count === 1 ? 'once' : `${it.count} times`}`,
    does: (it, injector) => impair(injector, { ...it, forMs: null }, { leavesToIgnore: it.count }),
  }),
  'ignore-stop': event({
    whom: target('It ignores the next command to stop'),
    with: {},
    says: (it) => `${it.member} will ignore stop once`,
    does: (it, injector) => impair(injector, { ...it, forMs: null }, { ignoresStop: true }),
  }),
  misalign: event({
    whom: target('Every docking misses the contacts'),
    with: { for: lasting },
    says: (it) => `${it.member} misses every docking`,
    follow: (it, course) => course.begin(it, 'misaligned'),
    does: (it, injector) => impair(injector, it, { missesDocks: true }),
  }),
  'self-dock': event({
    whom: target('It drives to a pad without being told to'),
    with: onPad,
    says: (it) => `${it.member} drives to ${it.pad} on its own`,
    does(it, injector) {
      const host = injector.host(it.member);
      if (host?.alive) injector.bodyOf(host)?.selfDock(padIndex(injector, it.pad), it.named);
    },
  }),
  'put-on-pad': event({
    whom: target('A person sets it on a pad, if that is free'),
    with: onPad,
    says: (it) => `a person sets ${it.member} on ${it.pad}`,
    does(it, injector) {
      const host = injector.host(it.member);
      if (host?.alive) injector.bodyOf(host)?.putOnPad(padIndex(injector, it.pad), it.named);
    },
  }),
  'drive-off': event({
    whom: target('It leaves its pad without being told to'),
    with: {},
    says: (it) => `${it.member} drives off on its own`,
    does(it, injector) {
      const host = injector.host(it.member);
      if (host?.alive) injector.bodyOf(host)?.driveOff();
    },
  }),
  'flicker-dock': event({
    whom: target('It reports away on a pad, and docked elsewhere'),
    with: { for: span('How long', '200ms') },
    says: (it) => `the dock signal of ${it.member} is inverted`,
    follow: (it, course) => course.begin(it, 'misreporting its place'),
    does: (it, injector) => impair(injector, it, { dockInverted: true }),
  }),
  'flicker-charging': event({
    whom: target('Its charging signal is inverted, if it has one'),
    with: { for: span('How long', '200ms') },
    says: (it) => `the charging signal of ${it.member} is inverted`,
    follow: (it, course) => course.begin(it, 'misreporting its charging'),
    does: (it, injector) => impair(injector, it, { chargingInverted: true }),
  }),
  'offset-gauge': event({
    whom: target('Its gauge sags or spikes'),
    with: { by: points('Percentage points, below 0 for a sag', -25), for: lasting },
    says: (it) => `the gauge of ${it.member} is off by ${it.points} points`,
    follow: (it, course) => course.begin(it, 'misreading its battery'),
    does: (it, injector) => impair(injector, it, { gaugeOffset: it.points }),
  }),
  'jump-gauge': event({
    whom: target('Its gauge jumps while charge flows'),
    with: { by: points('Percentage points', 40), for: lasting },
    says: (it) => `the gauge of ${it.member} jumps by ${it.points} points under the charger`,
    follow: (it, course) => course.begin(it, 'misreading its battery under the charger'),
    does: (it, injector) => impair(injector, it, { chargerOffset: it.points }),
  }),
  'freeze-gauge': event({
    whom: target('Its gauge keeps its last reading'),
    with: { for: lasting },
    says: (it) => `the gauge of ${it.member} is frozen`,
    follow: (it, course) => course.begin(it, 'reading a frozen gauge'),
    does: (it, injector) =>
      impair(injector, it, (body) => ({
        gaugeFrozenAt: body.report().batteryPercent ?? body.batteryPercent,
      })),
  }),
  'blank-gauge': event({
    whom: target('Its gauge reads null, without an alarm'),
    with: { for: lasting },
    says: (it) => `the gauge of ${it.member} reads null`,
    follow: (it, course) => course.begin(it, 'reading a blank gauge'),
    does: (it, injector) => impair(injector, it, { gaugeBlank: true }),
  }),
  'pause-charge': event({
    whom: target('Its battery takes no charge'),
    with: {
      how: choice('how', PAUSE_SIGNALS, 'How the robot reports the pause', 'paused'),
      for: lasting,
    },
    says: (it) => `the battery of ${it.member} takes no charge`,
    follow: (it, course) => course.begin(it, 'pausing its charge'),
    does: (it, injector) => impair(injector, it, { pause: it.how }),
  }),
  'drive-fault': event({
    whom: target('It reports a fault, and cannot drive'),
    with: { for: lasting },
    says: (it) => `${it.member} cannot drive`,
    follow: (it, course) => course.begin(it, 'unable to drive'),
    does: (it, injector) => impair(injector, it, { driveFault: true }),
  }),
};

/** The script events from which the random faults below are built. */
type Injected = EventOf<typeof IMPERFECT_EVENTS & typeof BODY_EVENTS & typeof SITE_EVENTS>;

export const IMPERFECT_FAULTS = {
  bodies: {
    words: 'robots get stuck, ignore commands, dock and leave on their own, and misreport',
    strike(scene) {
      const strike = scene.chance.pick(STRIKES);
      if (scene.chance.happens(0.5)) strike(scene, victimOf(scene));
      else afterNextMove(scene, (member) => strike(scene, member));
    },
    isApart: true,
    inBodyTime: true,
  },
} satisfies FaultTable<Injected>;

const STRIKES: readonly ((scene: Scene<Injected>, member: string) => void)[] = [
  (scene, member) =>
    act(scene, { do: 'stick', member, both: scene.chance.happens(0.5), forMs: long(scene) }),
  (scene, member) => act(scene, { do: 'ignore-leave', member, count: 1 + scene.chance.below(4) }),
  (scene, member) => act(scene, { do: 'ignore-stop', member }),
  (scene, member) => act(scene, { do: 'misalign', member, forMs: long(scene) }),
  (scene) => intrude(scene, 'self-dock'),
  (scene) => intrude(scene, 'put-on-pad'),
  (scene, member) => act(scene, { do: 'drive-off', member }),
  (scene, member) => flicker(scene, 'flicker-dock', member),
  (scene, member) => flicker(scene, 'flicker-charging', member),
  (scene, member) => {
    const points = scene.chance.pick([-1, 1]) * (5 + scene.chance.below(56));
    act(scene, { do: 'offset-gauge', member, points, forMs: briefOrLong(scene) });
  },
  (scene, member) => {
    const points = 10 + scene.chance.below(56);
    act(scene, { do: 'jump-gauge', member, points, forMs: long(scene) });
  },
  (scene, member) => act(scene, { do: 'freeze-gauge', member, forMs: long(scene) }),
  (scene, member) => {
    const name = scene.chance.pick(['blank-gauge', 'lose-gauge'] as const);
    act(scene, { do: name, member, forMs: briefOrLong(scene) });
  },
  (scene, member) => {
    const how = scene.chance.pick(PAUSE_SIGNALS);
    act(scene, { do: 'pause-charge', member, how, forMs: long(scene) });
  },
  (scene, member) => act(scene, { do: 'drive-fault', member, forMs: briefOrLong(scene) }),
  (scene) => {
    const { processes } = scene.injector.swarm;
    const pads = processes.filter(({ name }) => name.startsWith('p'));
    if (pads.length > 0)
      act(scene, { do: 'remove-sensor', member: scene.chance.pick(pads).name, forMs: null });
  },
];

/** Most defects matter only at a pad, so half of them go to a robot that is at one. */
function victimOf({ injector, chance }: Scene): string {
  const { robots } = injector.swarm;
  const near = robots.filter((host) => (injector.bodyOf(host)?.place ?? 'away') !== 'away');
  return chance.pick(near.length > 0 && chance.happens(0.5) ? near : robots).name;
}

/** Approaches and departures are too short to be hit at random, so this waits for the next one. */
function afterNextMove(scene: Scene, strike: (member: string) => void): void {
  const { injector, chance } = scene;
  const { swarm, heals } = injector;
  const places = new Map(swarm.robots.map((host) => [host, injector.bodyOf(host)?.place]));
  const delayMs = chance.between(0.01, 1) * chance.pick([0.2, 1, 5]) * settleOf(scene);
  const observer: Observer = {
    onReport(host) {
      if (injector.bodyOf(host)?.place === places.get(host)) return;
      swarm.observers.splice(swarm.observers.indexOf(observer), 1);
      swarm.schedule.after(delayMs, () => heals === injector.heals && strike(host.name));
    },
  };
  swarm.observers.push(observer);
}

/** Prefers a pad that another robot is heading for. */
function intrude(scene: Scene<Injected>, name: 'self-dock' | 'put-on-pad'): void {
  const { injector, chance } = scene;
  const { robots, options } = injector.swarm;
  const targetOf = (host: Host): number[] => {
    const body = injector.bodyOf(host);
    return body?.place === 'approaching' ? [body.pad] : [];
  };
  const targets = robots.flatMap(targetOf);
  const index = targets.length > 0 ? chance.pick(targets) : chance.below(options.pads);
  const member = chance.pick(robots).name;
  act(scene, { do: name, member, pad: `p${index + 1}`, named: chance.happens(0.5) });
}

/** A few pulses, each shorter than the shortest debounce time. Longer ones cannot be filtered. */
function flicker(
  scene: Scene<Injected>,
  name: 'flicker-dock' | 'flicker-charging',
  member: string,
): void {
  const { chance } = scene;
  const settleMs = settleOf(scene);
  for (let pulse = chance.below(4); pulse >= 0; pulse -= 1)
    later(scene, (pulse * settleMs) / 4, {
      do: name,
      member,
      forMs: chance.between(0.01, 0.12) * settleMs,
    });
}

function settleOf({ injector }: Scene): number {
  return injector.swarm.options.charging.settleMs || SETTLE_MS / injector.swarm.options.speed;
}

/** A duration that is long for the body or for the protocol, or null for "until the heal". */
function long(scene: Scene): number | null {
  const kind = scene.chance.below(10);
  if (kind === 0) return null;
  return kind < 4 ? beats(scene, 5, 150) : bodyMinutes(scene, 1, 45);
}

function briefOrLong(scene: Scene): number | null {
  return scene.chance.happens(0.6)
    ? scene.chance.between(0.05, 1.5) * settleOf(scene)
    : long(scene);
}
