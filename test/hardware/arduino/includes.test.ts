import { readdirSync, readFileSync } from 'node:fs';
import { join, parse } from 'node:path';
import { expect, test } from 'vitest';

const FOLDER = join(import.meta.dirname, '../../../hardware/arduino/roost-firmata');

/** The other modules that each module includes. A module is a source file and its header. */
function readIncludes(): Map<string, string[]> {
  const modules = new Map<string, string[]>();
  for (const file of readdirSync(FOLDER)) {
    const { name } = parse(file);
    const text = readFileSync(join(FOLDER, file), 'utf8');
    const included = text.match(/(?<=^#include ")[^".]+/gm) ?? [];
    modules.set(name, [...(modules.get(name) ?? []), ...included.filter((one) => one !== name)]);
  }
  return modules;
}

test("RoostFirmata's modules include each other without a cycle", () => {
  const includes = readIncludes();
  const cyclesFrom = (name: string, path: readonly string[]): string[] =>
    path.includes(name)
      ? [[...path.slice(path.indexOf(name)), name].join(' > ')]
      : includes.get(name)!.flatMap((next) => cyclesFrom(next, [...path, name]));
  expect(includes.get('main')).toContain('guard');
  expect(new Set([...includes.keys()].flatMap((name) => cyclesFrom(name, [])))).toEqual(new Set());
});
