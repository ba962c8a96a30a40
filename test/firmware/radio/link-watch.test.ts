import { expect, test } from 'vitest';
import { LinkWatch } from '../../../firmware/radio/link-watch.ts';
import { Schedule } from '../../../sim/world/schedule.ts';
import type { Timing } from '../../../src/protocol/index.ts';

test.each([
  { removed: [], lost: ['mqtt'] },
  { removed: [2], lost: [] },
])(
  'a peer that is heard only over UDP loses $lost if $removed are removed',
  ({ removed, lost }) => {
    const timeline = new Schedule();
    const watch = new LinkWatch({
      links: ['mqtt', 'udp'].map((name) => ({ name, transport: name })),
      timing: { beatMs: 1000 } as Timing,
      timeline,
      removed: new Set(removed),
      memory: null,
      onChange() {},
    });
    for (const link of [0, 1]) watch.setConnection(link, null);
    for (let sequence = 1; sequence < 30; sequence += 1) {
      watch.delivered(1, { source: 2, boot: 1, sequence });
      timeline.run(sequence * 1000, () => false);
    }
    expect(watch.lost).toEqual(lost);
  },
);

test.each([
  { connectsAtS: 55, changes: [] },
  { connectsAtS: 65, changes: [false, true] },
])('a first connection after $connectsAtS s reports $changes', ({ connectsAtS, changes }) => {
  const timeline = new Schedule();
  const seen: unknown[] = [];
  const watch = new LinkWatch({
    links: ['mqtt', 'udp'].map((name) => ({ name, transport: name })),
    ...{ timing: { beatMs: 1000 } as Timing, timeline, removed: new Set<number>(), memory: null },
    onChange: (link) => seen.push(link?.up),
  });
  watch.setConnection(1, null);
  watch.setConnection(0, 'the network is unreachable');
  timeline.at(connectsAtS * 1000, () => watch.setConnection(0, null));
  timeline.run(100_000, () => false);
  expect(seen).toEqual(changes);
});
