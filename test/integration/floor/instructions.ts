/** Reads the lists of docs/start/acceptance.md as a program, in which each phrase has a function. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { offset } from '../../../sim/floor/geometry.ts';
import type { Site } from './site.ts';

type Phrase = readonly [RegExp, (site: Site, ...groups: string[]) => unknown];

export interface Instruction {
  readonly text: string;
  readonly isCheck: boolean;
  perform(site: Site): unknown;
}

const PAGE = readFileSync(join(import.meta.dirname, '../../../docs/start/acceptance.md'), 'utf8');
const SECTIONS = PAGE.split(/^## /m);
const TWO_DOCKS = /^With two docks, /;
const FACING_DOCK = -Math.PI / 2;
/** For a wait to which the page sets no limit. */
const PATIENCE_MINUTES = 5;
const ALARM_CODES: Readonly<Record<string, readonly string[]>> = {
  offline: ['member-offline'],
  'blocking p1': ['blocking-pad', 'program-fault'],
};

async function within(site: Site, minutes: number | string, isMet: () => unknown): Promise<void> {
  expect(
    await site.watch(60 * Number(minutes), isMet),
    `not within ${minutes} minutes`,
  ).toBeTruthy();
}

function areAllOnline({ view, floor }: Site): boolean {
  const { homes, docks } = floor.room.layout;
  return [...homes.keys(), ...docks.keys()].every(
    (id) => (view?.robots[id] ?? view?.pads[id])?.online,
  );
}

export function untilOnline(site: Site): Promise<void> {
  return within(site, PATIENCE_MINUTES, () => areAllOnline(site));
}

/** The docked lease follows the first contact by several saves, which take seconds on a busy disk. */
async function untilLevelRises(site: Site): Promise<void> {
  const { pack } = site.r1;
  await within(site, PATIENCE_MINUTES, () => pack.isCharging);
  const { percent } = pack;
  await within(site, PATIENCE_MINUTES, () => pack.percent >= percent + 1);
}

/** The hub may not yet have noticed that r1 was off, so `online` does not show the start. */
async function restart(site: Site): Promise<void> {
  const bootOf = () => site.view?.robots.r1?.boot;
  const before = bootOf();
  await site.switchOn('r1');
  await within(site, PATIENCE_MINUTES, () => (bootOf() ?? before) !== before);
}

/** After step 6, r1 may leave by itself while the command starts. */
async function releaseIfDocked(site: Site, args: string): Promise<void> {
  if (!site.r1.pad) return;
  await site.roost(args).catch((error: unknown) => {
    if (site.r1.pad) throw error;
  });
}

const ACTIONS: readonly Phrase[] = [
  [/^(?:run )?`roost (.+?)`(?: to \[.+?\]\(.+?\))?/i, (site, args) => site.roost(args)],
  [/^Once r1 charges/, untilLevelRises],
  [/^If that is r1, run `roost (.+?)`/, releaseIfDocked],
  [/^Once r1 stands still/, (site) => within(site, PATIENCE_MINUTES, () => site.r1.isStill)],
  [/^Once its wheels stop/, (site) => within(site, PATIENCE_MINUTES, () => !site.r1.isDriven)],
  [/^Disconnect r1 with the command below/, (site) => site.setLink('r1', 'down')],
  [/^Let r1 reconnect/, (site) => site.setLink('r1', 'up')],
  [/^Switch r1 off/, (site) => site.switchOff('r1')],
  [
    /^wait until the monitor shows it as offline/,
    (site) => within(site, PATIENCE_MINUTES, () => site.view?.robots.r1?.online === false),
  ],
  [/^Switch r1 on, and let it start/, restart],
  [/^Switch r1 on/, (site) => site.switchOn('r1')],
  [
    /^Switch the router (on|off)(?:, and let it start)?/,
    (site, state) =>
      Promise.all(site.boards.map((id) => site.setLink(id, state === 'on' ? 'up' : 'down'))),
  ],
  [
    /^Switch the dock and the hub (on|off)/,
    (site, state) => {
      const { layout, unpowered } = site.floor.room;
      for (const pad of layout.docks.keys()) unpowered[state === 'on' ? 'delete' : 'add'](pad);
      return state === 'on' ? site.switchOn('p1') : site.switchOff('p1');
    },
  ],
  [
    /^Just before the dock, prop r1 up so that its wheels spin freely/,
    async (site) => {
      await within(site, PATIENCE_MINUTES, () => site.r1.at[1] < 0.5);
      site.r1.isStuck = true;
    },
  ],
  [
    /^Put r1 down/,
    ({ r1 }) => {
      r1.isStuck = false;
    },
  ],
  [
    /^Carry r1 away/,
    ({ r1, floor }) => r1.place(floor.room.layout.homes.get('r1')!.at, FACING_DOCK),
  ],
  [
    /^set it on the contacts, and let go/,
    async ({ r1, floor, watch }) => {
      r1.isStuck = false;
      r1.place(offset(floor.room.layout.docks.get('p1')!, -0.01), FACING_DOCK);
      await watch(5, () => r1.pack.isCharging);
    },
  ],
];

const CHECKS: readonly Phrase[] = [
  [
    /^For (\d+) minutes?, (?=r)(r1 must keep charging)?(?:(?:, and )?r2 must wait)?/,
    async ({ r1, r2, floor, watch }, minutes, mustCharge) => {
      const findProblem = () =>
        (r2.lanes.length > 0 && 'r2 entered the lane') ||
        (floor.intentions.wants.get('r2')?.isSent && 'r2 was sent') ||
        (mustCharge && !r1.pack.isCharging && 'r1 stopped charging');
      expect(await watch(60 * Number(minutes), findProblem)).toBeUndefined();
    },
  ],
  [
    /^Your phone must report within (\d+) minutes that r1 (?:is|was) (offline|blocking p1)/,
    (site, minutes, state) =>
      within(site, minutes, () =>
        site.notifications
          .flatMap(({ event, alarms }) => (event === 'raised' ? alarms : []))
          .flatMap((alarm) => [alarm, ...alarm.consequences])
          .some(
            ({ member, severity, code }) =>
              member === 'r1' && severity === 'critical' && ALARM_CODES[state]!.includes(code),
          ),
      ),
  ],
  [
    /^r2 must charge within (\d+) minutes/,
    (site, minutes) => within(site, minutes, () => site.r2.pack.isCharging),
  ],
  [
    /^Within (\d+) minutes, all members must be online, and one robot must charge/,
    (site, minutes) =>
      within(
        site,
        minutes,
        () => areAllOnline(site) && [site.r1, site.r2].some(({ pack }) => pack.isCharging),
      ),
  ],
  [
    /^all alarms must clear within (\d+) minutes/,
    (site, minutes) => within(site, minutes, () => site.view?.alarms.length === 0),
  ],
];

function parse(text: string): Instruction[] {
  if (text === '') return [];
  const phrase = [...ACTIONS, ...CHECKS].find(([pattern]) => pattern.test(text));
  if (!phrase) throw new Error(`acceptance.md: no test performs "${text}"; add a phrase for it`);
  const [match, ...groups] = phrase[0].exec(text)!;
  const perform = (site: Site) => phrase[1](site, ...groups);
  const rest = text.slice(match.length).replace(/^[.,]? ?(and )?/, '');
  return [{ text: match, isCheck: CHECKS.includes(phrase), perform }, ...parse(rest)];
}

function instructionsIn(section: string, pads: number): Instruction[] {
  return section
    .match(/(?<=^- ).*/gm)!
    .filter((item) => pads === 2 || !TWO_DOCKS.test(item))
    .flatMap((item) => parse(item.replace(TWO_DOCKS, '')));
}

const [, MIN_PERCENT, MAX_PERCENT] = /batteries between (\d+) and (\d+) %/.exec(PAGE)!;
export const FIRST_PERCENT = [Number(MIN_PERCENT), Number(MAX_PERCENT)] as const;

export function stepsWith(pads: number): { title: string; instructions: Instruction[] }[] {
  const listUnder = (title: string) =>
    instructionsIn(SECTIONS.find((section) => section.startsWith(`${title}\n`))!, pads);
  return SECTIONS.filter((section) => /^\d/.test(section)).map((section, at) => ({
    title: section.split('\n')[0]!,
    instructions: [
      ...(pads === 2 ? listUnder('With two docks') : []),
      ...(at < 4 ? listUnder('Before steps 1 to 4') : []),
      ...instructionsIn(section, pads),
      ...listUnder('After each step'),
    ],
  }));
}
