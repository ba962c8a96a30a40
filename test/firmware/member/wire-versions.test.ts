/** When frames of another wire version are told of: often enough to be no noise, and seldom enough to be read. */

import { describe, expect, it } from 'vitest';
import { WireVersions } from '../../../firmware/member/wire-versions.ts';
import { WIRE_VERSION } from '../../../src/wire/frame.ts';
import { wireNotice } from '../../../tools/flash/board/board-plan.ts';

const NAMESPACE = Uint8Array.of(0xab, 0xcd);
const MINUTE_MS = 60_000;

function frameOf(version: number, namespace: readonly number[] = [...NAMESPACE], bytes = 28) {
  const frame = new Uint8Array(bytes);
  frame.set([(version << 6) | 17, 1, ...namespace]);
  return frame;
}

class Stage {
  nowMs = 1000;
  readonly reported: string[] = [];
  readonly versions: WireVersions;

  constructor(own = 1) {
    this.versions = new WireVersions({
      namespace: NAMESPACE,
      clock: { nowMs: () => this.nowMs },
      own,
      onAlarm: (reason, version) => this.reported.push(`${version}: ${reason}`),
    });
  }

  hear(frame: Uint8Array, times = 1): void {
    for (let i = 0; i < times; i += 1) this.versions.hear(frame);
  }
}

describe('frames of another wire version', () => {
  it('are reported once, at the third frame, and then shown as an alarm', () => {
    const stage = new Stage();
    stage.hear(frameOf(2), 2);
    expect([stage.reported, stage.versions.alarm]).toEqual([[], null]);
    stage.hear(frameOf(2), 50);
    expect(stage.reported).toEqual([`2: ${stage.versions.alarm}`]);
    expect(stage.versions.alarm).toMatchInlineSnapshot(
      `"receiving frames of wire version 2, but this release uses version 1; update this member with roost flash --all"`,
    );
  });

  it('are reported again after an hour if they continue', () => {
    const stage = new Stage();
    for (let minute = 0; minute < 150; minute += 1) {
      stage.hear(frameOf(2));
      stage.nowMs += MINUTE_MS;
    }
    expect(stage.reported).toHaveLength(3);
  });

  it('expire ten minutes after the last one, and are reported again if they return', () => {
    const stage = new Stage();
    stage.hear(frameOf(2), 3);
    stage.nowMs += 10 * MINUTE_MS - 1;
    expect(`2: ${stage.versions.alarm}`).toBe(stage.reported[0]);
    stage.nowMs += 1;
    expect(stage.versions.alarm).toBeNull();
    stage.hear(frameOf(2), 2);
    expect(stage.reported).toHaveLength(1);
    stage.hear(frameOf(2));
    expect(stage.reported).toHaveLength(2);
  });

  it('raise an alarm that asks to update the sender if their version is older', () => {
    const stage = new Stage(2);
    stage.hear(frameOf(1), 3);
    expect(stage.versions.alarm).toMatchInlineSnapshot(
      `"receiving frames of wire version 1, but this release uses version 2; update the sender with roost flash --all"`,
    );
  });

  it('are reported for each of two versions, and the alarm shows the newer one', () => {
    const stage = new Stage(2);
    stage.hear(frameOf(1), 3);
    stage.hear(frameOf(3), 3);
    expect(stage.reported.map((text) => text[0])).toEqual(['1', '3']);
    expect(`3: ${stage.versions.alarm}`).toBe(stage.reported[1]);
  });

  it('raise an alarm that fits into a radio report without truncation', () => {
    const stage = new Stage();
    stage.hear(frameOf(0), 3);
    stage.hear(frameOf(2), 3);
    expect(stage.reported).toHaveLength(2);
    for (const text of stage.reported) expect(text.length - 3).toBeLessThanOrEqual(120);
  });
});

it.each([
  ['of the own version', frameOf(WIRE_VERSION)],
  ['of another swarm', frameOf(2, [0xab, 0xce])],
  ['of another swarm, by its first byte', frameOf(2, [0xaa, 0xcd])],
  ['that are too short to be any', frameOf(2, [...NAMESPACE], 19)],
  ['that are empty', new Uint8Array()],
])('frames %s cause no report or alarm', (_, frame) => {
  const stage = new Stage();
  stage.hear(frame, 100);
  expect([stage.reported, stage.versions.alarm]).toEqual([[], null]);
});

describe('the wire version notice before flashing', () => {
  it('is absent if the release uses the running wire version', () => {
    expect(wireNotice({ version: '0.2.0', wire: WIRE_VERSION })).toBeNull();
    expect(wireNotice({ version: '0.2.0', wire: 3 }, 3)).toBeNull();
  });

  it('states whether the release is newer or older', () => {
    expect(wireNotice({ version: '0.2.0', wire: 2 }, 1)).toMatchInlineSnapshot(
      `"release 0.2.0 uses wire protocol version 2, which is newer than the running version 1. Members on different versions cannot communicate. Pads stay exclusive, but some robots cannot charge until all boards are updated, so charge them first and flash all boards in one session"`,
    );
    expect(wireNotice({ version: '0.1.0', wire: 1 }, 2)).toMatchInlineSnapshot(
      `"release 0.1.0 uses wire protocol version 1, which is older than the running version 2. Members on different versions cannot communicate. Pads stay exclusive, but some robots cannot charge until all boards are updated, so charge them first and flash all boards in one session"`,
    );
  });
});
