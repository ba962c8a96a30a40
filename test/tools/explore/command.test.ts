/** `roost explore`, as a user sees it. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { run } from '../../bin/run-roost.ts';

const ROOT = join(import.meta.dirname, '../../..');
const BROKEN = [
  '--import',
  join(ROOT, 'test/mutants/from-environment.ts'),
  join(ROOT, 'bin/main.ts'),
];

/** The counts follow the protocol, and the rate follows the machine. */
const withoutCounts = (text: string): string => text.replaceAll(/\d[\d,]*(?= [a-z])/g, 'N');

test('a search without a violation prints its counts, and exits with 0', async () => {
  const { code, stdout, stderr } = await roostHere(['explore', '--depth', '3']);
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
  expect(withoutCounts(stdout)).toMatchInlineSnapshot(`
    "given: N states, N transitions, depth 3
    no violations found: N states, N transitions, N states per second
    "
  `);
});

test('--json is one document with the bounds in it', async () => {
  const { code, stdout } = await roostHere(['explore', '--robots', '2', '--depth', '3', '--json']);
  expect(code).toBe(0);
  const document = JSON.parse(stdout);
  expect(document).toMatchObject({ schemaVersion: 1, depth: 3, complete: true, violations: [] });
  expect(document.transitions).toBeGreaterThan(document.states);
  expect(document.statesPerSecond).toBeGreaterThan(0);
  expect(document.rounds).toMatchObject([
    { name: 'given', maxDepth: 3, bounds: { robots: 2, guard: 'controller', requests: 2 } },
  ]);
});

test('--repairs, --joins and --waits each add paths to a search', async () => {
  const args = ['explore', '--robots', '2', '--depth', '4', '--json'];
  for (const budget of ['requests', 'losses', 'duplicates', 'crashes', 'time-outs'])
    args.push(`--${budget}`, '0');
  let before = 1;
  for (const budget of ['--repairs', '--waits', '--joins']) {
    args.push(budget, '2');
    const { states, violations } = JSON.parse((await roostHere(args)).stdout);
    expect(violations).toEqual([]);
    expect(states).toBeGreaterThan(before);
    before = states;
  }
});

test('an abandoned search is reported', async () => {
  const { code, stdout } = await roostHere(['explore', '--depth', '9', '--max-states', '500']);
  expect(code).toBe(0);
  expect(withoutCounts(stdout)).toMatchInlineSnapshot(`
    "given: N states, N transitions, depth 4 (incomplete: reached the --max-states limit)
    no violations found, but the search is incomplete: N states, N transitions, N states per second
    "
  `);
});

test('a violated guarantee prints the shortest path, and exits with 6', async () => {
  const args = [...BROKEN, 'explore', '--depth', '4'];
  const { code, stdout } = await run(process.execPath, args, {
    env: { MUTANT: 'sent-token-kept' },
  });
  expect(code).toBe(6);
  expect(stdout.replaceAll(/\d[\d,]* (states|transitions)/g, 'N $1')).toMatchInlineSnapshot(`
    "given: N states, N transitions, depth 3
      violated: S2: two robots hold the token of one epoch
      shortest counterexample (3 steps from an idle swarm):
         1  r1 requests the pad -> r1 sends REQUEST epoch 2
         2  deliver REQUEST epoch 2 from r1 to all -> r3 sends TOKEN (2,2) for r1
         3  deliver TOKEN (2,2) for r1 from r3 to all -> r1 sends ENTER (2,3) attempt 1
    a guarantee was violated: N states, N transitions, N states per second
    "
  `);
});

test('an argument out of range is refused', async () => {
  const { code, stderr } = await roostHere(['explore', '--robots', '7']);
  expect(code).toBe(2);
  expect(stderr).toContain("'--robots <number>' argument '7'");
});
