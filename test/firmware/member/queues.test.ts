/** The queues that members publish, at real-life speed and with default timing. */

import { describe, expect, test } from 'vitest';
import type { MemberStatus } from '../../../src/roles/member/describe.ts';
import { inCampaign, sampled } from '../../support/campaign.ts';
import { Operator, topicOf } from './operator.ts';
import {
  MINUTE_MS,
  SECOND_MS,
  type SwarmOptions,
  type VirtualSwarm,
  withSwarm,
} from './virtual-swarm.ts';

interface State extends MemberStatus {
  readonly health?: { readonly queueLengths: Record<string, number> };
}

/** r1 needs the pad for half an hour. The others request it only on command. */
const ONE_CHARGES = { batteries: [25, 60, 60, 60], telemetry: true };

class Scene {
  readonly swarm: VirtualSwarm;
  readonly operator: Operator;

  constructor(swarm: VirtualSwarm) {
    this.swarm = swarm;
    this.operator = new Operator(swarm);
  }

  state(id: string): State {
    return this.operator.json<State>(topicOf(id, 'state')).at(-1)!;
  }

  queue(id: string, pad = 'p1') {
    return this.state(id).pads.find((one) => one.pad === pad)!.queue;
  }

  async request(ids: readonly string[], thenMs = SECOND_MS): Promise<void> {
    for (const id of ids) {
      expect(await this.operator.command(id, 'charge')).toMatchObject({ status: 'ok' });
      await this.swarm.run(thenMs);
    }
  }

  /** Waits until the robot is admitted, and a second more. */
  async enters(id: string): Promise<void> {
    await this.swarm.eachEnters([id]);
    await this.swarm.run(SECOND_MS);
  }
}

function whileR1Charges(
  options: Partial<SwarmOptions> & { readonly late?: string },
  scenario: (scene: Scene, swarm: VirtualSwarm) => Promise<void>,
) {
  return withSwarm({ ...ONE_CHARGES, ...options }, async (swarm) => {
    const scene = new Scene(swarm);
    for (const id of swarm.members) if (id !== options.late) await swarm.start(id);
    await swarm.nextCharge(['r1']);
    await swarm.run(15 * SECOND_MS);
    await scenario(scene, swarm);
  });
}

sampled(describe).each(['controller', 'robots'] as const)('at a pad guarded by %s', (guard) => {
  test('waiting robots are listed within a second, for as long as they wait', async () => {
    await whileR1Charges({ guard }, async (scene, swarm) => {
      await scene.request(['r3', 'r2']);
      const involved = swarm.members.filter((id) => id !== 'r4');
      for (const id of involved) expect(scene.queue(id), id).toEqual(['r3', 'r2']);
      expect(['r3', 'r2'].map((id) => scene.state(id).waiting?.position)).toEqual([1, 2]);
      expect(scene.state(involved.at(-1)!).health?.queueLengths).toEqual({ p1: 2 });

      await swarm.run(3 * MINUTE_MS);
      for (const id of swarm.members) expect(scene.queue(id), id).toEqual(['r3', 'r2']);

      await scene.operator.command('r1', 'hold');
      await scene.operator.command('r1', 'release');
      await scene.enters('r3');
      for (const id of ['r3', 'r2']) expect(scene.queue(id), id).toEqual(['r2']);
      await scene.operator.command('r3', 'release');
      await scene.enters('r2');
      await swarm.run(20 * SECOND_MS);
      for (const id of swarm.members) expect(scene.queue(id), id).toEqual([]);
    });
  });

  test('a robot that starts late finds its place behind those that wait', async () => {
    await whileR1Charges({ guard, late: 'r2' }, async (scene, swarm) => {
      await scene.request(['r4', 'r3']);
      await swarm.start('r2');
      await swarm.run(5 * SECOND_MS);
      await scene.request(['r2']);
      expect(scene.queue('r2')).toEqual(['r4', 'r3', 'r2']);
      expect(scene.state('r2').waiting?.position).toBe(3);
    });
  });
});

inCampaign(() => {
  test('an urgent robot is listed ahead of those that it will overtake', async () => {
    await whileR1Charges({ batteries: [25, 60, 60, 16], late: 'r4' }, async (scene, swarm) => {
      await scene.request(['r2', 'r3']);
      await swarm.start('r4');
      await swarm.run(15 * SECOND_MS);
      expect(scene.queue('p1')).toEqual(['r4', 'r2', 'r3']);
      expect(scene.state('r2').waiting?.position).toBe(2);
      await scene.operator.command('r1', 'release');
      expect((await swarm.line({ event: 'enter' })).from).toBe('r4');
    });
  });
});

describe('a robot leaves the queue', () => {
  test('when it restarts', async () => {
    await whileR1Charges({}, async (scene, swarm) => {
      await scene.request(['r2', 'r3']);
      swarm.crash('r2');
      await swarm.start('r2');
      await swarm.run(3 * SECOND_MS);
      expect(scene.queue('p1')).toEqual(['r3']);
      expect(scene.state('r3').waiting?.position).toBe(1);
    });
  });

  test('of its own state when it gives up, and of the pad when its turn comes', async () => {
    await whileR1Charges({}, async (scene, swarm) => {
      await scene.request(['r2', 'r3']);
      await scene.operator.command('r2', 'cancel');
      await swarm.run(SECOND_MS);
      expect(scene.queue('r2')).toEqual(['r3']);
      await scene.operator.command('r1', 'release');
      await scene.enters('r3');
      expect(scene.queue('p1')).not.toContain('r2');
    });
  });

  inCampaign(() => {
    test('when it has died and misses its turn', async () => {
      await whileR1Charges({}, async (scene, swarm) => {
        await scene.request(['r2', 'r3']);
        swarm.crash('r2');
        await scene.operator.command('r1', 'release');
        await scene.enters('r3');
        expect(scene.queue('p1')).not.toContain('r2');
      });
    });
  });

  test('when it dies at a pad that hears nothing else afterwards', async () => {
    await withSwarm({ batteries: [25], telemetry: true }, async (swarm) => {
      const scene = new Scene(swarm);
      await swarm.start('p1');
      await swarm.start('r1');
      await swarm.until('p1 lists r1', () => swarm.status('p1').pads[0]!.queue.length === 1);
      swarm.crash('r1');
      await swarm.run(SECOND_MS);
      expect(scene.queue('p1')).toEqual(['r1']);
      await swarm.run(20 * SECOND_MS);
      expect(scene.queue('p1')).toEqual([]);
    });
  });
});

test('robots that wait for a corridor are listed there, and not at their pads', async () => {
  const options = { batteries: [60, 60, 60], pads: 3, corridor: true, telemetry: true };
  await withSwarm({ ...options, set: ['timing.leaseMs=60000'] }, async (swarm) => {
    const scene = new Scene(swarm);
    await swarm.startAll();
    await swarm.run(4 * MINUTE_MS);
    await scene.request(['r1', 'r2', 'r3'], 2 * SECOND_MS);
    for (const id of swarm.robots) {
      expect(scene.queue(id, 'way'), id).toEqual(['r2', 'r3']);
      for (const pad of ['p1', 'p2', 'p3']) expect(scene.queue(id, pad)).toEqual([]);
    }
  });
});

test('through a gateway, the robots report their places and their sensors expire later', async () => {
  const set = ['telemetry.homeAssistant=true', 'timing="lora-sf7"'];
  await whileR1Charges({ serial: true, set }, async (scene, swarm) => {
    for (const id of ['r3', 'r2']) {
      await scene.request([id]);
      // A REQUEST may collide with another frame, and is then repeated.
      await swarm.until(`${id} is heard`, () => swarm.status(id).phase === 'waiting');
    }
    await swarm.run(SECOND_MS);
    expect(scene.queue('p1')).toEqual(['r3', 'r2']);
    await swarm.run(2 * MINUTE_MS);
    for (const id of ['r3', 'r2']) expect(scene.queue(id), id).toEqual(['r3', 'r2']);

    const homeAssistant = new Operator(swarm, ['homeassistant/#']);
    await swarm.run(SECOND_MS);
    const expiryOf = (id: string) =>
      homeAssistant.json<{ components: Record<string, { expire_after: number }> }>(
        `homeassistant/device/virtual_${id}/config`,
      )[0]!.components.phase!.expire_after;
    expect(expiryOf('p1')).toBe(105);
    expect(expiryOf('r2')).toBeGreaterThan(200);
  });
});
