/** A pad controller: power only under a live lease and on contact, an alarm for strangers. */

import { describe, expect, it } from 'vitest';
import { type Enter, type Message, quarantineMs } from '../../../src/protocol/index.ts';
import * as msg from '../protocol/messages.ts';
import { fence, LAN } from '../protocol/stage.ts';
import { ALARM, OCCUPIED_WITHOUT_LEASE } from './alarms.ts';
import { padActor } from './stage.ts';

const enter = (counter: number, attempt = 1): Enter => msg.enter(fence(5, counter), attempt);
const SHOWN = /^(power|\* alarm|\* admit|\* refuse|\* release)/;

/** Past its quarantine. */
function ready(contact: boolean | null) {
  return padActor(contact).wait(quarantineMs(LAN.leaseMs, LAN.drift)).forget();
}

const contact = (
  there: boolean | null,
  fault: string | null = null,
  alarm: string | null = null,
) => ({
  type: 'pad-body' as const,
  report: { contact: there, fault, alarm },
});

/** What it says when power may flow until the end of a lease that was granted or renewed at `atMs`. */
const on = (atMs: number): string => `power on until ${atMs + LAN.leaseMs}`;

describe('power', () => {
  const powered = () => ready(false).hear(0, enter(10)).step(contact(true)).forget();

  it('is on only while there is both contact and a lease', () => {
    const pad = ready(false).hear(0, enter(10));
    expect(pad.take(SHOWN)).toEqual(['* admit pad=0 fence=(5,10) robot=0']);
    const admittedAtMs = pad.now;
    pad.wait(300);
    expect(pad.step(contact(true)).take(SHOWN)).toEqual([on(admittedAtMs)]);
    expect(pad.step(contact(false)).take(SHOWN)).toEqual(['power off']);
    pad.wait(300);
    expect(pad.step(contact(true)).take(SHOWN)).toEqual([on(admittedAtMs)]);
    pad.hear(0, msg.exit(fence(5, 10)));
    expect(pad.take(SHOWN)).toEqual([
      '* release pad=0 fence=(5,10) robot=0 reason=released',
      'power off',
      ALARM + OCCUPIED_WITHOUT_LEASE,
    ]);
  });

  it('goes off when the lease expires, without any message', () => {
    const pad = powered();
    expect(pad.wait(LAN.leaseMs - 1).take(SHOWN)).toEqual([]);
    expect(pad.wait(1).take(SHOWN)).toEqual([
      '* release pad=0 fence=(5,10) robot=0 reason=lease-over',
      'power off',
      ALARM + OCCUPIED_WITHOUT_LEASE,
    ]);
  });

  it('stays on across renewals, each of which updates the expiry', () => {
    const pad = powered();
    for (let attempt = 2; attempt < 9; attempt += 1) {
      pad.wait(1500).hear(0, enter(10, attempt));
      expect(pad.take(SHOWN)).toEqual([on(pad.now)]);
    }
    expect(pad.wait(LAN.leaseMs).take(/^power/)).toEqual(['power off']);
  });

  it('is not granted again by inputs that leave the lease unchanged', () => {
    const pad = powered();
    pad
      .wait(100)
      .step(contact(true))
      .step(contact(true, null, 'the fan is loud'));
    pad.hear(1, enter(12));
    expect(pad.take(/^power/)).toEqual([]);
  });

  it("goes off before the next robot's ADMIT is sent", () => {
    const pad = powered();
    pad.step(contact(false)).step(contact(true));
    pad.hear(1, msg.enter(fence(5, 12), 1, { released: fence(5, 10) }));
    const lines = pad.take(/^(power|> admit|\* refuse)/);
    expect(lines.slice(0, 3)).toEqual(['power off', on(pad.now), 'power off']);
    expect(lines.slice(3)).toEqual([expect.stringMatching(/refuse.*reason=contact/)]);
  });

  it('needs only a lease if the pad has no sensor', () => {
    const pad = ready(null).hear(0, enter(10));
    expect(pad.take(SHOWN)).toEqual(['* admit pad=0 fence=(5,10) robot=0', on(pad.now)]);
  });

  it('stays off while the pad has a fault, which is reported once', () => {
    const pad = powered();
    pad.step(contact(true, 'relay stuck')).step(contact(true, 'relay stuck'));
    expect(pad.take(SHOWN)).toEqual(['power off', '* alarm reason=relay stuck']);
    expect(pad.step(contact(true)).take(SHOWN)).toEqual([on(pad.now)]);
  });

  it('stays off after a stop, despite further renewals', () => {
    const pad = powered();
    pad.step({ type: 'stop', reason: 'SIGTERM', now: false });
    expect(pad.take(/^(power|finished)/)).toEqual(['power off', 'finished']);
    pad.hear(0, enter(10, 2)).step(contact(true)).hear(0, enter(11));
    pad.step({ type: 'stop', reason: 'SIGTERM', now: true }).hear(0, enter(10, 3));
    pad.wait(LAN.leaseMs).step(contact(false)).step(contact(true)).hear(1, enter(12));
    expect(pad.take(/^power/)).toEqual([]);
    expect(pad.role.describe()).toMatchObject({ power: false });
  });
});

describe('a pad with a fault', () => {
  it('admits no robot until the fault is fixed', () => {
    const pad = ready(false).step(contact(false, 'the relay is welded')).forget();
    expect(pad.hear(0, enter(10)).take(SHOWN)).toEqual([
      '* refuse pad=0 fence=(5,10) robot=0 reason=fault',
    ]);
    pad.step(contact(false)).hear(0, enter(10, 2));
    expect(pad.take(SHOWN)).toEqual(['* admit pad=0 fence=(5,10) robot=0']);
  });

  it('reports a fault that is present at startup', () => {
    const pad = padActor(false, 'no board answers').wait(quarantineMs(LAN.leaseMs, LAN.drift));
    expect(pad.take(/alarm/)).toEqual(['* alarm reason=no board answers']);
    expect(pad.hear(0, enter(10)).take(/refuse pad/)).toEqual([
      expect.stringContaining('reason=fault'),
    ]);
    expect(pad.role.describe()).toMatchObject({
      fault: 'no board answers',
      alarm: null,
      power: false,
    });
  });
});

describe("an alarm from the pad's board", () => {
  it.each([
    ['charge', true, 1],
    ['top-up', true, 0],
    ['standby', true, 0],
    ['standby', false, 1],
  ] as const)('during a %s, about no current: %s, is raised %d times', (use, isNoLoad, times) => {
    const pad = ready(false).hear(0, { ...enter(10), ...(use !== 'charge' && { use }) });
    pad.step({ type: 'pad-body', report: { contact: true, fault: null, alarm: 'look', isNoLoad } });
    expect(pad.take(/alarm/)).toHaveLength(times);
  });

  it('is reported once, appears in the state, and blocks no robot', () => {
    const pad = ready(false).step(contact(false, null, 'the feedback contact bounces'));
    pad.step(contact(false, null, 'the feedback contact bounces')).hear(0, enter(10));
    expect(pad.take(SHOWN)).toEqual([
      '* alarm reason=the feedback contact bounces',
      '* admit pad=0 fence=(5,10) robot=0',
    ]);
    expect(pad.role.describe()).toMatchObject({
      fault: null,
      alarm: 'the feedback contact bounces',
    });
    expect(pad.step(contact(true)).role.describe()).toMatchObject({ alarm: null });
  });
});

describe('a lease without contact', () => {
  const CONTACT_TIMEOUT_MS = 120_000;

  /** Renews for so long, as a robot that reports being docked. */
  function renew(pad: ReturnType<typeof ready>, forMs: number, first = 2): number {
    let attempt = first;
    for (let endMs = pad.now + forMs; pad.now < endMs; attempt += 1)
      pad.wait(Math.min(1000, endMs - pad.now)).hear(0, { ...enter(10, attempt), isDocked: true });
    return attempt;
  }

  /** The alarm of a pad whose robot never arrives. */
  function missedAlarm(): string | undefined {
    const pad = ready(false).hear(0, enter(10));
    renew(pad, CONTACT_TIMEOUT_MS);
    return pad.take(/alarm/)[0];
  }

  it('raises one alarm after two minutes, even if no message arrives at that time', () => {
    const pad = ready(false).hear(0, enter(10));
    renew(pad, CONTACT_TIMEOUT_MS - 1);
    expect(pad.take(/alarm/)).toEqual([]);
    expect(pad.role.nextDeadlineMs()).toBeLessThanOrEqual(pad.now + 1);
    const alarms = pad.wait(1).take(/alarm/);
    expect(alarms).toEqual([ALARM + pad.role.describe().alarm]);
    expect(alarms).toMatchInlineSnapshot(`
      [
        "* alarm reason=The robot that was admitted to pad p1 has not docked",
      ]
    `);
    renew(pad, 10_000, 500);
    expect(pad.take(/alarm/)).toEqual([]);
  });

  it('clears its alarm on contact, and restarts the timeout when contact is lost', () => {
    const pad = ready(false).hear(0, enter(10));
    const attempt = renew(pad, CONTACT_TIMEOUT_MS - 10);
    pad.step(contact(true)).step(contact(false));
    renew(pad, CONTACT_TIMEOUT_MS - 1, attempt);
    expect(pad.take(/alarm/)).toEqual([]);
    expect(pad.wait(1).take(/alarm/)).toEqual([missedAlarm()]);
    expect(pad.step(contact(true)).role.describe()).toMatchObject({ alarm: null });
  });

  it('becomes an alarm only after 32 minutes while the robot is still driving', () => {
    const pad = ready(false).hear(0, enter(10));
    for (let second = 1; second < 32 * 60; second += 1)
      pad.wait(1000).hear(0, enter(10, second + 1));
    expect(pad.take(/alarm/)).toEqual([]);
    expect(pad.wait(1001).role.describe()).toMatchObject({ alarmCode: 'robot-not-docked' });
  });

  it('restarts the timeout for each robot', () => {
    const pad = ready(false).hear(0, enter(10));
    renew(pad, CONTACT_TIMEOUT_MS - 10);
    pad.hear(1, { ...enter(12), released: fence(5, 10) } as Message);
    expect(pad.wait(1000).take(/alarm/)).toEqual([]);
  });

  it('is reported once alongside a fault', () => {
    const pad = ready(false).hear(0, enter(10));
    renew(pad, CONTACT_TIMEOUT_MS - 1);
    pad.step(contact(false, 'the relay is welded'));
    expect(pad.wait(5).take(/alarm/)).toEqual([
      '* alarm reason=the relay is welded',
      missedAlarm(),
    ]);
    expect(pad.role.nextDeadlineMs()).toBeGreaterThan(pad.now);
    expect(pad.step(contact(false)).take(/alarm/)).toEqual([]);
  });

  it('raises no alarm on a pad without a sensor', () => {
    const pad = ready(null).hear(0, enter(10));
    renew(pad, CONTACT_TIMEOUT_MS + 1000);
    expect(pad.take(/alarm/)).toEqual([]);
  });
});

describe('something on the contacts without a lease', () => {
  it('raises an alarm once, gets no power, and keeps others off', () => {
    const pad = ready(false).step(contact(true)).step(contact(true));
    expect(pad.take(SHOWN)).toEqual([ALARM + OCCUPIED_WITHOUT_LEASE]);
    pad.hear(0, enter(10));
    expect(pad.take(SHOWN)).toEqual(['* refuse pad=0 fence=(5,10) robot=0 reason=contact']);
    pad.step(contact(false)).hear(0, enter(10, 2));
    expect(pad.take(SHOWN)).toEqual(['* admit pad=0 fence=(5,10) robot=0']);
  });

  it('is detected if it is already there at startup', () => {
    const pad = padActor(true);
    expect(pad.take(SHOWN)).toEqual([ALARM + OCCUPIED_WITHOUT_LEASE]);
    pad.wait(quarantineMs(LAN.leaseMs, LAN.drift)).hear(0, enter(10));
    expect(pad.take(/refuse pad/)).toEqual([expect.stringContaining('reason=contact')]);
  });

  it('is not inferred from a current reading once the power is off', () => {
    const pad = ready(null).hear(0, enter(10));
    pad.step({ type: 'pad-body', report: { ...contact(true).report, byPower: true } });
    pad.hear(0, msg.exit(fence(5, 10)));
    expect(pad.take(/alarm/)).toEqual([]);
  });

  it('is reported again when it returns', () => {
    const pad = ready(false).step(contact(true)).step(contact(false)).step(contact(true));
    expect(pad.take(/alarm/)).toHaveLength(2);
  });
});

describe('a command', () => {
  const release = { type: 'command', verb: 'release', ticket: 4 } as const;

  it('is refused with a readable reason', () => {
    const pad = ready(null);
    pad.step({ type: 'command', verb: 'lead', ticket: 3 }).step(release);
    pad.step({ ...release, ticket: 5, pad: 1 });
    expect(pad.take(/reply/)).toMatchInlineSnapshot(`
      [
        "reply 3 a pad accepts only charge, release, hold, drain and resume; send this command to a robot",
        "reply 4 p1 is already free",
        "reply 5 the command names a different pad; send it to that pad",
      ]
    `);
  });

  it('to release cuts the power immediately, but lets the lease run out (S1)', () => {
    const pad = ready(true).step(contact(false)).hear(0, enter(10)).step(contact(true));
    expect(pad.role.describe()).toMatchObject({ phase: 'leased', power: true });
    pad.take();
    pad.step(release);
    expect(pad.take(/reply|power|> refuse/)).toEqual([
      'power off',
      expect.stringContaining('> refuse! pad=0 robot=0 fence=(5,10) attempt=0 reason=released'),
      'reply 4 ok',
    ]);
    expect(pad.role.describe()).toMatchObject({ phase: 'leased', power: false });
    pad.hear(0, enter(10, 2)).wait(LAN.leaseMs - 1);
    expect(pad.take(/power|phase/)).toEqual([]);
    expect(pad.role.describe()).toMatchObject({ phase: 'leased' });
    pad.wait(1).step(release);
    expect(pad.take(/reply/)).toEqual([expect.stringContaining('--moved r1')]);
  });

  it('to release gives power to the next robot', () => {
    const pad = ready(null).hear(0, enter(10)).step(release);
    pad.hear(0, msg.exit(fence(5, 10))).take();
    pad.hear(1, { ...enter(2), fence: fence(6, 2) } as Message);
    expect(pad.take(/power/)).toEqual([expect.stringContaining('power on until')]);
  });
});
