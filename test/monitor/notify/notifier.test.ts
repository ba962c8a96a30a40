/** What an owner is told, and when, in virtual time. */

import { beforeEach, describe, expect, it } from 'vitest';
import type { Failure } from '../../../monitor/notify/outbox.ts';
import { discordFailure } from '../../../monitor/notify/webhook.ts';
import { inCampaign } from '../../support/campaign.ts';
import { MonitorStage } from '../server/stage.ts';
import { alarm, BACK, NotifierStage } from './stage.ts';

const MINUTE = 60;
const HOUR = 3600;
const DEAD = alarm('member-silent:r1');
const STARVING = alarm('robot-critical-waiting:r2');
const CAUSED = { ...STARVING, causedBy: DEAD.id };
const BROKER = alarm('broker-down');
const ALL_SILENT = alarm('all-silent:east', { kind: 'member-silent', member: null });
const RAISED_AND_CLEARED = ['raised member-silent:r1', 'cleared member-silent:r1'];
const DOWN: Failure = { kind: 'unavailable', reason: 'connection refused' };

let stage: NotifierStage;
beforeEach(() => {
  stage = new NotifierStage();
});

describe('one cause', () => {
  it('is one message when raised and one when cleared, however long it lasts', async () => {
    await stage.hold(12, DEAD);
    expect(stage.active).toEqual([DEAD.id]);
    await stage.hold(HOUR, { ...DEAD, text: 'reworded' });
    await stage.hold(12);
    expect(stage.target.lines).toEqual(RAISED_AND_CLEARED);
    expect(stage.other.received).toEqual(stage.target.received);
    expect(stage.active).toEqual([]);
  });

  it('carries a consequence that appeared first', async () => {
    await stage.hold(8, STARVING);
    await stage.hold(MINUTE, DEAD, CAUSED);
    await stage.hold(5 * MINUTE);
    expect(stage.target.lines).toEqual(RAISED_AND_CLEARED);
    expect(stage.target.received[0]!.alarms[0]!.consequences).toMatchObject([{ id: STARVING.id }]);
  });

  it('covers a consequence that appears later and ends a minute after it', async () => {
    await stage.hold(MINUTE, DEAD);
    await stage.hold(MINUTE, DEAD, CAUSED);
    await stage.hold(65, STARVING);
    await stage.hold(5 * MINUTE);
    expect(stage.target.lines).toEqual(RAISED_AND_CLEARED);
  });

  it('does not hide a consequence that stays', async () => {
    await stage.hold(MINUTE, DEAD, CAUSED);
    await stage.hold(2 * MINUTE, STARVING);
    expect(stage.target.lines).toEqual([...RAISED_AND_CLEARED, `raised ${STARVING.id}`]);
  });

  it('clears together with a consequence that was reported before it', async () => {
    await stage.hold(MINUTE, STARVING);
    await stage.hold(MINUTE, DEAD, CAUSED);
    await stage.hold(MINUTE, DEAD);
    await stage.hold(MINUTE);
    expect(stage.target.lines.slice(2)).toEqual([`cleared ${STARVING.id} ${DEAD.id}`]);
  });

  it('is reported again, once, when it becomes critical', async () => {
    for (const severity of ['warning', 'critical', 'warning', 'critical'] as const)
      await stage.hold(MINUTE, { ...DEAD, severity });
    expect(stage.target.received.map(({ priority }) => priority)).toEqual([3, 5]);
  });

  it('is reported and cleared for each code of a member', async () => {
    const bin = alarm('member-alarm:r1', { member: 'r1', code: 'program-alarm' });
    await stage.hold(MINUTE, bin);
    await stage.hold(MINUTE, bin, { ...bin, id: 'member-alarm:r1:no-charge', code: 'no-charge' });
    await stage.hold(HOUR, bin);
    expect(stage.target.lines).toEqual([
      'raised member-alarm:r1',
      'raised member-alarm:r1:no-charge',
      'cleared member-alarm:r1:no-charge',
    ]);
  });

  it('is not repeated when a restarted monitor gives it another ID', async () => {
    const dry = alarm('member-alarm:r1:no-charge', { member: 'r1', code: 'no-charge' });
    await stage.hold(MINUTE, dry);
    await stage.hold(HOUR, { ...dry, id: 'member-alarm:r1' });
    expect(stage.target.lines).toEqual(['raised member-alarm:r1:no-charge']);
  });

  it('is cleared before the next alarm with its ID is reported, however often it returns', async () => {
    const codes = Array.from({ length: 8 }, (_, n) => (n % 2 ? 'no-charge' : 'gauge-biased'));
    for (const code of codes)
      await stage.hold(3 * MINUTE, alarm('member-alarm:r1', { member: 'r1', code }));
    expect(stage.target.received.map(({ event, alarms }) => `${event} ${alarms[0]!.code}`)).toEqual(
      codes.flatMap((code) => [`raised ${code}`, `cleared ${code}`]).slice(0, -1),
    );
  });

  it('is not reported again when its robot returns with a low battery', async () => {
    await stage.hold(MINUTE, { ...DEAD, severity: 'warning' });
    await stage.hold(MINUTE, { ...DEAD, text: BACK }, CAUSED);
    await stage.hold(35, STARVING);
    expect(stage.target.lines).toEqual([...RAISED_AND_CLEARED, `raised ${STARVING.id}`]);
  });

  it('is only logged if it lasts a few seconds, with harmless control characters', async () => {
    await stage.hold(5, { ...DEAD, text: 'a\u001b[2J\nb' });
    await stage.hold(HOUR);
    expect(stage.target.lines).toEqual([]);
    expect(stage.logged).toEqual([
      'alarm raised: a\\u{1b}[2J\\u{a}b (critical, code-of-member-silent, member-silent:r1)',
      'alarm cleared: a\\u{1b}[2J\\u{a}b (member-silent:r1)',
    ]);
  });
});

describe('many alarms', () => {
  it('are grouped when they come in a burst, even beyond the cap of the view', async () => {
    const all = Array.from({ length: 2000 }, (_, n) => alarm(`member-alarm:x${n}`));
    for (let count = 250; count < all.length; count += 250)
      await stage.hold(1, ...all.slice(0, count));
    await stage.hold(20, ...all);
    await stage.hold(20);
    const counts = stage.target.received.map((one) => one.alarms.length + one.omittedAlarms);
    expect(counts).toEqual([2000, 2000]);
  });

  it.each([2, 15, 45, 4 * MINUTE, 20 * MINUTE])(
    'an alarm that flaps every %i s all night is reported, in a few messages',
    async (seconds) => {
      for (let at = 0; at < 8 * HOUR; at += 2 * seconds) {
        await stage.hold(seconds, DEAD);
        await stage.hold(seconds);
      }
      await stage.hold(HOUR);
      const { lines } = stage.target;
      expect(lines.length).toBeGreaterThanOrEqual(2);
      expect(lines.length).toBeLessThanOrEqual(8);
      expect(lines).toEqual(lines.map((_, n) => RAISED_AND_CLEARED[n % 2]));
      expect(stage.active).toEqual([]);
    },
  );

  it('are limited to a message a minute, and none is left out', async () => {
    const ids = Array.from({ length: 240 }, (_, n) => `member-alarm:x${n}`);
    for (const id of ids) await stage.hold(15, alarm(id));
    await stage.hold(10 * MINUTE);
    const { received } = stage.target;
    expect(received.length).toBeLessThanOrEqual(10 + 70 + 1);
    for (const event of ['raised', 'cleared']) {
      const reported = received.flatMap((one) => (one.event === event ? one.alarms : []));
      expect(reported.map(({ id }) => id).sort()).toEqual(ids.toSorted());
    }
  });
});

describe('an alarm that the rate limit holds back', () => {
  it('is reported as the problem that it was, even if its robot has returned', async () => {
    const others = Array.from({ length: 12 }, (_, n) => alarm(`member-alarm:x${n}`));
    for (let n = 1; n <= others.length; n += 1) await stage.hold(11, ...others.slice(0, n));
    await stage.hold(11, ...others, DEAD, CAUSED);
    await stage.hold(5, ...others, { ...DEAD, text: BACK }, CAUSED);
    await stage.hold(5 * MINUTE, ...others);
    const raised = stage.target.received.flatMap((one) =>
      one.event === 'raised' ? one.alarms : [],
    );
    expect(raised.find(({ id }) => id === DEAD.id)?.text).toBe(DEAD.text);
  });
});

describe('an alarm is not cleared', () => {
  it.each([{ online: false }, { online: null, unknown: 'no-data' }])(
    'because its robot is lost: %j',
    async (lost) => {
      await stage.hold(MINUTE, STARVING);
      Object.assign(stage.members.r2!, lost);
      await stage.hold(HOUR);
      expect(stage.target.lines).toEqual([`raised ${STARVING.id}`]);
      stage.members.r2!.looked = true;
      await stage.hold(MINUTE);
      expect(stage.target.received[1]!.message).toMatch(/Acknowledged.*r2/);
    },
  );

  it('by a restart of the monitor, nor repeated', async () => {
    // The broker retains `online` for a robot that hangs.
    stage.members.r1!.stale = true;
    const slow = alarm('token-old', { pad: 'p1' });
    await stage.hold(MINUTE, DEAD, slow);
    stage.restart();
    expect(stage.active).toEqual([DEAD.id, slow.id]);
    await stage.hold(105);
    await stage.hold(HOUR, DEAD, slow);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id} ${slow.id}`]);
  });

  it.each([
    alarm('long-wait:r1', { pad: 'p1' }),
    alarm('pad-out-of-service:p1', { member: null, pad: 'p1' }),
  ])('by a restart, although $kind takes five minutes to detect', async (slow) => {
    await stage.hold(MINUTE, slow);
    stage.restart();
    await stage.hold(5 * MINUTE + 30);
    await stage.hold(MINUTE, slow);
    expect(stage.target.lines).toEqual([`raised ${slow.id}`]);
    stage.restart();
    await stage.hold(10 * MINUTE);
    expect(stage.target.lines).toEqual([`raised ${slow.id}`, `cleared ${slow.id}`]);
  });

  it('by a restart while a robot still occupies the pad that others wait for', async () => {
    const stay = alarm('long-wait:p1', { member: 'r1', pad: 'p1' });
    Object.assign(stage.members.p1!, { occupant: { robot: 'r1' }, queue: [{ robot: 'r2' }] });
    await stage.hold(MINUTE, stay);
    stage.restart();
    await stage.hold(HOUR);
    expect(stage.target.lines).toEqual([`raised ${stay.id}`]);
    Object.assign(stage.members.p1!, { occupant: null });
    await stage.hold(15);
    expect(stage.target.lines).toEqual([`raised ${stay.id}`, `cleared ${stay.id}`]);
  });

  it('while the broker is down, which is reported itself', async () => {
    stage.members.r1!.online = false;
    await stage.hold(MINUTE, DEAD);
    stage.broker.up = false;
    // A stopping broker sends the last wills of members that are running.
    await stage.hold(HOUR, BROKER, alarm('member-silent:r2'));
    stage.broker = { up: true, sinceMs: stage.nowMs };
    await stage.hold(15);
    await stage.hold(HOUR, DEAD);
    expect(stage.target.lines).toEqual([
      `raised ${DEAD.id}`,
      'raised broker-down',
      'cleared broker-down',
    ]);
  });

  it('unless it ended while the monitor was stopped', async () => {
    await stage.hold(MINUTE, DEAD);
    stage.restart();
    await stage.hold(15);
    expect(stage.target.lines).toEqual(RAISED_AND_CLEARED);
  });
});

describe('a monitor whose computer was suspended', () => {
  it('waits for the members to be heard again, and then reports those that are not', async () => {
    await stage.hold(MINUTE);
    stage.nowMs += HOUR * 1000;
    for (const member of Object.values(stage.members)) member.online = null;
    await stage.hold(50, ALL_SILENT);
    for (const member of Object.values(stage.members)) member.online = true;
    await stage.hold(30, DEAD);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`]);
  });
});

describe('a planned shutdown', () => {
  async function shutDown(ids: readonly string[]): Promise<void> {
    for (const id of ids) {
      stage.notifier.onStopAccepted(id);
      await stage.hold(2, ...stage.alarms);
      stage.members[id]!.online = false;
      await stage.hold(20, ...stage.alarms, alarm(`member-silent:${id}`));
    }
  }

  it('sends no notification, even if the broker stops and the monitor restarts', async () => {
    await shutDown(['r1', 'r2', 'r3', 'p1']);
    await stage.hold(HOUR, ALL_SILENT);
    stage.restart();
    await stage.hold(HOUR, ALL_SILENT);
    stage.broker.up = false;
    await stage.hold(HOUR, BROKER, ALL_SILENT);
    expect(stage.target.lines).toEqual([]);
  });

  it('is followed by a quiet start', async () => {
    await shutDown(['r1', 'r2', 'r3', 'p1']);
    await stage.hold(HOUR, ALL_SILENT);
    Object.assign(stage.members.r1!, { online: true, boot: 2 });
    await stage.hold(
      MINUTE,
      { ...ALL_SILENT, text: BACK },
      { ...alarm('no-leader'), causedBy: ALL_SILENT.id },
    );
    await stage.hold(HOUR);
    expect(stage.target.lines).toEqual([]);
  });

  it('does not clear the alarm of a robot that died before it', async () => {
    stage.members.r1!.online = false;
    await stage.hold(MINUTE, DEAD);
    await shutDown(['r2', 'r3', 'p1']);
    await stage.hold(HOUR, ALL_SILENT);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`]);
  });

  it('hides neither a member that fails to start again nor a later crash', async () => {
    await shutDown(['r1', 'r2', 'r3', 'p1']);
    await stage.hold(HOUR, ALL_SILENT);
    for (const id of ['r1', 'r2', 'r3'])
      Object.assign(stage.members[id]!, { online: true, boot: 2 });
    const pad = alarm('member-silent:p1');
    await stage.hold(5, pad);
    stage.members.r1!.online = false;
    await stage.hold(MINUTE, pad, DEAD);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`]);
    await stage.hold(10 * MINUTE, pad, DEAD);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`, `raised ${pad.id}`]);
  });

  it('is recognized by the monitor only from a live reply that accepts stop', () => {
    const stopped: string[] = [];
    const hub = new MonitorStage({
      notifier: { update() {}, onStopAccepted: (id) => stopped.push(id) },
    });
    hub.hear('robots/r1/cmd/stop/reply', { status: 'error' });
    hub.hear('robots/r1/cmd/hold/reply', { status: 'ok' });
    hub.hear('robots/r2/cmd/stop/reply', { status: 'ok' }, true);
    hub.hear('pads/p1/cmd/stop/reply', { status: 'ok' });
    expect(stopped).toEqual(['p1']);
  });
});

describe('a target that fails', () => {
  it.each([MINUTE, HOUR, 23 * HOUR])('gets everything in order after %i s', async (seconds) => {
    stage.target.failure = DOWN;
    await stage.hold(20, DEAD);
    await stage.hold(seconds - 10);
    expect(stage.other.lines).toEqual(RAISED_AND_CLEARED);
    stage.target.failure = null;
    await stage.hold(Math.min(seconds / 4, 5 * MINUTE) + 3);
    expect(stage.target.lines).toEqual(RAISED_AND_CLEARED);
    expect(stage.target.received[0]!.message).toMatch(/delayed by/);
    expect(stage.target.received[0]!.id).toBe(stage.other.received[0]!.id);
    expect(stage.target.attempts).toBeLessThan(30 + seconds / (5 * MINUTE));
    const failures = stage.logged.filter((line) => line.includes(DOWN.reason));
    expect(failures.length).toBeGreaterThan(0);
    expect(failures.length).toBeLessThanOrEqual(1 + seconds / HOUR);
  });

  it('gets what was undelivered after a restart of the monitor', async () => {
    stage.target.failure = 'hangs';
    await stage.hold(20, DEAD);
    await stage.hold(20);
    expect(stage.other.lines).toEqual(RAISED_AND_CLEARED);
    stage.target.failure = null;
    stage.restart();
    await stage.hold(5);
    expect(stage.target.lines).toEqual(RAISED_AND_CLEARED);
    expect(stage.other.lines).toEqual(RAISED_AND_CLEARED);
  });

  inCampaign(() => {
    it('learns of active alarms after days, from a summary', async () => {
      stage.target.failure = DOWN;
      await stage.hold(48 * HOUR, DEAD);
      expect(stage.target.attempts).toBeLessThan(350);
      expect(stage.logged.join('\n')).toMatch(/dropped a notification/);
      stage.target.failure = null;
      await stage.hold(2 * HOUR, DEAD);
      expect(stage.target.lines).toEqual([`summary ${DEAD.id}`]);
    });
  });

  it('is retried after an attempt that throws', async () => {
    stage.target.failure = 'throws';
    await stage.hold(20, DEAD);
    stage.target.failure = null;
    await stage.hold(10, DEAD);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`]);
  });

  it('has a bounded queue', async () => {
    stage.target.failure = DOWN;
    for (let n = 0; n < 50; n += 1) await stage.hold(5 * MINUTE, alarm(`member-alarm:x${n}`));
    expect(stage.saved!.outboxes[0]!.queue).toHaveLength(20);
    stage.target.failure = null;
    await stage.hold(10 * MINUTE, ...stage.alarms);
    expect(stage.target.lines.at(-1)).toBe('summary member-alarm:x49');
    expect(stage.target.received.at(-1)!.message).toMatch(/79 earlier notifications/);
  });

  it('is not retried before the time that it asked for', async () => {
    stage.target.failure = { ...DOWN, retryAfterMs: 120_000 };
    await stage.hold(125, DEAD);
    expect(stage.target.attempts).toBe(1);
    await stage.hold(10, DEAD);
    expect(stage.target.attempts).toBe(2);
  });

  it.each([
    ['rejected', 2],
    ['misconfigured', 4],
  ] as const)('gives up soon when %s, and sends later notifications', async (kind, attempts) => {
    stage.target.failure = { kind, reason: 'HTTP 4xx' };
    await stage.hold(HOUR / 2, DEAD);
    expect(stage.target.attempts).toBeLessThanOrEqual(attempts);
    stage.target.failure = null;
    await stage.hold(15);
    expect(stage.target.lines).toEqual([`cleared ${DEAD.id}`, 'summary']);
  });

  it('that keeps refusing gets one request in five minutes, however many alarms arise', async () => {
    stage.target.failure = { kind: 'misconfigured', reason: 'HTTP 403' };
    for (let n = 0; n < 60; n += 1) await stage.hold(MINUTE, alarm(`member-alarm:x${n}`));
    // The first retry comes after one minute.
    expect(stage.target.attempts).toBe(12 + 1);
  });

  it.each([30, 4 * MINUTE])('loses nothing if it answers 404 for %i s', async (seconds) => {
    stage.target.failure = { kind: 'misconfigured', reason: 'HTTP 404' };
    await stage.hold(seconds, DEAD);
    stage.target.failure = null;
    await stage.hold(90, DEAD);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`]);
  });

  it('that Discord has deleted gets one request an hour', async () => {
    stage.target.failure = discordFailure(404);
    for (let n = 0; n < 9; n += 1) await stage.hold(10 * MINUTE, alarm(`member-alarm:x${n}`));
    expect(stage.target.attempts).toBe(2);
    expect(stage.logged.join()).toContain('copy a new URL');
  });

  it('may answer 404 for a moment at the end of a long outage', async () => {
    stage.target.failure = DOWN;
    await stage.hold(HOUR, DEAD);
    stage.target.failure = { kind: 'misconfigured', reason: 'HTTP 404' };
    await stage.hold(5 * MINUTE, DEAD);
    stage.target.failure = null;
    await stage.hold(6 * MINUTE, DEAD);
    expect(stage.target.lines).toEqual([`raised ${DEAD.id}`]);
  });
});
