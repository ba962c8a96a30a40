/** Space-time diagrams: they show what the algorithms did. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { candidates } from '../../../../sim/tour/baselines/election/candidates.ts';
import { contenders } from '../../../../sim/tour/baselines/exclusion/contenders.ts';
import { recordElection, recordHandOver } from '../../../../sim/tour/report/pictures.ts';
import { describeDiagram } from '../../../../sim/tour/report/space-time.ts';
import { story } from './story.ts';

describe.each(contenders(nodeCrypto))('$name', (contender) => {
  const { stations, bars, arrows, span, hopMs } = recordHandOver(contender, 5);

  test('all five robots get the pad in turn, each after its request', () => {
    const stays = bars
      .filter(({ look }) => look === 'thick')
      .toSorted((one, other) => one.fromMs - other.fromMs);
    expect(stays.map(({ station }) => station).toSorted()).toEqual([0, 1, 2, 3, 4]);
    for (const [index, stay] of stays.entries()) {
      expect(stay.fromMs).toBeGreaterThanOrEqual(stays[index - 1]?.toMs ?? span.fromMs);
      const wait = bars.find(({ look, station }) => look === 'thin' && station === stay.station);
      expect(wait?.toMs).toBe(stay.fromMs);
    }
  });

  test('each message takes a hop, from one station to another', () => {
    expect(arrows.length).toBeGreaterThan(3);
    for (const { from, to, sentMs, heardMs } of arrows) {
      expect(heardMs - sentMs).toBeCloseTo(hopMs, 6);
      expect(from).not.toBe(to);
      expect(stations[from] && stations[to]).toBeTruthy();
    }
  });
});

test.each(candidates(nodeCrypto))(
  '$name: the leader has crashed, one of the others leads, and all the rest follow',
  (candidate) => {
    const { stations, bars, arrows } = recordElection(candidate, 5);
    const crashed = stations.findIndex((name) => name.endsWith(' (crashed)'));
    expect(bars.map(({ station }) => station).toSorted()).toEqual(
      [0, 1, 2, 3, 4].filter((robot) => robot !== crashed),
    );
    expect(bars.filter(({ look }) => look === 'thick')).toHaveLength(1);
    expect(arrows.length).toBeGreaterThan(3);
    expect(arrows.flatMap(({ from, to }) => [from, to])).not.toContain(crashed);
  },
);

test('describeDiagram describes the events in order', () => {
  expect(describeDiagram(story)).toMatchInlineSnapshot(
    `"r<1 sends request to r2 and r3. r2 sends a<b to r<1. r<1: leads."`,
  );
});
