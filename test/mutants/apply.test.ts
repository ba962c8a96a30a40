/** Every mutant fits the source as it is today, and changes it. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { mutated } from './apply.ts';
import { CONTROL, MUTANTS } from './catalogue.ts';

const ROOT = join(import.meta.dirname, '../..');

describe('each mutant', () => {
  test.each([...MUTANTS, CONTROL])('$name', (mutant) => {
    const source = readFileSync(join(ROOT, mutant.file), 'utf8');
    expect(mutated(mutant, source)).not.toBe(source);
  });
});

test('the catalogue loads no source, which a mutant could then no longer change', () => {
  const files = globSync('test/mutants/{apply.ts,mutant.ts,catalogue.ts,catalogue/*}', {
    cwd: ROOT,
  });
  const loadsSource = (file: string): boolean =>
    /^import (?!type )[^;]*'(\.\.\/){2}/m.test(readFileSync(join(ROOT, file), 'utf8'));
  expect(files.length).toBeGreaterThan(3);
  expect(files.filter(loadsSource)).toEqual([]);
});

test('what is not there, or there twice, is refused', () => {
  const mutant = { ...MUTANTS[0]!, name: 'm', file: 'f.ts', find: 'x', replace: 'y' };
  expect(mutated(mutant, 'axb')).toBe('ayb');
  expect(() => mutated(mutant, 'ab')).toThrow('mutant m: f.ts has 0 times, not once: x');
  expect(() => mutated(mutant, 'axbx')).toThrow('2 times');
});
