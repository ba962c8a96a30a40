import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { timeZoneSchema } from '../../../firmware/config/time-zone-entry.ts';
import { readScenario } from '../../../sim/file/read.ts';
import { complaints } from './complaint.ts';

const { load, folder } = complaints();

const hintFor = (name: string) => timeZoneSchema.safeParse(name).error!.issues[0]!.message;
const suggestionFor = (name: string) => /'(.+?)'/.exec(hintFor(name))?.[1] ?? null;

test.each([
  ['America/New York', 'America/New_York'],
  ['america / los-angeles', 'America/Los_Angeles'],
  ['Europe\\Zürich', 'Europe/Zurich'],
  ['Berlin', 'Europe/Berlin'],
  ['Europa/Berlin', 'Europe/Berlin'],
  ['Asia/Moscow', 'Europe/Moscow'],
  ['Europe/Berln', 'Europe/Berlin'],
  ['Europe/Pairs', 'Europe/Paris'],
  ['Asia/Tokio', 'Asia/Tokyo'],
  ['Kolkata', 'Asia/Kolkata'],
  ['Asia/Kolkatta', 'Asia/Kolkata'],
  ['kyiv', 'Europe/Kyiv'],
  ['Ho Chi Minh', 'Asia/Ho_Chi_Minh'],
])('the hint for %s suggests %s', (typed, meant) => {
  expect(suggestionFor(typed)).toBe(meant);
  expect(timeZoneSchema.safeParse(meant).success).toBe(true);
});

test.each([
  ['America', ['Boston', 'Dallas', 'Houston', 'Austin', 'Cajamarca', 'Salto', 'Eastern']],
  ['Asia', ['Osaka', 'Mumbai', 'Delhi', 'Chiba', 'Ajman', 'Orsk', 'Beijing']],
  ['Europe', ['Munich', 'Lyon', 'Bern', 'Cologne', 'Geneva', 'Yalta', 'Pinsk', 'Parma']],
  ['Etc', ['BST', 'UTC+2', '', '2']],
])('the hint suggests no zone for other places in %s', (region, places) => {
  const names = places.flatMap((place) => [place, `${region}/${place}`]);
  expect(names.filter((name) => suggestionFor(name) !== null)).toEqual([]);
});

test('the hint offers a zone only conditionally if another city may be meant', () => {
  expect(['America/New York', 'Europe/Cordoba', 'Asia/Osaka'].map(hintFor)).toMatchSnapshot();
});

const loadZone = (name: string) => load({ charging: `charging: { timeZone: ${name} }` });

test.each(['Etc/GMT+2', 'etc/gmt-10'])('%s is accepted with a warning about its sign', (name) => {
  const { charging, warnings } = loadZone(name);
  expect(charging.timeZone).toBe(name);
  expect(warnings?.map((text) => text.replace(`${folder}/`, ''))).toMatchSnapshot();
});

test.each(['Etc/GMT', 'Etc/GMT+0', 'Etc/GMT-0', 'europe/berlin'])('%s gets no warning', (name) => {
  expect(loadZone(name).warnings).toBeUndefined();
});

test('a scenario with Etc/GMT+2 gets the same warning', () => {
  const file = join(folder, 'scenario.yaml');
  writeFileSync(file, 'charging: { timeZone: Etc/GMT+2 }');
  const warnings: string[] = [];
  readScenario(file, [], (text) => warnings.push(text));
  expect(warnings).toEqual([expect.stringMatching(/:1:23: .*UTC-2/)]);
});
