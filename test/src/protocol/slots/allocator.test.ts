/** Slot allocation: every identical robot gets a slot, and no two get the same one. */
import { describe, expect, it } from 'vitest';
import {
  SlotAllocator,
  type SlotAllocatorOutput,
} from '../../../../src/protocol/slots/allocator.ts';
import type { SlotMessage } from '../../../../src/protocol/slots/ledger.ts';
import {
  newLedger,
  type SlotClaim,
  type SlotLedger,
} from '../../../../src/protocol/slots/ledger.ts';
import { timingOf } from '../../../../src/radio/timing.ts';
import { LAN, rosterOf } from '../stage.ts';
import { SlotWorld, type WorldOptions } from './world.ts';

const SEEDS = 25;

/** Everything goes wrong for a while, then nothing more. */
function weathered(options: WorldOptions, calmMs = 30_000): SlotWorld {
  const world = new SlotWorld(options);
  world.storm(5000);
  world.heal();
  world.pass(calmMs);
  return world;
}

describe('under random faults', () => {
  const swarms: readonly [what: string, options: Omit<WorldOptions, 'seed'>][] = [
    ['as many robots as places', { places: 12, machines: 12, controllers: 1 }],
    ['bare pads', { places: 12, machines: 12, controllers: 0 }],
    ['lost disks', { places: 9, machines: 7, controllers: 0, losses: 2 }],
    [
      'lost disks of pads, too',
      { places: 7, machines: 5, controllers: 2, losses: 2, padsForget: true },
    ],
    ['two robots', { places: 2, machines: 2, controllers: 1 }],
    ['one robot', { places: 1, machines: 1, controllers: 0 }],
  ];
  it.each(swarms)('%s: each robot gets a unique slot', (_what, options) => {
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const world = weathered({ seed, ...options });
      expect([seed, world.broken, world.seeking]).toEqual([seed, [], 0]);
      expect(world.owners.size).toBeGreaterThanOrEqual(options.machines);
    }
  });

  it('with a controller and too few slots, the extra robots wait and report it', () => {
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const world = weathered({ seed, places: 5, machines: 8, controllers: 1 });
      expect([seed, world.broken, world.seeking]).toEqual([seed, [], 3]);
      expect(world.reported.filter((what) => what === 'full').length).toBeGreaterThanOrEqual(3);
    }
  });

  it('without a controller and with far too few slots, the test detects the known violations', () => {
    let broken = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1)
      broken += weathered({ seed, places: 5, machines: 8, controllers: 0 }).broken.length;
    expect(broken).toBeGreaterThan(0);
  });
});

describe('a start without faults', () => {
  it('assigns slots to twelve robots within a second', () => {
    const world = new SlotWorld({ seed: 1, places: 12, machines: 12, controllers: 1 });
    world.pass(1000);
    expect(world.seeking).toBe(0);
  });

  it('does not saturate a slow channel', () => {
    const timing = timingOf('hc12', { robots: 12, passive: false, relayed: false });
    const world = new SlotWorld({ seed: 1, places: 12, machines: 12, controllers: 1, timing });
    world.pass(120_000);
    expect(world.seeking).toBe(0);
    // A frame takes an eighth of a second there.
    expect(world.frames).toBeLessThan(300);
    const { frames } = world;
    world.pass(600_000);
    expect(world.frames).toBe(frames);
  });
});

describe('one robot with five slots', () => {
  const roster = rosterOf({ robots: 5 });
  const claim = (disk: number, slot: number, more: Partial<SlotClaim> = {}): SlotClaim => ({
    ...{ disk, place: slot, turn: 1, settled: false, ...more },
  });
  const saying = (speaker: SlotClaim, more: Partial<SlotMessage> = {}): SlotMessage => ({
    ...{ kind: 'seat', guard: null, asks: false, given: [], ...speaker, ...more },
  });

  class Stage {
    readonly allocator: SlotAllocator;
    book: SlotLedger;
    nowMs = 0;
    outputs: SlotAllocatorOutput[] = [];

    constructor(book: SlotLedger, guard: number | null = null) {
      this.book = book;
      this.allocator = new SlotAllocator({ roster, timing: LAN, guard }, book, 7);
      this.step({ type: 'start' });
    }

    step(input: Parameters<SlotAllocator['step']>[0]): this {
      for (const output of this.allocator.step(input, this.nowMs)) {
        this.outputs.push(output);
        if (output.do !== 'save') continue;
        this.book = output.ledger;
        this.step({ type: 'saved' });
      }
      return this;
    }

    hear(message: SlotMessage): this {
      return this.step({ type: 'heard', message });
    }

    wait(forMs: number): this {
      const endMs = this.nowMs + forMs;
      for (let due = this.allocator.nextDeadlineMs(); due !== null && due <= endMs;) {
        this.nowMs = due;
        this.step({ type: 'tick' });
        due = this.allocator.nextDeadlineMs();
      }
      this.nowMs = endMs;
      return this;
    }

    said(): SlotMessage[] {
      const said = this.outputs.flatMap((output) => (output.do === 'say' ? [output.message] : []));
      this.outputs = [];
      return said;
    }
  }

  const drawn = () => {
    const stage = new Stage(newLedger(500)).wait(LAN.slotMs);
    return { stage, place: stage.book.place! };
  };

  it('gets its slot once three of five robots and the pad have granted it', () => {
    const { stage, place: slot } = drawn();
    const own = claim(500, slot);
    stage.hear(saying(claim(1, (slot + 1) % 5), { given: [own] }));
    stage.hear(saying(claim(2, (slot + 2) % 5), { given: [own] }));
    expect(stage.book.settled).toBe(false);
    const pad = { kind: 'seat', guard: 0, disk: 0, turn: 0, place: null, settled: false } as const;
    stage.hear({ ...pad, asks: false, given: [own] });
    expect(stage.outputs).toContainEqual({ do: 'settled', place: slot });
    expect(stage.allocator.slot).toBe(slot);
  });

  it('counts neither duplicate grants nor grants for an earlier claim', () => {
    const { stage, place: slot } = drawn();
    const pad = { kind: 'seat', guard: 0, disk: 0, turn: 0, place: null, settled: false } as const;
    stage.hear({ ...pad, asks: false, given: [claim(500, slot)] });
    for (let time = 0; time < 5; time += 1)
      stage.hear(saying(claim(1, (slot + 1) % 5), { given: [claim(500, slot)] }));
    stage.hear(saying(claim(2, (slot + 2) % 5), { given: [claim(500, slot, { turn: 0 })] }));
    expect(stage.book.settled).toBe(false);
  });

  it('yields its slot to a settled claim or a lower disk ID, but not to a higher one', () => {
    for (const [other, stays] of [
      [{ disk: 900, settled: true }, false],
      [{ disk: 100 }, false],
      [{ disk: 900 }, true],
    ] as const) {
      const { stage, place: slot } = drawn();
      stage.hear(saying(claim(other.disk, slot, other)));
      expect([other, stage.book.place === slot]).toEqual([other, stays]);
    }
  });

  it('grants a slot to a second robot only after the first has claimed another', () => {
    const stage = new Stage(newLedger(0), 0);
    const given = () => stage.book.given[3]?.disk;
    stage.hear(saying(claim(10, 3), { asks: true })).hear(saying(claim(20, 3), { asks: true }));
    expect(given()).toBe(10);
    // A recording of an earlier turn frees nothing.
    stage.hear(saying(claim(10, 1, { turn: 0 }))).hear(saying(claim(20, 3)));
    expect(given()).toBe(10);
    stage.hear(saying(claim(10, 4, { turn: 2 }))).hear(saying(claim(20, 3)));
    expect(given()).toBe(20);
    stage.hear(saying(claim(20, 3, { settled: true }))).hear(saying(claim(20, 1, { turn: 9 })));
    expect(given()).toBe(20);
  });

  it('announces a grant only after saving it', () => {
    const allocator = new SlotAllocator({ roster, timing: LAN, guard: 0 }, newLedger(0), 7);
    const heard = allocator.step(
      { type: 'heard', message: saying(claim(10, 3), { asks: true }) },
      0,
    );
    expect(heard.map((output) => output.do)).toEqual(['save']);
    const before = allocator.step({ type: 'tick' }, LAN.slotMs);
    expect(before).toMatchObject([{ do: 'say', message: { given: [] } }]);
    allocator.step({ type: 'saved' }, LAN.slotMs);
    const after = allocator.step({ type: 'tick' }, 2 * LAN.slotMs);
    expect(after).toMatchObject([{ do: 'say', message: { given: [claim(10, 3)] } }]);
  });

  it('starts over when it hears a robot with a later copy of its disk', () => {
    const { stage } = drawn();
    stage.hear(saying(claim(500, 2, { turn: 5 })));
    expect(stage.book.disk).not.toBe(500);
    const own = claim(500, 1, { settled: true });
    const settled = new Stage({
      ...newLedger(500),
      turn: 1,
      place: 1,
      settled: true,
      given: { 1: own },
    });
    settled.hear(saying(claim(500, 2, { turn: 5 })));
    expect(settled.outputs).toContainEqual({ do: 'copied' });
  });
});
