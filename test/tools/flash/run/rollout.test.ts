// The order of a rolling update, and the health checks between boards. The boards are fakes.

import { describe, expect, test } from 'vitest';
import type { Roster } from '../../../../src/protocol/index.ts';
import type { FlashReport } from '../../../../tools/flash/board/board-plan.ts';
import type { ConnectedBoard } from '../../../../tools/flash/board/guard.ts';
import { Connections } from '../../../../tools/flash/run/connections.ts';
import { rollOut } from '../../../../tools/flash/run/rollout.ts';
import type { BoardShell, RunOptions } from '../../../../tools/shell/board-shell.ts';
import { FlashError } from '../../../../tools/shell/flash-error.ts';
import { flashingOrder } from '../../../../tools/swarm-file/swarm-file.ts';

const WELL: Record<string, string> = { pid: '7', radio: 'joined', store: 'ok', body: 'ok' };

interface Given {
  readonly ids?: readonly string[];
  /** The unreachable board. */
  readonly away?: string;
  /** The board whose lock is taken. */
  readonly taken?: string;
  /** Health by id, at the beginning and once `flashed` has been flashed. */
  readonly health?: (id: string, flashed: readonly string[]) => Record<string, string>;
  /** The members that get a new link or key. */
  readonly moving?: readonly string[];
  /** Answers that come before the usual facts. */
  readonly firstFacts?: string[];
  readonly flash?: (id: string) => Partial<FlashReport>;
}

function stage(given: Given) {
  const log: string[] = [];
  const flashed: string[] = [];
  const alone: string[] = [];
  const held = new Set<string>();
  const factsOf = (id: string): string =>
    given.firstFacts?.shift() ??
    Object.entries(given.health?.(id, flashed) ?? WELL)
      .map(([key, value]) => `health_${key}=${value}`)
      .join('\n');
  const shellOf = (id: string): BoardShell => ({
    shown: `pi@${id}`,
    manualCommand: (command) => command,
    async run(_script: string, { input, onLine }: RunOptions = {}) {
      onLine?.(id === given.taken ? 'taken' : 'held');
      if (id === given.taken) return { code: 0, stdout: 'taken\n', stderr: '', isCut: false };
      held.add(id);
      for await (const request of input as NodeJS.ReadableStream) {
        const answer = /\bfacts\b/.test(`${request}`) ? factsOf(id) : 'yes';
        const mark = /"(\S+) \$code/.exec(`${request}`)![1];
        for (const line of `${answer}${mark} 0 `.split('\n')) onLine!(line);
      }
      held.delete(id);
      return { code: 0, stdout: '', stderr: '', isCut: false };
    },
    async close() {
      log.push(`close ${id}`);
    },
  });
  const request = {
    ids: given.ids ?? ['r1', 'r2', 'p1'],
    async open(id: string) {
      if (id === given.away) throw new FlashError('unreachable', `pi@${id}: it does not answer`);
      return shellOf(id);
    },
    moving: given.moving ?? [],
    async flash({ id, shell }: ConnectedBoard, mayBeAlone: boolean): Promise<FlashReport> {
      if (mayBeAlone) alone.push(id);
      log.push(`flash ${id} (${[...held].join(' ')} held)`);
      const report = given.flash?.(id) ?? {};
      flashed.push(id);
      return {
        id,
        board: shell.shown,
        verdict: 'good',
        release: '1.2.0-0123456789ab',
        deployment: 2,
        before: null,
        program: null,
        isOtherWire: false,
        filesSent: 1,
        bytesSent: 1,
        health: given.health?.(id, flashed) ?? WELL,
        ...report,
      };
    },
    options: { config: 'swarm.yaml', set: [], all: true, waitMs: 600_000 },
    reporter: { log() {}, detail() {}, done() {}, warn() {}, onBytes() {} },
  };
  return { request, log, alone };
}

async function flashAll(request: ReturnType<typeof stage>['request']): Promise<FlashReport[]> {
  await using connections = new Connections(request);
  const boards = await connections.reach(request.ids);
  return await rollOut({ boards, moving: request.moving, waitMs: 30 }, request.flash);
}

async function refusal(given: Given): Promise<FlashError & { log: string[] }> {
  const { request, log } = stage(given);
  const error = await flashAll(request).then(
    () => null,
    (reason: unknown) => reason,
  );
  expect(error).toBeInstanceOf(FlashError);
  return Object.assign(error as FlashError, { log });
}

test('robots come first, then pads that have a board', () => {
  const roster: Roster = {
    robots: [
      { id: 'r2', rank: 1 },
      { id: 'r1', rank: 2 },
    ],
    pads: [
      { id: 'p1', guard: 'controller' },
      { id: 'p2', guard: 'robots' },
    ],
  };
  expect(flashingOrder({ roster }, [])).toEqual(['r2', 'r1', 'p1']);
  expect(flashingOrder({ roster }, ['r2'])).toEqual(['r1', 'p1']);
  const later = [{ id: 'r3', rank: 3, out: true as const }];
  expect(flashingOrder({ roster: { ...roster, later } }, [])).toEqual(['r2', 'r1', 'r3', 'p1']);
});

test('all boards stay locked until the last one is flashed', async () => {
  const { request, log } = stage({});
  expect((await flashAll(request)).map(({ id }) => id)).toEqual(['r1', 'r2', 'p1']);
  expect(log).toEqual([
    'flash r1 (r1 r2 p1 held)',
    'flash r2 (r1 r2 p1 held)',
    'flash p1 (r1 r2 p1 held)',
    'close r1',
    'close r2',
    'close p1',
  ]);
});

describe('nothing is flashed when', () => {
  test.each<[string, Given]>([
    ['one is away', { away: 'p1' }],
    ['somebody else is at one', { taken: 'r2' }],
  ])('%s', async (_what, given) => {
    const { message: said, details, log } = await refusal(given);
    expect(said).toMatchSnapshot();
    expect(details).toEqual({ done: [], notDone: ['r1', 'r2', 'p1'] });
    expect(log.filter((line) => line.startsWith('flash'))).toEqual([]);
  });
});

describe('the rollout stops', () => {
  test('at the first rollback, and reports which boards are done', async () => {
    const error = await refusal({
      flash: (id) => {
        if (id === 'r2') throw new FlashError('rolled-back', 'pi@r2: was taken back');
        return {};
      },
    });
    expect(error.kind).toBe('rolled-back');
    expect(error.message).toMatchInlineSnapshot(`
      "pi@r2: was taken back
      Completed: r1. Remaining: r2, p1. Run the same command again to continue; it skips boards that are up to date."
    `);
    expect(error.details).toEqual({ done: ['r1'], notDone: ['r2', 'p1'] });
  });

  test.each([
    [
      'the flashed member reaches no peer',
      'r1',
      { ...WELL, radio: 'up' },
      'r1 is running the new release, but cannot reach any other member',
    ],
    [
      "another member's health has worsened",
      'p1',
      { ...WELL, body: 'lost' },
      'after r1 was updated, p1 became unhealthy (radio joined, storage OK, hardware or program not responding)',
    ],
    [
      'another member has exited',
      'r2',
      {},
      'after r1 was updated, r2 became unhealthy (not running)',
    ],
  ])('if %s', async (_, member, after, what) => {
    const error = await refusal({
      health: (id, flashed) => (id === member && flashed.includes('r1') ? after : WELL),
    });
    expect(error.message.replace(what, 'WHAT')).toMatchInlineSnapshot(`
      "pi@r1: WHAT; check the swarm with roost top, and roll back r1 if the update is the cause: roost flash r1 --rollback --ssh pi@r1
      Completed: r1. Remaining: r2, p1. Run the same command again to continue; it skips boards that are up to date."
    `);
    expect(error.details).toMatchObject({ done: ['r1'] });
  });
});

const ALONE = { ...WELL, radio: 'up' };

test.each<[string, NonNullable<Given['health']>, Partial<FlashReport>?]>([
  ['if a member was already unhealthy', (id) => (id === 'p1' ? { ...WELL, body: 'lost' } : WELL)],
  [
    'on bare boards, where the first has no peer',
    (id, flashed) => (!flashed.includes(id) ? {} : flashed.length === 1 ? ALONE : WELL),
  ],
  [
    'with a new wire version, although the first members reach no peer',
    (_, flashed) => (flashed.length > 0 ? ALONE : WELL),
    { isOtherWire: true },
  ],
  [
    'past unchanged boards, without checking the others',
    (_, flashed) => (flashed.length > 0 ? {} : WELL),
    { verdict: 'unchanged' },
  ],
])('the rollout continues %s', async (_, health, report = {}) => {
  expect(await flashAll(stage({ health, flash: () => report }).request)).toHaveLength(3);
});

describe('with a new link or key', () => {
  const moving = ['r1', 'r2', 'p1'];

  test.each(['joined', 'down'])('one run moves members whose radio was %s', async (radio) => {
    const health = (id: string, flashed: readonly string[]) =>
      flashed.includes(id)
        ? { ...WELL, radio: flashed.length > 1 ? 'joined' : 'up' }
        : { ...WELL, radio };
    const { request, alone } = stage({ moving, health });
    expect(await flashAll(request)).toHaveLength(3);
    expect(alone).toEqual(moving);
  });

  test('the second member must hear the first, and the error describes the split', async () => {
    const error = await refusal({
      moving,
      health: (id, flashed) => (flashed.includes(id) ? { ...WELL, radio: 'up' } : WELL),
    });
    expect(error.details).toEqual({ done: ['r1', 'r2'], notDone: ['p1'] });
    expect(error.message).toMatch(/split.*still on p1\./);
  });
});

test('the plan waits for the health check of an interrupted run', async () => {
  await using connections = new Connections(stage({ firstFacts: ['trial=2'] }).request);
  expect(await connections.reach(['r1'])).toMatchObject([{ facts: { trial: null } }]);
});
