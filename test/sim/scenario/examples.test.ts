// The example files show what they say they show, and break no promise.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { readScenario } from '../../../sim/file/read.ts';
import { type RunResult, run } from '../../../sim/run/run.ts';
import { NO_MAJORITY, OCCUPIED_WITHOUT_LEASE } from '../../src/roles/alarms.ts';
import { inCampaign } from '../../support/campaign.ts';

interface Watched extends RunResult {
  /** `member event` and, where it has one, its reason, each as often as it happened. */
  readonly events: readonly string[];
  /** Why frames did not arrive, each with how many. */
  readonly lost: ReadonlyMap<string, number>;
}

function watch(name: string): Watched {
  const path = join(import.meta.dirname, '../../../docs/scenarios', name);
  const events: string[] = [];
  const lost = new Map<string, number>();
  const result = run(readScenario(path), {
    crypto: nodeCrypto,
    observe: () => [
      {
        onEvent: (host, event) => {
          const reason = 'reason' in event ? ` ${event.reason}` : '';
          events.push(`${host.name} ${event.event}${reason}`);
        },
        onLost: (_from, _to, _bytes, reason) => {
          lost.set(reason, (lost.get(reason) ?? 0) + 1);
        },
      },
    ],
  });
  expect(result.failure).toBe(null);
  return { ...result, events, lost };
}

inCampaign(() => {
  test('calm: every robot charges, without alarms or lost frames', () => {
    const { events, lost } = watch('calm.yaml');
    for (const robot of ['r1', 'r2', 'r3', 'r4', 'r5']) expect(events).toContain(`${robot} enter`);
    expect(events.filter((event) => event.includes('alarm'))).toEqual([]);
    // Only what was sent while the others had not started yet.
    expect([...lost.keys()]).toEqual(['down']);
  });

  test('hidden terminal: every robot charges although frames collide', () => {
    const { events, lost } = watch('hidden-terminal.yaml');
    expect(lost.get('collision')).toBeGreaterThan(100);
    for (const robot of ['r1', 'r2', 'r3', 'r4']) expect(events).toContain(`${robot} enter`);
  });
});

test('split brain: the minority raises an alarm, and admissions continue after the heal', () => {
  const { events, lost } = watch('split-brain.yaml');
  const alarms = events.filter((event) => event.endsWith(` alarm ${NO_MAJORITY}`));
  // In each part somebody notices; who does is chance.
  for (const part of [/^r[45]/, /^r[12]/])
    expect(alarms.some((event) => part.test(event))).toBe(true);
  expect(lost.get('cut')).toBeGreaterThan(100);
  expect(events.slice(events.lastIndexOf('r5 leader'))).toEqual(
    expect.arrayContaining(['r5 enter', 'r1 enter']),
  );
});

inCampaign(() => {
  test('death on the pad: the controller raises an alarm, and again after its restart', () => {
    const { events } = watch('death-on-the-pad.yaml');
    const alarm = `p1 alarm ${OCCUPIED_WITHOUT_LEASE}`;
    expect(events.filter((event) => event === alarm)).toHaveLength(2);
    expect(events.slice(events.lastIndexOf(alarm))).toContain('r3 enter');
  });
});
