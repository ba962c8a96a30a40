/** Mutants of the rules that keep a swarm running under permanent faults. */
import type { TimedEvent } from '../../../sim/faults/faults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { HARDY, type Mutant, PASSIVE, within } from '../mutant.ts';

/** The faults last from the first second, and every robot that can still be served must be. */
function lasting(...faults: TimedEvent[]): Partial<Scenario> {
  return { ...HARDY, faults: [], script: [...faults, { do: 'settle', atMs: 8000 }] };
}

/** One-way link failures: `r1 r2` means that r1 does not hear r2. */
function deaf(...links: string[]): TimedEvent[] {
  return links.map((link) => {
    const [member, to] = link.split(' ') as [string, string];
    return { do: 'deafen', atMs: 1000, member, to, forMs: null };
  });
}

export const LASTING: readonly Mutant[] = [
  {
    name: 'waits-that-do-not-grow',
    rule: '6: each election in vain doubles the waits of the next one',
    endangers: 'L1',
    file: 'src/protocol/election.ts',
    find: 'ms * 2 ** Math.min(this.failures, 10)) + this.majorityTracker.delayMs',
    replace: 'ms)',
    hunt: within(3, {
      ...lasting({ do: 'slow-air', atMs: 1, byMs: 250, forMs: null }),
      ...PASSIVE,
    }),
  },
  {
    name: 'put-off-by-each-claim',
    rule: '6: a claim of somebody else puts off its own by a part of the wait',
    endangers: 'L1',
    file: 'src/protocol/election.ts',
    find: "const dueMs = context.timers.get('leader');",
    replace: 'const dueMs = undefined as number | undefined;',
    hunt: within(40, {
      ...lasting(
        ...deaf('r1 r5', 'r1 r2', 'r6 r1', 'r3 r2', 'r6 r3', 'r5 r2', 'r2 r5', 'r5 r6', 'r6 r5'),
      ),
      robots: 6,
      guard: 'robots',
      speed: 150,
      forMs: 600_000,
      charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 },
    }),
    knownSeed: 35,
  },
  {
    name: 'silent-pad-preferred',
    rule: '5: whom a pad does not answer prefers others',
    endangers: 'L1',
    file: 'src/protocol/view.ts',
    find: 'Math.max(this.faultyUntilMs, this.silence.untilMs)',
    replace: 'this.faultyUntilMs',
    // A waiting robot also requests a free pad, so it would still be served.
    hunt: null,
    test: ['test/src/roles/robot-policies.test.ts', 'its own does not answer'],
  },
  {
    name: 'asks-for-nobody',
    rule: '6: a request that the holder does not hear comes to it through others',
    endangers: 'L3',
    file: 'src/protocol/pad.ts',
    find: '        turn.handleRequest(from);\n',
    replace: '',
    hunt: within(30, {
      ...lasting(...deaf('r1 r3', 'r3 r1')),
      ...PASSIVE,
      robots: 3,
      speed: 30,
      forMs: 1_800_000,
    }),
    knownSeed: 10,
  },
  {
    name: 'pad-out-of-reach-left-alone',
    rule: '6: a pad that the leader does not hear gets its epoch through others',
    endangers: 'L1',
    file: 'src/protocol/leader.ts',
    find: '    election.appoint();\n',
    replace: '',
    // Only controllers of older releases depend on this. The current one takes an epoch itself.
    hunt: null,
    test: ['test/src/protocol/lost-disk.test.ts', 'keeps asking'],
  },
  {
    name: 'token-not-carried',
    rule: '6: a token whose receiver does not hear its sender is carried on by whoever hears both',
    endangers: 'L1',
    file: 'src/protocol/pad.ts',
    find: '        if (message.to !== context.self) token.overhear(from, message);\n',
    replace: '',
    hunt: within(10, lasting(...deaf('r4 p1', 'p1 r2', 'r5 r3', 'r3 r5', 'r5 p1'))),
    knownSeed: 2,
  },
  {
    name: 'turns-cut-short-forgotten',
    rule: '5: a pad has not answered, though newer tokens have ended each turn before that was sure',
    endangers: 'L1',
    file: 'src/protocol/view.ts',
    find: 'this.silence = { ...this.silence, waitedMs };',
    replace: 'this.silence = { ...this.silence, waitedMs: 0 * waitedMs };',
    hunt: null,
    test: ['test/src/protocol/entry.test.ts', 'newer tokens cut short'],
  },
];
