// What the guard reads about the peers of a member in an idle swarm with one running robot.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { until } from '../../support/until.ts';
import { UdpNetwork } from '../radio/udp/network.ts';
import { SECOND_BROKER_URL } from './machine.ts';
import {
  MINUTE_MS,
  SECOND_MS,
  type SwarmOptions,
  type VirtualSwarm,
  withSwarm,
} from './virtual-swarm.ts';

afterEach(() => vi.unstubAllEnvs());

/** A member that runs as a service. */
class Board {
  private readonly swarm: VirtualSwarm;
  private readonly id: string;
  private readonly health: string;

  constructor(swarm: VirtualSwarm, id: string) {
    this.swarm = swarm;
    this.id = id;
    this.health = join(dirname(swarm.config.file), 'health');
  }

  get radio(): string | undefined {
    return /^radio=(.*)$/m.exec(readFileSync(this.health, 'utf8'))?.[1];
  }

  get calls(): number {
    return this.swarm.lines((line) => JSON.stringify(line).includes('"type":"call"')).length;
  }

  async stop(): Promise<void> {
    this.swarm.stop(this.id, 'SIGTERM');
    await this.swarm.stopped(this.id);
  }

  async restart(set: string[] = []): Promise<void> {
    await this.stop();
    vi.stubEnv('ROOST_HEALTH', this.health);
    await this.swarm.start(this.id, set);
    await this.swarm.run(8 * SECOND_MS);
  }

  /** Requests a check as the guard does, and returns its result. */
  async check(): Promise<string | undefined> {
    const { calls } = this;
    rmSync(`${this.health}.checked`);
    await until('the first call', () => this.calls > calls, MINUTE_MS);
    await this.swarm.until('the check has finished', () => existsSync(`${this.health}.checked`));
    return this.radio;
  }
}

/** Leaves only r1 and p1 running, and restarts `id` as an update does. */
async function withBoard(
  id: string,
  options: Partial<SwarmOptions>,
  scenario: (board: Board, swarm: VirtualSwarm) => Promise<void>,
): Promise<void> {
  const idle = { batteries: [100], traceFrames: true, expectedAlarms: ['no-majority'] } as const;
  await withSwarm({ ...idle, ...options }, async (swarm) => {
    if (options.radio) new UdpNetwork(swarm);
    await swarm.startAll();
    await swarm.run(20 * SECOND_MS);
    for (const other of swarm.robots.slice(1)) swarm.crash(other);
    const board = new Board(swarm, id);
    await board.restart();
    await scenario(board, swarm);
    await board.stop();
  });
}

describe.each([
  ['MQTT', {}],
  ['UDP', { radio: '{ udp: "%id.test:4747" }' }],
  ['a serial radio', { serial: true }],
])('over %s', (_, link) => {
  test.each([
    ['r1', 'p1', [100]],
    ['p1', 'r1', [100]],
    ['r1', 'p1', [100, 100, 100]],
    ['p1', 'r1', [100, 100, 100]],
  ])('%s is joined only while %s runs, with the batteries %j', (id, peer, batteries) =>
    withBoard(id, { ...link, batteries }, async (board, swarm) => {
      expect(board.radio).toBe('joined');
      expect(board.calls).toBe(0);
      expect(await board.check()).toBe('joined');
      swarm.crash(peer);
      await swarm.run(2 * SECOND_MS);
      expect(await board.check()).not.toBe('joined');
    }),
  );
});

test('a robot joins its idle pad again after an outage, and then stops calling', () =>
  withBoard('r1', {}, async (board, swarm) => {
    swarm.broker.setRoute(['r1', 'p1'], 'cut');
    await swarm.run(20 * SECOND_MS);
    swarm.broker.setRoute(['r1'], 'up');
    await swarm.run(20 * SECOND_MS);
    expect(board.radio).toBe('up');
    swarm.broker.setRoute(['p1'], 'up');
    await swarm.run(2 * MINUTE_MS);
    expect(board.radio).toBe('joined');
    expect(board.calls).toBe(2);
  }));

test('a check finds a peer that is briefly disconnected', () =>
  withBoard('r1', {}, async (board, swarm) => {
    swarm.broker.setRoute(['p1'], 'cut');
    swarm.schedule.after(3 * SECOND_MS, () => swarm.broker.setRoute(['p1'], 'up'));
    expect(await board.check()).toBe('joined');
  }));

test('a robot on the wrong broker never joins, and calls less and less often', () =>
  withBoard('r1', {}, async (board, swarm) => {
    await board.restart([`radio.mqtt=${SECOND_BROKER_URL}`]);
    await swarm.run(2 * MINUTE_MS);
    expect(board.radio).toBe('up');
    expect(board.calls).toBe(4);
  }));
