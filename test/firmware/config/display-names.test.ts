/** Which display names a swarm file accepts, and how commands resolve them. */

import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { loadZones, resolveMemberId } from '../../../firmware/config/index.ts';
import { isDisplayName, nameKey } from '../../../src/common/display-name.ts';
import { isPrintable } from '../../../src/common/plain-text.ts';
import { anyCharacter } from '../../support/any-character.ts';
import { complaints, withLines } from './complaint.ts';

const { about, complaint, folder, file } = complaints();
const entry = (id: string, name?: unknown) => ({ id, name, board: 'virtual' });
const named = (...names: unknown[]) =>
  about(`robots: ${JSON.stringify(names.map((name, at) => entry(`r${at + 1}`, name)))}`);

function inZones(east: object[], west: object[]): string {
  const zones = {
    east: { robots: east, pads: [entry('p1')] },
    west: { robots: west, pads: [entry('p2', 'Hall')] },
  };
  return complaint(withLines({ zone: `zones: ${JSON.stringify(zones)}`, robots: '', pads: '' }), [
    'zone=east',
  ]);
}

test.each([
  'Rosie the 2nd',
  'R1',
  '小明',
  'ربات\u200cها',
  '👩\u200d🚀',
  '🤖'.repeat(40),
  '<b>$(id)"',
  '__proto__',
])('accepts and resolves %j', (name) => {
  expect(named(name)).toBe('nothing');
  expect(loadZones(file)[0]).toMatchObject({ names: [['r1', name]] });
  expect(resolveMemberId(file, name)).toBe('r1');
});

test.each([
  '',
  ' a',
  'a\nb',
  '\u001b[2J',
  'a\u202eb',
  '\u200d',
  '\u3164',
  '\ud800',
  'x'.repeat(41),
  7,
])('rejects %j with its position, and prints no control character', (name) => {
  const text = named(name).trim();
  expect(text).toMatch(/^swarm.yaml:5:/);
  expect(isPrintable(text)).toBe(true);
});

test.each([
  ['Rosie', 'ROSIE', 'already used by r1'],
  ['Zo\u00eb', 'Zoe\u0308', 'already used by r1'],
  ['Big Al', 'Big  Al', 'already used by r1'],
  ['R2', 'Rosie', 'matches the ID of r2'],
  ['Rosie', 'ｐ１', 'matches the ID of p1'],
])('rejects %j together with %j', (one, other, problem) => {
  expect(named(one, other)).toContain(problem);
});

test('rejects a name for a range of IDs', () => {
  expect(about('robots: [{ ids: r1..3, name: Rosie, board: virtual }]')).toContain('the same name');
});

test('names are unique across zones, and a visitor keeps its name', () => {
  const visitor = (name?: string) => [entry('r2'), { ...entry('r1', name), visitor: true }];
  expect(inZones([entry('r1', 'hall')], [entry('r2')])).toContain('already used by r1');
  expect(inZones([entry('r1', 'r2')], [entry('r2')])).toContain('matches the ID of r2');
  expect(inZones([entry('r1', 'Rosie')], visitor('Rose'))).toContain("already named 'Rosie'");
  expect(inZones([entry('r1', 'Rosie')], visitor())).toBe('nothing');
  expect(loadZones(file)[1]!.names).toContainEqual(['r1', 'Rosie']);
  expect(resolveMemberId(file, 'HALL')).toBe('p2');
});

test('the resolver applies --set, and returns anything but a name unchanged', () => {
  named('Rosie');
  expect(resolveMemberId(file, 'Max', ['robots.0.name=Max'])).toBe('r1');
  expect(['r1', 'Max', ''].map((typed) => resolveMemberId(file, typed))).toEqual(['r1', 'Max', '']);
  expect(resolveMemberId(join(folder, 'missing.yaml'), 'Rosie')).toBe('Rosie');
});

test('any accepted name is printable, and matches its decomposed form', async () => {
  const names = fc.string({ unit: anyCharacter }).filter(isDisplayName);
  await fc.assert(
    fc.property(
      names,
      (name) => isPrintable(name) && nameKey(name.normalize('NFD')) === nameKey(name),
    ),
    { numRuns: 1000 },
  );
});
