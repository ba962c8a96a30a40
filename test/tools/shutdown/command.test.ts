/** The order in which a swarm is stopped, and what is said of those who do not answer. */
import { describe, expect, it } from 'vitest';
import type { CommandResult } from '../../../monitor/server/commander.ts';
import { Shutdown, type ShutdownPlan } from '../../../monitor/server/shut-down.ts';
import type { PadView, RobotView, SwarmView } from '../../../monitor/view/view.ts';
import { pad, robot, view } from '../../support/fake-swarm.ts';

const OK: CommandResult = { schemaVersion: 1, ok: true, error: null, outcome: 'ok' };
const SILENT: CommandResult = { ...OK, ok: false, error: 'no answer', outcome: 'no-answer' };
const WRONG_KEY: CommandResult = {
  ...SILENT,
  error: 'wrong key',
  outcome: 'refused',
  code: 'wrong-signature',
};

/** r3 leads; r2 is on the pad, and leaves it half a second after it is told to. */
class Stage {
  readonly asked: string[] = [];
  readonly reported: string[] = [];
  nowMs = 0;
  /** A member that refuses the sender's signature. */
  foreign: string | null = null;
  /** Overrides for members that have not gone offline. */
  readonly shown: Record<string, Partial<RobotView & PadView>> = {};
  private readonly offline = new Set<string>();
  private readonly deaf: ReadonlySet<string>;
  private clearAtMs = Number.POSITIVE_INFINITY;

  constructor(deaf: readonly string[] = [], absent: readonly string[] = []) {
    this.deaf = new Set(deaf);
    for (const id of absent) this.offline.add(id);
  }

  private view(): SwarmView {
    const online = (id: string) =>
      this.offline.has(id) ? { online: false } : { online: true, ...this.shown[id] };
    const phase = this.nowMs < this.clearAtMs ? 'charging' : 'working';
    const on: Partial<RobotView> = { phase, pad: 'p1' };
    const zone = { id: 'east', leader: 'r3', epoch: 7, leaderSinceMs: 0, online: 4, members: 4 };
    return view({
      zones: [zone],
      robots: ['r1', 'r2', 'r3'].map((id) =>
        robot(id, { ...online(id), ...(id === 'r2' ? on : {}) }),
      ),
      pads: [pad('p1', online('p1'))],
    });
  }

  async run(change: Partial<ShutdownPlan> = {}) {
    const plan = { robots: ['r1', 'r2', 'r3'], pads: ['p1'], gateway: null, timeoutMs: 5000 };
    return new Shutdown(
      { ...plan, ...change },
      {
        view: () => this.view(),
        command: async (verb, member) => {
          this.asked.push(`${verb} ${member}`);
          if (this.deaf.has(member)) return SILENT;
          if (member === this.foreign) return WRONG_KEY;
          if (verb === 'release') this.clearAtMs = this.nowMs + 500;
          if (verb === 'stop') this.offline.add(member);
          return OK;
        },
        sleep: async (ms) => {
          this.nowMs += ms;
        },
        nowMs: () => this.nowMs,
        log: (text) => this.reported.push(text),
      },
    ).run();
  }
}

describe('a swarm is shut down', () => {
  it('by clearing the pads, then stopping the robots, the leader and the pads', async () => {
    const stage = new Stage();
    expect(await stage.run()).toEqual({ stopped: ['r1', 'r2', 'r3', 'p1'], absent: [], left: {} });
    expect(stage.asked).toEqual([
      ...['quiesce r1', 'quiesce r2', 'quiesce r3', 'release r2'],
      ...['stop r1', 'stop r2', 'stop r3', 'stop p1'],
    ]);
    expect(stage.reported).toMatchInlineSnapshot(`
      [
        "all robots are on hold (r1, r2, r3)",
        "r2 is leaving p1",
        "stopped: r1, r2",
        "stopped: r3",
        "stopped: p1",
      ]
    `);
  });

  it('without a hold or a wait for a docked robot that refuses the signature', async () => {
    const stage = new Stage();
    stage.foreign = 'r2';
    expect((await stage.run()).left).toEqual({ r2: 'wrong key' });
    expect(stage.asked.filter((line) => line.endsWith('r2'))).toEqual(['quiesce r2', 'stop r2']);
  });

  it('without releasing a parked robot', async () => {
    const stage = new Stage();
    stage.shown.r2 = { parkedBy: 'operator' };
    await stage.run();
    expect(stage.asked).not.toContain('release r2');
  });

  it('without the absent members', async () => {
    const end = await new Stage([], ['r1', 'p1']).run();
    expect(end).toEqual({ stopped: ['r2', 'r3'], absent: ['r1', 'p1'], left: {} });
  });

  it('despite unresponsive members, which are named and not awaited', async () => {
    const stage = new Stage(['r2']);
    const { stopped, left } = await stage.run();
    expect(left).toEqual({ r2: 'no answer' });
    expect(stopped).toEqual(['r1', 'r3', 'p1']);
    expect(stage.reported).toMatchInlineSnapshot(`
      [
        "cannot put r2 on hold, so it may still go to a pad: no answer",
        "r2 is leaving p1",
        "still at a pad: r2; stopping the swarm anyway",
        "stopped: r1",
        "stopped: r3",
        "stopped: p1",
      ]
    `);
  });

  it('with the gateway last, because the others are reached through it', async () => {
    const stage = new Stage();
    await stage.run({ gateway: 'r1' });
    expect(stage.asked.slice(-4)).toEqual(['stop r2', 'stop r3', 'stop p1', 'stop r1']);
  });
});

describe('a member whose status is unknown', () => {
  const NO_TRACE = { online: null, heardAtMs: null, stale: false };

  it('is asked like the others', async () => {
    const stage = new Stage();
    for (const id of ['r1', 'r2', 'r3', 'p1']) stage.shown[id] = NO_TRACE;
    expect(await stage.run()).toEqual({ stopped: ['r1', 'r2', 'r3', 'p1'], absent: [], left: {} });
  });

  it('is absent only if it does not answer and has left no trace', async () => {
    const stage = new Stage(['r1', 'p1']);
    stage.shown.r1 = NO_TRACE;
    stage.shown.p1 = { ...NO_TRACE, stale: true };
    expect(await stage.run()).toEqual({
      stopped: ['r2', 'r3'],
      absent: ['r1'],
      left: { p1: 'no answer' },
    });
    expect(stage.asked).toContain('stop r1');
  });

  it('is absent behind a gateway that is offline', async () => {
    const stage = new Stage([], ['r1', 'r2', 'p1']);
    stage.shown.r3 = { online: false, unknown: 'gateway' };
    const { absent, left } = await stage.run({ gateway: 'r1' });
    expect([absent, left]).toEqual([['r1', 'r2', 'r3', 'p1'], {}]);
  });
});
