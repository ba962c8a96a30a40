/** The loop around a role: what may leave when, and in which order inputs are taken. */

import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/protocol/index.ts';
import { MAX_STEPS_PER_INPUT } from '../../../src/runtime/driver.ts';
import { drainPromises } from '../../support/clock.ts';
import * as msg from '../protocol/messages.ts';
import { claim, DriverRig, ours, persist, said, send } from './rig.ts';

describe('a boot', () => {
  it('is on disk before anything at all is sent under it (S5)', async () => {
    const rig = new DriverRig().start(persist(1), send(1), send(2, { durable: true }));
    rig.tick(send(3));
    await drainPromises();
    expect(rig.take()).toEqual(['save boot 1 epoch 0']);
    await rig.saved(0);
    expect(rig.take()).toEqual(['sent 1 boot 1', 'sent 2 boot 1', 'sent 3 boot 1']);
  });

  it('that changes without a restart is also saved before any waiting frame uses it', async () => {
    const rig = await DriverRig.started();
    rig.tick(persist(1, 7), send(7, { durable: true }), persist(9, 7), { do: 'reboot', boot: 9 });
    await rig.saved(1);
    // The promise of epoch 7 may leave, but not under a boot that a power cut would take back.
    expect(rig.take().filter((said) => said === 'sent 7 boot 9')).toEqual([]);
    await rig.saved(2);
    expect(rig.driver.bootNumber).toBe(9);
  });
});

describe('a durable message', () => {
  it('waits until every earlier state is saved', async () => {
    const rig = await DriverRig.started();
    rig.tick(persist(1, 4), send(4, { durable: true }), send(5), persist(1, 6));
    rig.tick(send(6, { durable: true }));
    expect(rig.take()).toEqual(['save boot 1 epoch 4', 'sent 5 boot 1', 'save boot 1 epoch 6']);
    await rig.saved(1);
    expect(rig.take()).toEqual(['sent 4 boot 1']);
    await rig.saved(2);
    expect(rig.take()).toEqual(['sent 6 boot 1']);
  });

  it('does not wait if no save is in progress', async () => {
    const rig = await DriverRig.started();
    expect(rig.tick(send(4, { durable: true })).take()).toEqual(['sent 4 boot 1']);
  });

  it('is withheld after a failed save until a later state is saved', async () => {
    const rig = await DriverRig.started();
    rig.tick(persist(1, 4), send(4, { durable: true }));
    rig.saves[1]!.reject(new Error('disk full'));
    await drainPromises();
    rig.tick(send(5));
    expect(rig.take()).toEqual(['save boot 1 epoch 4', 'sent 5 boot 1']);
    // A save replaces all earlier ones, so this one keeps the promise of epoch 4, too.
    rig.tick(persist(1, 6));
    await rig.saved(2);
    expect(rig.take()).toEqual(['save boot 1 epoch 6', 'sent 4 boot 1']);
  });

  it('is looped back to its sender only after the save', async () => {
    const rig = await DriverRig.started();
    rig.tick(persist(1, 4), send(4, { durable: true, self: true }));
    expect(rig.heard.filter((input) => input.type === 'message')).toEqual([]);
    await rig.saved(1);
    expect(rig.heard.at(-1)).toEqual({
      type: 'message',
      from: 0,
      boot: 1,
      sequence: 0,
      message: claim(4),
      proven: true,
    });
  });

  it('that is only for its sender is not transmitted', async () => {
    const rig = await DriverRig.started();
    rig.tick(send(4, { air: false, self: true }));
    expect(rig.take()).toEqual([]);
    expect(rig.heard.at(-1)).toMatchObject({ message: claim(4) });
  });

  it('waits in a bounded queue, which drops the oldest if the disk is slow', async () => {
    const rig = await DriverRig.started();
    rig.tick(persist(1, 4));
    for (let epoch = 0; epoch < 1000; epoch += 1) rig.tick(send(epoch, { durable: true }));
    rig.take();
    await rig.saved(1);
    const sent = rig.take();
    expect(sent).toHaveLength(64);
    expect(sent.at(-1)).toBe('sent 999 boot 1');
  });

  it('is not sent after the driver was closed', async () => {
    const rig = await DriverRig.started();
    rig.tick(persist(1, 4), send(4, { durable: true }));
    rig.driver.close();
    await rig.saved(1);
    expect(rig.take()).toEqual(['save boot 1 epoch 4']);
    rig.tick(send(5));
    expect(rig.take()).toEqual([]);
    expect(rig.deadlines.at(-1)).toBeNull();
  });
});

describe('inputs', () => {
  it('are ignored before the start, but commands get a reply', () => {
    const rig = new DriverRig();
    rig.driver.feed({ type: 'tick' });
    rig.driver.feed({ type: 'command', verb: 'hold', ticket: 3 });
    rig.driver.hear(Uint8Array.of(1, 2, 3));
    expect(rig.heard).toEqual([]);
    expect(rig.take()).toMatchInlineSnapshot(`
      [
        "reply 3 the member is still starting",
      ]
    `);
  });

  it('that arrive while outputs are executing wait until all have finished', async () => {
    const rig = await DriverRig.started();
    // A radio that hands a frame of somebody else back from within `send`.
    rig.link.prove(1, 1, 0);
    rig.onDeed = () => {
      rig.onDeed = () => {};
      rig.log.push('reentered');
      rig.driver.hear(said(1, claim(99)).bytes);
    };
    rig.next(send(4), { do: 'body', command: { do: 'wait', pad: 0, ahead: 1 } });
    rig.tick({ do: 'body', command: { do: 'leave' } });
    expect(rig.take()).toEqual(['sent 4 boot 1', 'reentered', 'body wait', 'body leave']);
    expect(rig.heard.at(-1)).toMatchObject({ type: 'message', from: 1 });
  });

  it('are processed in arrival order, including loopback messages', async () => {
    const rig = await DriverRig.started();
    rig.next(send(1, { self: true }), send(2, { self: true }));
    rig.driver.feed({ type: 'tick' });
    const epochs = rig.heard.flatMap((input) =>
      input.type === 'message' && 'epoch' in input.message ? [input.message.epoch] : [],
    );
    expect(epochs).toEqual([1, 2]);
  });

  it("each set the timer once, to the role's next deadline", async () => {
    const rig = await DriverRig.started();
    rig.deadlines.length = 0;
    rig.deadlineMs = 250;
    rig.tick();
    expect(rig.deadlines).toEqual([250]);
  });

  it('that are frames are counted, by kind or by reason', async () => {
    const rig = await DriverRig.started();
    const frame = said(1, claim(5)).bytes;
    rig.driver.hear(frame);
    rig.link.prove(1, 1, 0);
    rig.driver.hear(frame);
    rig.driver.hear(frame);
    rig.driver.hear(Uint8Array.of(1));
    expect(rig.driver.counts).toEqual({
      sent: {},
      heard: { claim: 1 },
      dropped: { unproven: 1, replayed: 1, short: 1 },
    });
  });
});

describe('outputs', () => {
  it('go to the ports in order', async () => {
    const rig = await DriverRig.started();
    rig.tick(
      { do: 'event', event: { event: 'stop', reason: 'x' } },
      { do: 'body', command: { do: 'leave' } },
      send(3),
      { do: 'reply', ticket: 9, error: 'no' },
      { do: 'twin', reason: 'x' },
      { do: 'finished' },
    );
    expect(rig.take()).toEqual([
      'event stop',
      'body leave',
      'sent 3 boot 1',
      'reply 9 no',
      'twin',
      'finished false',
    ]);
  });

  it('that do not fit a frame are counted, and the others still execute', async () => {
    const rig = await DriverRig.started();
    const asking = Array.from({ length: 200 }, () => 40);
    const hold: Message = msg.hold({ epoch: 1, counter: 1 }, asking);
    rig.tick({ do: 'send', message: hold, durable: false, air: true, self: false }, send(2));
    expect(rig.take()).toEqual(['sent 2 boot 1']);
    expect(rig.driver.counts.dropped).toEqual({ oversized: 1 });
  });

  it('trigger a graceful restart before a boot runs out of sequence numbers', async () => {
    const rig = await DriverRig.started();
    (rig.link as unknown as { sequence: number }).sequence = 0xffffff - 0xffff;
    rig.tick(send(2));
    expect(rig.heard.at(-1)).toMatchObject({ type: 'stop', now: false });
    rig.tick(send(3), { do: 'finished' });
    expect(rig.take().at(-1)).toBe('finished true');
    expect(rig.heard.filter((input) => input.type === 'stop')).toHaveLength(1);
  });

  it('report a peer as heard only if its frame cannot be a replay', () => {
    const rig = new DriverRig();
    const frame = (sequence: number) => ours.seal({ source: 1, boot: 3, sequence }, claim(4))!;
    rig.next(persist(1));
    rig.driver.feed({ type: 'start', offPad: false, reason: 'test' });
    rig.driver.hear(frame(1));
    expect(rig.heardFrom).toEqual([]);
    rig.link.prove(1, 3, 1);
    rig.driver.hear(frame(2));
    rig.driver.hear(frame(2));
    expect(rig.heardFrom).toEqual([1]);
  });

  it('report a peer as heard as soon as it has proved that it is alive', () => {
    const rig = new DriverRig();
    rig.next(persist(1));
    rig.driver.feed({ type: 'start', offPad: false, reason: 'test' });
    rig.tick({ do: 'prove', peer: 1, boot: 3, sequence: 1 });
    expect(rig.heardFrom).toEqual([1]);
  });
});

describe('the limit on steps', () => {
  const toSelf = send(1, { air: false, self: true });

  it.each([
    ['messages to itself', [toSelf]],
    ['messages that multiply', [toSelf, toSelf]],
    ['inputs from a port', [send(1)]],
  ])('stops the motors and the driver in a loop of %s', async (_, outputs) => {
    const rig = await DriverRig.started();
    rig.onDeed = () => rig.driver.feed({ type: 'tick' });
    rig.deadlineMs = 200;
    rig.tick(persist(1, 2), send(2, { durable: true }));
    for (let step = 0; step < 2 * MAX_STEPS_PER_INPUT; step += 1) rig.next(...outputs);
    expect(() => rig.tick()).toThrow('[endless-loop]');
    await rig.saved(1);
    expect(rig.tick().take().at(-1)).toBe('body stop');
    expect(rig.deadlines.at(-1)).toBeNull();
  });

  it('is not reached by a backlog behind a slow disk', async () => {
    const rig = await DriverRig.started();
    for (let epoch = 0; epoch < 2 * MAX_STEPS_PER_INPUT; epoch += 1)
      rig.tick(persist(1, epoch), send(1, { durable: true, self: true }));
    for (const save of rig.saves) save.resolve();
    await drainPromises();
    expect(rig.tick(send(7)).take().at(-1)).toBe('sent 7 boot 1');
  });
});
