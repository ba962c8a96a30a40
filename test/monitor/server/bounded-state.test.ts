/** `hub/state` stays within its bound: calm robots are left out first. */

import { describe, expect, it } from 'vitest';
import { boundedState, MAX_STATE_BYTES } from '../../../monitor/server/bounded-state.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { fakeSwarm } from '../../support/fake-swarm.ts';

const read = (bytes: Uint8Array | null) => JSON.parse(Buffer.from(bytes!).toString());

describe('the published view', () => {
  it('is complete for a typical swarm', () => {
    const view = fakeSwarm({ robots: 50, pads: 3 });
    const { robotsLeftOut, ...rest } = read(boundedState(view));
    expect(robotsLeftOut).toBe(0);
    expect(rest).toEqual(JSON.parse(JSON.stringify(view)));
  });

  it('omits healthy robots in a large swarm, but never one that needs attention', () => {
    const view = fakeSwarm({ robots: 3000, pads: 20, zones: 4 });
    const odd = Object.keys(view.robots)[7]!;
    const robots = {
      ...view.robots,
      [odd]: {
        ...view.robots[odd]!,
        phase: 'working' as const,
        fault: 'stuck',
        pad: null,
        wait: null,
      },
    };
    const bytes = boundedState({ ...view, robots });
    expect(bytes!.length).toBeLessThanOrEqual(MAX_STATE_BYTES);
    const decoded = read(bytes);
    expect(decoded.robotsLeftOut).toBeGreaterThan(1000);
    expect(Object.keys(decoded.robots).length + decoded.robotsLeftOut).toBe(3000);
    expect(decoded.robots[odd].fault).toBe('stuck');
    expect(Object.keys(decoded.pads)).toHaveLength(20);
  });

  it('omits the pads too if they alone do not fit', () => {
    const view = fakeSwarm({ robots: 2000, pads: 500, zones: 100 });
    expect(read(boundedState(view))).toMatchObject({ alarms: view.alarms, padsLeftOut: 500 });
  });

  it('omits all robots if necessary, and is not published if it is still too long', () => {
    const view: SwarmView = fakeSwarm({ robots: 200, pads: 3 });
    const { robots: _, ...rest } = view;
    const minBytes = JSON.stringify(rest).length + 100;
    const decoded = read(boundedState(view, minBytes));
    expect([decoded.robots, decoded.robotsLeftOut]).toEqual([{}, 200]);
    expect(boundedState(view, 300)).toBe(null);
  });
});
