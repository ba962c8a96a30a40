import { expect, test } from 'vitest';
import { Member, type Message } from '../../../../src/protocol/index.ts';
import { Claims } from '../../../../src/roles/queue/claims.ts';
import { Lookout } from '../../../../src/roles/queue/lookout.ts';
import { OverheardQueues } from '../../../../src/roles/queue/overheard-queues.ts';
import * as msg from '../../protocol/messages.ts';
import { fence, LAN, settled } from '../../protocol/stage.ts';
import { MINUTE_MS } from '../decisions/situation.ts';
import { config } from '../stage.ts';

const CONFIG = { ...config(0), timing: { ...LAN, dockedLeaseMs: 60 * MINUTE_MS } };

/** r1 overhears r2, r3 and the pad. */
class Listener {
  private readonly member = new Member(CONFIG, settled(config(0).roster), 42);
  private readonly queues = new OverheardQueues(this.member, CONFIG);
  readonly lookout = new Lookout(this.member, this.queues, 3000, new Claims(this.member, 3000));
  private nowMs = 0;

  constructor() {
    this.member.step({ type: 'start', offPad: true, reason: 'start' }, 0);
    this.lookout.observe(0);
  }

  after(minutes: number): this {
    this.nowMs += minutes * MINUTE_MS;
    return this;
  }

  hear(from: number, message: Message): this {
    const input = { type: 'message', from, boot: 1, sequence: 1, message, proven: true } as const;
    this.queues.heard(input, this.nowMs);
    if (message.kind === 'forecast') this.lookout.noteForecast(from, message, this.nowMs);
    this.member.step(input, this.nowMs);
    this.lookout.observe(this.nowMs);
    return this;
  }

  /** r2 gets or renews a lease, by default a docked one. */
  admit(counter: number, isDocked = true): this {
    const entry = { pad: 0, fence: fence(5, counter), attempt: 1, ...(isDocked && { isDocked }) };
    const leaseMs = isDocked ? 60 * MINUTE_MS : LAN.leaseMs;
    return this.hear(1, { kind: 'enter', ...entry, released: null }).hear(3, {
      kind: 'admit',
      ...entry,
      robot: 1,
      leaseMs,
    });
  }

  exit(counter: number): this {
    return this.hear(1, msg.exit(fence(5, counter)));
  }

  outlook(visitMs: number | null, isUrgent = false) {
    this.lookout.refresh(this.nowMs);
    return this.lookout.outlooks({ isUrgent, visitMs, topsUp: false }, this.nowMs)[0]!;
  }
}

const queued = () => new Listener().admit(5).hear(2, msg.request(5));

test('a turn is timed from its admission to its end, across renewals', () => {
  const listener = new Listener().after(1).admit(5, false).after(2).admit(5).after(28);
  expect(listener.lookout.turnMs).toBeNull();
  expect(listener.admit(7).lookout.turnMs).toBe(30 * MINUTE_MS);
  expect(listener.after(30).exit(7).lookout.turnMs).toBe(30 * MINUTE_MS);
});

test('a turn without a docking does not count as a short visit', () => {
  const listener = new Listener().admit(5).after(30).exit(5);
  for (const counter of [6, 7, 8]) listener.admit(counter, false).after(1).exit(counter);
  expect(listener.lookout.turnMs).toBe(30 * MINUTE_MS);
});

test('the wait is a usual visit for each robot ahead, less the time that has passed', () => {
  expect(
    queued()
      .after(10)
      .outlook(30 * MINUTE_MS).waitMs,
  ).toBe(50 * MINUTE_MS);
  expect(queued().outlook(null).waitMs).toBeNull();
  expect(new Listener().outlook(null).waitMs).toBe(0);
});

test('forecasts replace the usual visit until they expire', () => {
  const listener = queued()
    .hear(1, { kind: 'forecast', charging: true, lastsMs: 0, needsMs: 20 * MINUTE_MS })
    .hear(2, { kind: 'forecast', charging: false, lastsMs: MINUTE_MS, needsMs: 7 * MINUTE_MS });
  expect(listener.after(10).outlook(30 * MINUTE_MS).waitMs).toBe((10 + 7) * MINUTE_MS);
  expect(listener.after(1).outlook(30 * MINUTE_MS).waitMs).toBe((9 + 30) * MINUTE_MS);
});

test('a failed pad stays suspect for an urgent robot after the suspicion has expired', () => {
  const listener = new Listener();
  listener.lookout.failures.noteFailure(0, MINUTE_MS, 0);
  expect(listener.lookout.staleAtMs(MINUTE_MS)).toBe(16 * MINUTE_MS);
  expect(listener.after(15).outlook(null).health).toBe('suspect');
  expect(listener.after(1).outlook(null).health).toBe('working');
  expect(listener.outlook(null, true).health).toBe('suspect');
});

test("the visits of another robot's sample motors do not count as turns", () => {
  const listener = new Listener();
  for (const counter of [5, 6, 7])
    listener
      .admit(counter)
      .after(1 / 6)
      .exit(counter);
  expect(listener.admit(8).after(17).exit(8).lookout.turnMs).toBe(17 * MINUTE_MS);
});

test("the forecast of a waiting robot's sample motors is ignored", () => {
  const listener = queued().hear(2, {
    kind: 'forecast',
    charging: false,
    lastsMs: MINUTE_MS,
    needsMs: 4000,
  });
  expect(listener.outlook(null).queue).toMatchObject([{ lastsMs: null, needsMs: null }]);
});
