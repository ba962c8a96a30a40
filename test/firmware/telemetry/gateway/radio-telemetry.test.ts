/** A gateway and members that report to it, put together over the real queues to the air. */

import { describe, expect, it } from 'vitest';
import type { TelemetryExtension } from '../../../../firmware/telemetry/extension.ts';
import { startRadioTelemetry } from '../../../../firmware/telemetry/gateway/radio-telemetry.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import { RADIO_PROFILES } from '../../../../src/radio/profiles.ts';
import { reportShareOf, TransmitQueue } from '../../../../src/radio/transmit.ts';
import { utf8 } from '../../../../src/wire/bytes.ts';
import type { ServiceFrame } from '../../../../src/wire/service-frames.ts';
import { codec as makeCodec } from '../../../src/wire/swarm.ts';
import { FakeTelemetry, settle } from './fake-telemetry.ts';
import { COUNTS, P1, R3, ROSTER, record, stateOf } from './reports/stage.ts';

const profile = RADIO_PROFILES.sik;
const frames = makeCodec({ roster: ROSTER });

class Zone {
  readonly schedule = new Schedule();
  readonly links: FakeTelemetry[] = [];
  readonly dropped: string[] = [];
  readonly obeyed: string[] = [];
  readonly members = new Map<number, TelemetryExtension>();
  state = stateOf();
  boot = 1;
  losesReports = false;
  private sequence = 0;

  add(self: number, gateway = P1, version?: string): TelemetryExtension {
    const { schedule } = this;
    const radio = new TransmitQueue({
      profile,
      timeline: schedule,
      completion: 'computed',
      reportShare: reportShareOf(10),
      put: (frame) => schedule.after(20, () => this.deliver(self, frame)),
      onUnsent: (_, reason) => void this.dropped.push(reason),
    });
    const member = startRadioTelemetry({
      url: 'mqtt://broker',
      swarm: 'orchard',
      zone: 'east',
      roster: ROSTER,
      self,
      gateway,
      version,
      profile,
      hasRepeater: false,
      timeline: schedule,
      clock: { wallMs: () => schedule.nowMs, monoMs: () => schedule.nowMs },
      log: { info() {}, warn() {} },
      open: (options) => {
        this.links.push(new FakeTelemetry(options));
        return this.links.at(-1)!;
      },
      radio,
      seal: (serviceFrame) => {
        this.sequence += 1;
        return frames.seal(
          { source: self, boot: this.boot, sequence: this.sequence },
          serviceFrame,
        );
      },
      describe: () => this.state,
      counts: () => COUNTS,
      obey: ({ verb, moved }, done) => {
        this.obeyed.push([self, verb, moved ?? []].flat().join(' '));
        done(null);
      },
      onDrop: (reason) => void this.dropped.push(reason),
    });
    this.members.set(self, member);
    member.onRadioLink?.(true);
    return member;
  }

  /** What somebody says who is none of the members. */
  say(source: number, serviceFrame: ServiceFrame): void {
    for (const member of this.members.values()) member.onServiceFrame!(source, serviceFrame, 1);
  }

  private deliver(from: number, bytes: Uint8Array): void {
    const frame = frames.open(bytes);
    if (typeof frame === 'string') throw new Error(frame);
    if (this.losesReports && frame.message.kind === 'report') return;
    for (const [self, member] of this.members)
      if (self !== from)
        member.onServiceFrame!(frame.source, frame.message as ServiceFrame, frame.boot);
  }
}

describe('a zone', () => {
  it('states and events reach the gateway, and commands reach the member', async () => {
    const zone = new Zone();
    zone.add(P1);
    const r3 = zone.add(R3);
    zone.add(0);
    r3.onEvent!(record('enter', { pad: 'p1', epoch: 5, fence: [5, 31], until: 900 }));
    zone.schedule.run(10_000);
    expect(zone.links.map(({ options: { id } }) => id).sort()).toEqual(['r1', 'r3']);
    const link = zone.links.find(({ options: { id } }) => id === 'r3')!;
    expect(link.states.at(-1)).toMatchObject({ id: 'r3', phase: 'working', via: 'p1' });
    expect(link.events).toMatchObject([{ event: 'enter', from: 'r3' }]);
    zone.state = stateOf({ phase: 'charging' });
    r3.onChange!();
    const outcome = link.command('hold');
    zone.schedule.run(20_000);
    expect(await outcome).toEqual({ status: 'ok' });
    expect(zone.obeyed).toEqual([`${R3} hold`]);
    expect(link.states.at(-1)).toMatchObject({ phase: 'charging' });
    expect(zone.dropped).toEqual([]);
  });

  it('moved is passed on, whether or not a member has reported its version since its start', async () => {
    const zone = new Zone();
    const release = async () => {
      const [link] = zone.links;
      const outcome = link!.command('release', { pad: 'p1', moved: 'r1' });
      zone.schedule.run(zone.schedule.nowMs + 5000);
      expect(await outcome).toEqual({ status: 'ok' });
      return [zone.obeyed.pop(), link!.states.at(-1)];
    };
    zone.add(P1);
    const r3 = zone.add(R3, P1, '0.7.0');
    zone.schedule.run(3000);
    zone.state = stateOf({ phase: 'charging' });
    r3.onChange!();
    zone.schedule.run(10_000);
    expect(await release()).toMatchObject([
      `${R3} release r1`,
      { phase: 'charging', software: { version: '0.7.0' } },
    ]);

    // The member is rolled back.
    await r3.close!();
    zone.boot += 1;
    zone.add(R3);
    zone.schedule.run(25_000);
    expect(await release()).toEqual([
      `${R3} release r1`,
      expect.not.objectContaining({ software: expect.anything() }),
    ]);
  });

  it('a member whose reports are lost stays online, because it answers a probe', () => {
    const zone = new Zone();
    zone.add(P1);
    zone.add(R3);
    zone.schedule.run(5000);
    zone.losesReports = true;
    zone.schedule.run(600_000);
    expect([zone.links.map(({ isOpen }) => isOpen), zone.obeyed]).toEqual([[true], []]);
  });

  it('a second gateway drops reports that are addressed to the first', () => {
    const zone = new Zone();
    zone.add(9, 9);
    zone.add(R3);
    zone.schedule.run(10_000);
    expect(zone.links).toEqual([]);
    expect(new Set(zone.dropped)).toEqual(new Set(['report-for-another']));
  });

  it('a command that is not from the gateway is ignored and counted', () => {
    const zone = new Zone();
    zone.add(R3);
    zone.say(1, { kind: 'command', to: R3, ticket: 1, verb: utf8('charge') });
    zone.say(1, { kind: 'command', to: 4, ticket: 1, verb: utf8('charge') });
    zone.say(1, { kind: 'roll', keyId: 2 });
    expect(zone.obeyed).toEqual([]);
    expect(zone.dropped).toEqual(['command-unheeded']);
  });

  it('a closed member stops reporting, and a closed gateway disconnects gracefully', async () => {
    const zone = new Zone();
    const p1 = zone.add(P1);
    const r3 = zone.add(R3);
    zone.schedule.run(5000);
    await r3.close!();
    const [link] = zone.links;
    const shown = link!.states.length;
    r3.onChange!();
    r3.onEvent!(record('exit'));
    p1.onHeard!(R3);
    zone.schedule.run(60_000);
    expect(link!.states).toHaveLength(shown);
    expect(link!.events).toEqual([]);
    const closed = p1.close!();
    expect(link!.isOpen).toBe(false);
    link!.leave();
    await settle();
    await closed;
  });
});
