/** With frame tracing on, the driver records every input and output of its role. */

import { describe, expect, it } from 'vitest';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import type { RoleInput } from '../../../src/roles/role.ts';
import type { Incarnation } from '../../../src/runtime/incarnation.ts';
import { isRecord } from '../../../src/runtime/trace.ts';
import { Link } from '../../../src/wire/link.ts';
import { ROSTER } from '../wire/swarm.ts';
import { claim, DriverRig, DURABLE, ours, persist, said, send } from './rig.ts';

const INCARNATION: Incarnation = {
  roost: '1.2.3',
  role: 'robot',
  config: { roster: ROSTER, timing: LAN_TIMING, self: 0, maxOvertakes: 4, undockMs: 1 },
  durable: DURABLE,
  seed: 77,
  charging: { requestBelow: 35, chargeTo: 90, criticalBelow: 10 },
  report: { place: 'away', batteryPercent: 50, charging: null, fault: null, alarm: null },
};

const TRACED = { traceFrames: true, life: INCARNATION };
const DURABLY = { durable: true };
const LOOPED = { self: true };

describe('a record', () => {
  it("of the incarnation comes first, with all of the role's parameters but no key", () => {
    const rig = new DriverRig(TRACED);
    rig.driver.drop('noise', 3);
    rig.driver.feed({ type: 'tick' });
    expect(rig.takeEvents()).toEqual([]);
    expect(rig.start(persist(1)).takeEvents()).toEqual([
      { event: 'life', format: 1, wire: 1, ...INCARNATION },
      { event: 'input', at: 100, input: { type: 'start', offPad: true, reason: 'test' } },
      { event: 'persist', save: 1, change: { ...DURABLE, boot: 1 } },
    ]);
  });

  it('of an input has the time that the role was given', async () => {
    const rig = await DriverRig.started(TRACED);
    rig.deadlineMs = 250.5;
    rig.tick();
    rig.nowMs = 260.125;
    rig.tick();
    const body: RoleInput = { type: 'body', report: INCARNATION.report as never };
    rig.driver.feed(body);
    expect(rig.takeEvents()).toEqual([
      { event: 'timer', at: 101, due: null },
      { event: 'timer', at: 260.125, due: 250.5 },
      { event: 'input', at: 261.125, input: body },
    ]);
  });

  it('of a frame has its name and its outcome', async () => {
    const rig = await DriverRig.started(TRACED);
    const { link, bytes } = said(1, claim(5));
    const frame = {
      kind: 'claim',
      from: 1,
      bytes: bytes.length,
      frame: 'r2/1/1',
      message: claim(5),
    };
    rig.driver.hear(bytes);
    rig.link.prove(1, 1, 1);
    rig.driver.hear(link.seal(claim(6))!);
    rig.driver.hear(bytes);
    rig.driver.hear(Uint8Array.of(1));
    expect(rig.takeEvents()).toEqual([
      { event: 'drop', reason: 'unproven', ...frame, at: 101 },
      { event: 'rx', ...frame, frame: 'r2/1/2', message: claim(6), proven: true, at: 102 },
      { event: 'drop', reason: 'replayed', ...frame },
      { event: 'drop', reason: 'short', bytes: 1 },
    ]);
  });

  it("of a frame with the member's own ID is written for a duplicate, not an echo", async () => {
    const rig = (await DriverRig.started(TRACED)).tick(send(1));
    const duplicate = said(0, claim(9), 2);
    rig.takeEvents();
    const echo = new Link(ours, 0);
    echo.startBoot(1);
    rig.driver.hear(echo.seal(claim(1))!);
    expect(rig.takeEvents()).toEqual([]);
    rig.driver.hear(duplicate.bytes);
    expect(rig.takeEvents()).toMatchObject([
      { event: 'rx', from: 0, frame: 'r1/2/1', proven: true },
    ]);
    expect(rig.heard.at(-1)).toMatchObject({ type: 'own-frame', boot: 2 });
  });

  it('of each output follows its input, in order', async () => {
    const rig = await DriverRig.started(TRACED);
    rig.tick(
      send(3),
      { do: 'body', command: { do: 'approach', pad: 1 } },
      { do: 'prove', peer: 2, boot: 4, sequence: 9 },
      {
        do: 'event',
        event: { event: 'renew', pad: 0, fence: { epoch: 1, counter: 1 }, untilMs: 5.5 },
      },
      { do: 'role-event', event: { event: 'body', phase: 'working', battery: 3 } },
      { do: 'reply', ticket: 4, error: null },
      { do: 'reboot', boot: 8 },
      { do: 'twin', reason: 'x' },
      { do: 'finished' },
    );
    expect(rig.takeEvents()).toEqual([
      { event: 'timer', at: 101, due: null },
      { event: 'tx', kind: 'claim', bytes: expect.any(Number), frame: 'r1/1/1', message: claim(3) },
      { event: 'command', command: { do: 'approach', pad: 1 } },
      { event: 'prove', frame: 'r3/4/9' },
      { event: 'lease', endsAtMs: 5.5 },
      { event: 'renew', pad: 0, fence: { epoch: 1, counter: 1 }, untilMs: 5.5 },
      { event: 'body', phase: 'working', battery: 3 },
      { event: 'reply', ticket: 4, error: null },
      { event: 'reboot', next: 8 },
      { event: 'twin', reason: 'x' },
      { event: 'finished', again: false },
    ]);
  });

  it('of a state contains only the changes', async () => {
    const rig = await DriverRig.started(TRACED);
    const peer = { boot: 1, disk: 2, bootDisk: 0, otherBoot: 0 };
    const acceptor = { ceiling: { epoch: 1, counter: 2 }, leaseMs: 1, floorEpoch: 0 };
    const before = { peers: { 1: peer }, acceptors: DURABLE.acceptors };
    rig.tick(
      persist(1, 4, before),
      persist(1, 4, { ...before, peers: { 1: peer, 7: { ...peer } } }),
    );
    rig.tick(persist(1, 4, { ...before, peers: {}, acceptors: { 0: acceptor } }));
    const changes = rig.takeEvents().flatMap((event) => (event.event === 'persist' ? [event] : []));
    expect(changes).toEqual([
      { event: 'persist', save: 2, change: { epoch: 4, peers: { 1: peer } } },
      { event: 'persist', save: 3, change: { peers: { 7: peer } } },
      { event: 'persist', save: 4, change: { peers: {}, acceptors: { 0: acceptor } } },
    ]);
  });

  it('of a completed save precedes the frames that waited for it', async () => {
    const rig = await DriverRig.started(TRACED);
    rig.tick(persist(1, 2), send(2, DURABLY));
    expect(rig.takeEvents().map(({ event }) => event)).toEqual(['timer', 'persist']);
    rig.saves[1]!.resolve();
    expect(rig.takeEvents()).toMatchObject([
      { event: 'saved', save: 2 },
      { event: 'tx', frame: 'r1/1/1' },
    ]);
  });

  it('of a loopback message is marked as `own`', async () => {
    const rig = (await DriverRig.started(TRACED)).tick(send(3, { self: true, air: false }));
    const own = { type: 'message', from: 0, boot: 1, sequence: 0, message: claim(3), proven: true };
    expect(rig.takeEvents()).toEqual([
      { event: 'timer', at: 101, due: null },
      { event: 'own', at: 102, input: own },
    ]);
  });

  it('of a stop for exhausted sequence numbers is marked as `own`', async () => {
    const rig = await DriverRig.started(TRACED);
    (rig.link as unknown as { sequence: number }).sequence = 0xffffff;
    rig.tick(send(2));
    const stop = { type: 'stop', reason: 'sequence numbers used up', now: false };
    expect(rig.takeEvents()).toEqual([
      { event: 'timer', at: 101, due: null },
      { event: 'drop', reason: 'sequence-exhausted', bytes: 0, kind: 'claim' },
      { event: 'own', at: 102, input: stop },
    ]);
  });

  it('is distinct from the published events', async () => {
    const rig = (await DriverRig.started(TRACED)).tick(send(3), {
      do: 'event',
      event: { event: 'stop', reason: 'x' },
    });
    rig.driver.close();
    const events = rig.takeEvents().map(({ event }) => event);
    expect(events).toEqual(['timer', 'tx', 'stop', 'closed']);
    expect(events.filter((event) => !isRecord(event))).toEqual(['stop']);
    expect(['body', 'enter', 'alarm', 'toString'].filter(isRecord)).toEqual([]);
  });
});

describe('an input that arrives while outputs are executing', () => {
  it('waits until loopback messages are processed, whatever its type', async () => {
    const rig = await DriverRig.started(TRACED);
    const { bytes } = said(1, claim(6));
    rig.link.prove(1, 1, 0);
    rig.onDeed = () => {
      rig.onDeed = () => {};
      rig.driver.hear(bytes);
      rig.driver.take(rig.link.receive(said(2, claim(7)).bytes), 20);
      rig.saves[1]!.resolve();
      rig.driver.feed({ type: 'tick' });
    };
    rig.deadlineMs = 700;
    rig.tick(persist(1, 3), send(3, LOOPED), send(4, LOOPED));
    expect(rig.takeEvents().map((event) => JSON.stringify(event))).toEqual([
      expect.stringContaining('"timer"'),
      expect.stringContaining('"persist"'),
      expect.stringContaining('"r1/1/1"'),
      expect.stringContaining('"r1/1/2"'),
      expect.stringMatching(/"own".*"epoch":3/),
      expect.stringMatching(/"own".*"epoch":4/),
      expect.stringMatching(/"rx".*"r2\/1\/1"/),
      expect.stringMatching(/"drop".*"r3\/1\/1"/),
      '{"event":"saved","save":2}',
      '{"event":"timer","at":106,"due":700}',
    ]);
  });

  it('is checked afterwards, so a peer that the outputs verify is trusted', async () => {
    const rig = await DriverRig.started(TRACED);
    rig.onDeed = () => rig.driver.hear(said(1, claim(6)).bytes);
    rig.tick(send(3), { do: 'prove', peer: 1, boot: 1, sequence: 0 });
    const events = rig.takeEvents().map(({ event }) => event);
    expect(events).toEqual(['timer', 'tx', 'prove', 'rx']);
  });

  it('cancels the remaining outputs if it closes the driver', async () => {
    const rig = await DriverRig.started(TRACED);
    rig.onDeed = () => rig.driver.close();
    rig.tick(send(3, LOOPED), send(4));
    expect(rig.takeEvents().map(({ event }) => event)).toEqual(['timer', 'tx', 'closed']);
    rig.driver.close();
    rig.driver.hear(said(1, claim(6)).bytes);
    rig.saves.at(-1)!.resolve();
    expect(rig.takeEvents()).toEqual([]);
  });

  it('cancels frames that waited for the disk if it closes the driver', async () => {
    const rig = await DriverRig.started(TRACED);
    const waiting = send(5, DURABLY);
    rig.tick(persist(1, 2), waiting, waiting).takeEvents();
    rig.onDeed = () => rig.driver.close();
    rig.saves[1]!.resolve();
    expect(rig.takeEvents().map(({ event }) => event)).toEqual(['saved', 'tx', 'closed']);
  });
});

it('only events are recorded if frame tracing is off', async () => {
  const rig = await DriverRig.started({ life: INCARNATION });
  rig.tick(send(3, LOOPED), persist(1, 3), {
    do: 'event',
    event: { event: 'stop', reason: 'x' },
  });
  rig.driver.hear(said(1, claim(6)).bytes);
  rig.driver.close();
  expect(rig.takeEvents()).toEqual([{ event: 'stop', reason: 'x' }]);
});
