/** One frame at a time, coordination first, nothing late. */
import { describe, expect, test } from 'vitest';
import { busyMs, endToEndMs, frameAirMs, longestBusyMs } from '../../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { reportShareOf } from '../../../src/radio/transmit.ts';
import { frameOf, only, sourceOf, TransmitStage } from './transmit-stage.ts';

const HC12 = RADIO_PROFILES.hc12;
/** 43 bytes on the UART, silence of 3 bytes, 59 bytes at 15 kbit/s: 44.79 + 3.13 + 31.47. */
const BUSY_40 = 79.38;
/** One and a half frame times of 124.18 ms. */
const ANSWER_MS = 186.26;
const SECOND_MS = 265.65;
const NO_DUTY = { ...HC12, dutyCycle: null };

/** An answer waits only for the module. */
function answer({ queue }: TransmitStage, name: number): void {
  queue.heard(1);
  queue.send(frameOf(name, 40));
}

describe('a coordination frame', () => {
  test('leaves room for the answer to the previous one', () => {
    const stage = new TransmitStage().send(1, 2, 3);
    expect(stage.names).toEqual([1]);
    expect(stage.run(1000).names).toEqual([1, 2, 3]);
    expect(busyMs(HC12, 40)).toBeCloseTo(BUSY_40, 2);
    expect(1.5 * endToEndMs(HC12, 40)).toBeCloseTo(ANSWER_MS, 1);
    expect(stage.times).toEqual([0, SECOND_MS, 531.29]);
  });

  test('leaves room for the answer to that answer too', () => {
    const stage = new TransmitStage().send(1, 2);
    stage.run(200);
    stage.queue.heard(20);
    expect(stage.run(1000).times).toEqual([0, 386.26]);
  });

  test('answers at once', () => {
    const stage = new TransmitStage({ fraction: () => 0.9 }).send(1);
    stage.run(100);
    answer(stage, 2);
    expect(stage.times).toEqual([0, 100]);
  });

  test('that several members may send together is repeated after a random time, also on a busy channel', () => {
    const stage = new TransmitStage({ fraction: () => 0.5 });
    for (const name of [1, 2]) {
      stage.queue.heard(20);
      stage.queue.send(frameOf(name, 40), { kind: 'claim' });
      stage.run(1000);
    }
    expect(stage.times).toEqual([0, 1124.18]);
  });

  test('with a reserved slot waits only for the module', () => {
    const stage = new TransmitStage({ fraction: () => 0.5 });
    for (const name of [1, 2]) stage.queue.send(frameOf(name, 40), { hasSlot: true });
    expect(stage.run(1000).times).toEqual([0, BUSY_40]);
  });

  test('waits up to two frame times after an unanswered one, so that retries have no fixed spacing', () => {
    const fractions = [0.5, 0.25];
    const stage = new TransmitStage({ fraction: () => fractions.shift() ?? 0 });
    for (const name of [1, 2, 3]) {
      stage.queue.send(frameOf(name, 40));
      stage.run(1000);
    }
    expect(stage.times).toEqual([0, 1124.18, 2062.09]);
  });
});

describe('one frame in flight', () => {
  test('the sender may reuse the buffer of a queued frame', () => {
    const stage = new TransmitStage();
    const frame = frameOf(2, 40);
    stage.send(1);
    stage.queue.send(frame);
    frame.fill(9);
    stage.run(1000);
    expect(stage.puts[1]!.frame).toEqual(frameOf(2, 40));
  });

  test('a frame that is sent from within put waits for its turn', () => {
    const stage = new TransmitStage();
    stage.onPut = ([name]) => name === 1 && stage.send(2);
    stage.send(1);
    expect(stage.names).toEqual([1]);
    expect(stage.run(1000).times).toEqual([0, SECOND_MS]);
  });

  test('completion signals are ignored if the end of a frame is computed', () => {
    const stage = new TransmitStage().send(1);
    stage.run(79);
    stage.queue.finished();
    answer(stage, 2);
    expect(stage.run(0).names).toEqual([1]);
    expect(stage.run(1).names).toEqual([1, 2]);
  });
});

describe('a signalled end of transmission', () => {
  const twoFrames = () => {
    const stage = new TransmitStage({ completion: 'signalled' }).send(1, 2);
    return stage;
  };

  test('occurs when the module signals it', () => {
    const stage = twoFrames();
    expect(stage.run(120).names).toEqual([1]);
    stage.queue.finished();
    expect(stage.run(1000).times[1]).toBeCloseTo(120 + ANSWER_MS, 1);
  });

  test('is not before the frame can have left the antenna', () => {
    const stage = twoFrames();
    stage.run(10);
    stage.queue.finished();
    stage.queue.finished();
    expect(stage.names).toEqual([1]);
    expect(stage.run(1000).times).toEqual([0, SECOND_MS]);
  });

  test('times out if the signal is lost, and a late signal does not end the next frame', () => {
    const stage = new TransmitStage({ completion: 'signalled' });
    const boundMs = longestBusyMs(HC12, 40);
    expect(boundMs).toBeCloseTo(2 * BUSY_40, 1);
    stage.send(1);
    answer(stage, 2);
    stage.run(boundMs - 0.01);
    expect(stage.names).toEqual([1]);
    expect(stage.run(0.02).names).toEqual([1, 2]);
    stage.queue.finished();
    answer(stage, 3);
    expect(stage.run(79).names).toEqual([1, 2]);
    expect(stage.run(1).names).toEqual([1, 2, 3]);
  });

  test('may be signalled from within put', () => {
    const stage = new TransmitStage({ completion: 'signalled' });
    stage.onPut = () => stage.queue.finished();
    stage.send(1, 2);
    expect(stage.run(1000).times).toEqual([0, SECOND_MS]);
  });

  test('counts once, and a second signal is ignored', () => {
    const stage = new TransmitStage({ completion: 'signalled', holdOffMs: () => 100 }).send(1, 2);
    for (const afterMs of [90, 90]) {
      stage.run(afterMs);
      stage.queue.finished();
    }
    expect(stage.run(1000).times).toEqual([0, 526.26]);
  });

  test('is ignored when no frame is in flight', () => {
    const stage = new TransmitStage({ completion: 'signalled' });
    stage.queue.finished();
    stage.send(1);
    expect(stage.names).toEqual([1]);
  });
});

describe('the transmit queue', () => {
  test('drops a frame that is too long for the radio', () => {
    const stage = new TransmitStage();
    stage.queue.send(frameOf(1, 255));
    stage.queue.send(frameOf(2, 254));
    expect(stage.losses).toEqual([[1, 'too-long']]);
    expect(stage.names).toEqual([2]);
  });

  test('drops the oldest of nine waiting frames', () => {
    const stage = new TransmitStage({ profile: RADIO_PROFILES.xbee });
    for (let name = 0; name <= 9; name += 1) stage.queue.send(frameOf(name, 20));
    expect(stage.losses).toEqual([[1, 'queue-full']]);
    stage.run(1000);
    expect(stage.names.slice(0, 3)).toEqual([0, 2, 3]);
  });

  test('drops frames that have waited for ten frame times, oldest first', () => {
    const staleMs = 10 * endToEndMs(HC12, 40);
    expect(staleMs).toBeCloseTo(1241.75, 1);
    const stage = new TransmitStage();
    // 100 bytes and their answer take 360 ms. The fourth begins after 1080 ms, and the fifth would after 1440.
    for (let name = 1; name <= 6; name += 1) stage.queue.send(frameOf(name, 100));
    expect(stage.run(2000).names).toEqual([1, 2, 3, 4]);
    expect(stage.losses).toEqual([
      [5, 'stale'],
      [6, 'stale'],
    ]);
  });

  test('sends the next fresh frame after dropping a stale one', () => {
    const stage = new TransmitStage();
    for (let name = 1; name <= 5; name += 1) stage.queue.send(frameOf(name, 100));
    stage.run(1200);
    stage.send(6);
    expect(stage.run(2000).names).toEqual([1, 2, 3, 4, 6]);
  });
});

describe('reports', () => {
  const always = (name = 101, bytes = 40) => only('routine', () => frameOf(name, bytes));

  test('wait for all coordination frames and their answers, and are requested one at a time', () => {
    const stage = new TransmitStage({ reportShare: 1, profile: NO_DUTY }).send(1);
    stage.queue.setReports(sourceOf(frameOf(101, 40), frameOf(102, 40)));
    stage.send(2);
    stage.run(600);
    stage.send(3);
    expect(stage.run(2000).names).toEqual([1, 2, 101, 3, 102]);
    expect(stage.times[2]).toBeCloseTo(2 * SECOND_MS, 1);
  });

  test("leave room for the answer to another member's frame", () => {
    const stage = new TransmitStage();
    stage.queue.setReports(always());
    stage.run(150);
    stage.queue.heard(40);
    expect(stage.run(1000).times[0]).toBeCloseTo(150 + ANSWER_MS, 1);
  });

  test.each([
    ['command', 1],
    ['alarm', 4],
    ['change', 8],
    ['routine', 40],
  ] as const)('of the priority %s wait for a random part of %i frame times', (priority, frames) => {
    const stage = new TransmitStage({ fraction: () => 0.5 });
    stage.queue.setReports(only(priority, () => frameOf(101, 40)));
    expect(stage.run(5000).times[0]).toBeCloseTo(
      ANSWER_MS + (frames / 2) * endToEndMs(HC12, 40),
      1,
    );
  });

  test('contain the data from when they are sent, not from when they were scheduled', () => {
    const stage = new TransmitStage();
    let newest = 101;
    stage.queue.setReports(only('routine', () => frameOf(newest, 40)));
    newest = 102;
    expect(stage.run(300).names).toEqual([102]);
  });

  test('are requested from an empty source again only after wake', () => {
    const stage = new TransmitStage();
    const reports: Uint8Array[] = [];
    stage.queue.setReports(only('routine', () => reports.shift() ?? null));
    stage.run(1000);
    reports.push(frameOf(101, 40));
    stage.send(1);
    expect(stage.run(10_000).names).toEqual([1]);
    stage.queue.wake();
    expect(stage.run(1000).names).toEqual([1, 101]);
  });

  test('use one percent of the channel time by default', () => {
    const stage = new TransmitStage({ profile: NO_DUTY });
    stage.queue.setReports(always());
    stage.run(60_000);
    expect(frameAirMs(HC12, 40)).toBeCloseTo(31.47, 2);
    expect(stage.times[2]! - stage.times[1]!).toBeCloseTo(3146.67, 1);
  });

  test.each(['alarm', 'change', 'routine'] as const)(
    'of many members take a tenth of the channel together, also with the priority %s',
    (priority) => {
      for (const members of [1, 7, 50]) {
        const stage = new TransmitStage({ profile: NO_DUTY, reportShare: reportShareOf(members) });
        stage.queue.setReports(only(priority, () => frameOf(101, 60)));
        stage.run(1_000_000);
        const before = stage.puts.length;
        stage.run(2_000_000);
        const share = ((stage.puts.length - before) * frameAirMs(HC12, 60)) / 2_000_000;
        expect(share * members).toBeCloseTo(0.1, 2);
      }
      expect(reportShareOf(0)).toBe(0.1);
    },
  );

  test('that are urgent borrow air time, of which an alarm always finds some', () => {
    const stage = new TransmitStage({ profile: NO_DUTY, reportShare: 0.0001 });
    const sent = (priority: 'routine' | 'change' | 'alarm') => {
      stage.queue.setReports(only(priority, () => frameOf(101, 67)));
      stage.run(30_000);
      return stage.puts.splice(0).length;
    };
    expect((['routine', 'change', 'alarm', 'routine'] as const).map(sent)).toEqual([1, 20, 20, 0]);
  });

  test('stop when the source is removed', () => {
    const stage = new TransmitStage({ reportShare: 1 });
    stage.queue.setReports(always());
    stage.run(200);
    stage.queue.setReports(null);
    stage.queue.wake();
    expect(stage.run(10_000).names).toEqual([101]);
  });

  test('are sent before a coordination frame that is queued while they are built', () => {
    const stage = new TransmitStage();
    stage.queue.setReports(
      only('routine', () => {
        stage.send(1);
        return frameOf(101, 40);
      }),
    );
    expect(stage.run(1000).names).toEqual([101, 1]);
    expect(stage.times[1]! - stage.times[0]!).toBeCloseTo(BUSY_40, 1);
  });

  test('that are too long are reported as unsent, and do not block later ones', () => {
    const stage = new TransmitStage();
    stage.queue.setReports(sourceOf(frameOf(101, 255), frameOf(102, 40)));
    stage.run(20_000);
    expect(stage.losses).toEqual([[101, 'too-long']]);
    expect(stage.names).toEqual([102]);
  });
});

test('a command leaves room for its reply', () => {
  const stage = new TransmitStage();
  const commands = [frameOf(101, 40), frameOf(102, 40)];
  stage.queue.setReports(only('command', () => commands.shift() ?? null));
  stage.run(500);
  stage.send(1);
  expect(stage.run(1000).names).toEqual([101, 102, 1]);
  for (const at of [1, 2])
    expect(stage.times[at]! - stage.times[at - 1]!).toBeCloseTo(SECOND_MS, 1);
});

describe('the hold-off for a relay', () => {
  const holdOffMs = (bytes: number) => endToEndMs(HC12, bytes);

  test('follows a received frame', () => {
    const stage = new TransmitStage({ holdOffMs });
    stage.queue.heard(40);
    stage.send(1);
    expect(stage.names).toEqual([]);
    expect(stage.run(1000).times).toEqual([124.18]);
  });

  test('after a long frame is not cut short by a short frame', () => {
    const stage = new TransmitStage({ holdOffMs });
    stage.queue.heard(200);
    stage.queue.heard(20);
    stage.send(1);
    stage.run(1000);
    expect(stage.puts[0]!.atMs).toBeCloseTo(holdOffMs(200), 6);
  });

  test('follows a transmitted frame', () => {
    for (const completion of ['computed', 'signalled'] as const) {
      const stage = new TransmitStage({ holdOffMs, completion }).send(1);
      stage.run(80);
      stage.queue.finished();
      answer(stage, 2);
      stage.run(1000);
      const overMs = completion === 'computed' ? busyMs(HC12, 40) : 80;
      expect(stage.puts[1]!.atMs).toBeCloseTo(overMs + holdOffMs(40), 6);
    }
  });

  test('does not make waiting frames stale', () => {
    const stage = new TransmitStage({ holdOffMs });
    for (let name = 1; name <= 5; name += 1) stage.queue.send(frameOf(name, 40));
    expect(stage.run(5000).names).toEqual([1, 2, 3, 4, 5]);
  });

  test('does not apply without a relay', () => {
    const stage = new TransmitStage();
    stage.queue.heard(200);
    stage.send(1);
    expect(stage.names).toEqual([1]);
  });
});

describe('when the link goes down', () => {
  test('no previously queued frame is sent later', () => {
    const stage = new TransmitStage().send(1, 2, 3);
    stage.queue.clear();
    stage.run(10_000);
    stage.send(4);
    expect(stage.run(10_000).names).toEqual([1, 4]);
    expect(stage.losses).toEqual([]);
  });

  test('no report is requested until the queue is woken', () => {
    const stage = new TransmitStage({ reportShare: 1 });
    stage.queue.setReports(sourceOf(frameOf(101, 40)));
    stage.queue.clear();
    expect(stage.run(10_000).names).toEqual([]);
    stage.queue.wake();
    expect(stage.run(1000).names).toEqual([101]);
  });

  test('the queue waits for the transmission to end, but not for a missing signal', () => {
    const stage = new TransmitStage({ completion: 'signalled' }).send(1);
    stage.queue.clear();
    stage.send(2);
    stage.queue.finished();
    expect(stage.names).toEqual([1]);
    expect(stage.run(1000).times).toEqual([0, BUSY_40]);
  });

  test('the hold-off for a relay is canceled', () => {
    const stage = new TransmitStage({ holdOffMs: () => 1000 });
    stage.queue.heard(40);
    stage.queue.clear();
    stage.send(1);
    expect(stage.names).toEqual([1]);
  });
});
