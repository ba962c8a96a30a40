/** S6: power only under a live lease, not beyond its end, and none from a pad that knows that it is not safe. */
import { describe, expect, test } from 'vitest';
import type { ReleaseReason } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { at, Scene } from './scene.ts';

const LEASE = LAN_TIMING.leaseMs;

/** A pad of which the test says what it does. */
class Powered extends Scene {
  grant(forMs: number = LEASE): this {
    const untilMs = this.pad.localMs() + forMs;
    this.stage.swarm.onPadCommand(this.pad, { do: 'power', on: true, untilMs });
    return this;
  }

  off(): this {
    this.stage.swarm.onPadCommand(this.pad, { do: 'power', on: false });
    return this;
  }

  report(fault: string | null): this {
    this.stage.swarm.notify('onPadReport', this.pad, { contact: true, fault, alarm: null });
    return this;
  }

  release(reason: ReleaseReason = 'released'): this {
    const event = { event: 'release', pad: 0, fence: at(1), robot: 0, reason } as const;
    this.stage.swarm.notify('onEvent', this.pad, event);
    return this;
  }

  wait(forMs: number): this {
    this.stage.run(forMs);
    return this;
  }
}

function leased(): Powered {
  const scene = new Powered();
  scene.admit(at(1));
  return scene;
}

describe('S6 is violated', () => {
  test.each<[string, () => Powered]>([
    ['by power before any lease', () => new Powered().grant()],
    ['by power after the release', () => leased().release().grant()],
    ['by a grant that outlasts the lease', () => leased().grant(LEASE + 1)],
    ['by power that stays on after the release', () => leased().grant().release().wait(1)],
    [
      'by power that is switched off late',
      () =>
        leased()
          .grant()
          .wait(LEASE - 500)
          .release('lease-over')
          .off(),
    ],
    ['by a grant during a fault', () => leased().report('it burns').grant()],
    ['by power that stays on during a fault', () => leased().grant().report('it burns').wait(1)],
  ])('%s', (_, act) => {
    const scene = act();
    expect(scene.broken).toBe('S6');
    expect(scene.what).toMatchSnapshot();
  });

  test('by an admission during a fault', () => {
    const scene = new Powered().report('it burns');
    scene.admit(at(1));
    expect(scene.broken).toBe('S6');
    expect(scene.what).toMatchInlineSnapshot(`"p1 admitted r1 despite a fault: it burns"`);
  });
});

describe('S6 holds for a pad that', () => {
  test.each<[string, () => Powered]>([
    ['gives power to the end of each renewal', () => leased().grant().wait(1000).grant()],
    ['is off at the instant at which the lease ends', () => leased().grant().release().off()],
    ['lets it run out', () => leased().grant().wait(LEASE).release('lease-over').off()],
    ['is off at the instant at which it breaks', () => leased().grant().report('it burns').off()],
    ['is mended', () => leased().report('it burns').report(null).grant()],
    [
      'dies with the power on: its relay keeps the lease, and its next life knows nothing',
      () => {
        const scene = leased().grant();
        scene.pad.crash('fault', false);
        return scene;
      },
    ],
  ])('%s', (_, act) => {
    const scene = act().wait(10);
    expect([scene.broken, scene.what]).toEqual([null, '']);
  });
});
