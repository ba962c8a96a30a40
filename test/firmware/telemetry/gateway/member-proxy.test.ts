/** One connection for one member: there while it is heard, and only one at a time. */
import { beforeEach, describe, expect, it } from 'vitest';
import { MemberProxy } from '../../../../firmware/telemetry/gateway/member-proxy.ts';
import type { TelemetryOptions } from '../../../../firmware/telemetry/telemetry.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import { FakeTelemetry, settle } from './fake-telemetry.ts';

class Stage {
  readonly schedule = new Schedule();
  readonly links: FakeTelemetry[] = [];
  readonly reported: string[] = [];
  readonly doubts: number[] = [];
  readonly spoken = new MemberProxy({
    timeline: this.schedule,
    silenceMs: 1000,
    doubtMs: 600,
    onDoubt: () => void this.doubts.push(this.schedule.nowMs),
    open: () => {
      const link = new FakeTelemetry({} as TelemetryOptions);
      this.links.push(link);
      return link;
    },
    onSilence: () => void this.reported.push('silence'),
    onReturn: () => void this.reported.push('return'),
  });

  run(ms: number): void {
    this.schedule.run(this.schedule.nowMs + ms);
  }

  get open(): boolean[] {
    return this.links.map(({ isOpen }) => isOpen);
  }
}

let stage: Stage;
beforeEach(() => {
  stage = new Stage();
});

it('each long silence is doubted once, before the member counts as offline', () => {
  for (const ms of [500, 900, 5000]) {
    stage.spoken.heard();
    stage.run(ms);
  }
  expect(stage.doubts).toEqual([1100, 2000]);
});

describe('the connection', () => {
  it('opens at the first report, and stays open while the member is heard', () => {
    for (let second = 0; second < 20; second += 1) {
      stage.run(999);
      stage.spoken.heard();
    }
    stage.run(999);
    expect(stage.open).toEqual([true]);
    stage.run(1);
    expect(stage.open).toEqual([false]);
    expect(stage.reported).toEqual(['silence']);
  });

  it('reopens when the member returns, without its old state', async () => {
    stage.spoken.state({ battery: 1 });
    stage.run(1000);
    stage.links[0]!.leave();
    await settle();
    stage.run(5000);
    expect(stage.open).toEqual([false]);
    stage.spoken.heard();
    expect(stage.open).toEqual([false, true]);
    expect(stage.links[1]!.states).toEqual([]);
    expect(stage.reported).toEqual(['silence', 'return']);
    stage.run(1000);
    expect(stage.open).toEqual([false, false]);
  });

  it('does not reopen until the previous connection has published offline', async () => {
    stage.run(1000);
    stage.run(10);
    stage.spoken.heard();
    stage.spoken.state({ battery: 7 });
    stage.spoken.event({ lost: true });
    await settle();
    expect(stage.open).toEqual([false]);
    stage.links[0]!.leave();
    await settle();
    expect(stage.open).toEqual([false, true]);
    // What was heard meanwhile is shown; an event of that moment is lost.
    expect(stage.links[1]!.states).toEqual([{ battery: 7 }]);
    expect(stage.links[1]!.events).toEqual([]);
  });

  it('forwards states and events', () => {
    stage.spoken.state({ battery: 7 });
    stage.spoken.event({ seq: 1 });
    expect([stage.links[0]!.states, stage.links[0]!.events]).toEqual([
      [{ battery: 7 }],
      [{ seq: 1 }],
    ]);
  });
});

describe('closing the proxy', () => {
  it('closes the connection once, and nothing opens another', async () => {
    const done = stage.spoken.close();
    expect(stage.open).toEqual([false]);
    stage.links[0]!.leave();
    await done;
    await stage.spoken.close();
    stage.spoken.heard();
    stage.spoken.state({});
    stage.run(5000);
    expect(stage.open).toEqual([false]);
    expect(stage.reported).toEqual([]);
  });

  it('waits for a connection that is still closing', async () => {
    stage.run(1000);
    stage.spoken.heard();
    let over = false;
    void stage.spoken.close().then(() => {
      over = true;
    });
    await settle();
    expect(over).toBe(false);
    stage.links[0]!.leave();
    await settle();
    expect([over, stage.open]).toEqual([true, [false]]);
  });
});
