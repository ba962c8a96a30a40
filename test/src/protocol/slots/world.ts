/**
 * A seeded simulation of slot allocation. Frames are delayed, lost, duplicated and replayed, the
 * network partitions, processes crash during a save, and disks are lost.
 */

import { nextFraction, nextUint32, type RandomState } from '../../../../src/protocol/random.ts';
import type { Roster } from '../../../../src/protocol/roster.ts';
import {
  SlotAllocator,
  type SlotAllocatorInput,
} from '../../../../src/protocol/slots/allocator.ts';
import type { SlotMessage } from '../../../../src/protocol/slots/ledger.ts';
import { newLedger, type SlotLedger } from '../../../../src/protocol/slots/ledger.ts';
import type { Timing } from '../../../../src/protocol/timing.ts';
import { LAN_TIMING } from '../../../../src/radio/timing.ts';

export interface WorldOptions {
  readonly seed: number;
  readonly places: number;
  /** Robots that are switched on. */
  readonly machines: number;
  /** Pads with a controller. */
  readonly controllers: number;
  /** Disks of robots that may be lost. */
  readonly losses?: number;
  /** Disks of pads may be lost, too. */
  readonly padsForget?: boolean;
  readonly timing?: Timing;
}

interface Machine {
  readonly guard: number | null;
  /** What the disk has; null when it was lost. */
  disk: SlotLedger | null;
  writing: SlotLedger | null;
  allocator: SlotAllocator | null;
  incarnation: number;
  /** Machines on different sides do not hear each other. */
  side: number;
}

interface ScheduledEvent {
  readonly atMs: number;
  readonly order: number;
  readonly act: () => void;
}

const FRAME_MS = 1;
const SAVE_MS = 3;
const RECORDED = 200;

export class SlotWorld {
  readonly machines: Machine[];
  /** By place: the disk that was told that it is its for good. */
  readonly owners = new Map<number, number>();
  readonly broken: string[] = [];
  frames = 0;
  private nowMs = 0;
  private lossShare = 0;
  private losses: number;
  private readonly options: WorldOptions;
  private readonly random: RandomState;
  private readonly roster: Roster;
  private readonly events: ScheduledEvent[] = [];
  private readonly recorded: SlotMessage[] = [];
  private order = 0;

  constructor(options: WorldOptions) {
    const { seed, places: slots, machines, controllers, losses = 0 } = options;
    this.options = options;
    this.losses = losses;
    this.random = { word: seed };
    this.roster = {
      robots: Array.from({ length: slots }, (_, slot) => ({ id: `r${slot + 1}`, rank: slot })),
      pads: Array.from({ length: Math.max(1, controllers) }, (_, pad) => ({
        id: `p${pad + 1}`,
        guard: controllers > 0 ? 'controller' : 'robots',
      })),
    };
    const machine = (guard: number | null): Machine => ({
      ...{ guard, disk: null, writing: null, allocator: null, incarnation: 0, side: 0 },
    });
    this.machines = [
      ...Array.from({ length: machines }, () => machine(null)),
      ...Array.from({ length: controllers }, (_, pad) => machine(pad)),
    ];
    for (const one of this.machines) this.after(this.between(0, 50), () => this.start(one));
  }

  get robots(): Machine[] {
    return this.machines.filter(({ guard }) => guard === null);
  }

  /** Robots that have no place for good. */
  get seeking(): number {
    return this.robots.filter(({ allocator }) => (allocator?.slot ?? null) === null).length;
  }

  /** Lets `forMs` pass, with something going wrong every now and then. */
  storm(forMs: number): void {
    const endMs = this.nowMs + forMs;
    const strike = (): void => {
      if (this.nowMs >= endMs) return;
      this.injectFault();
      this.after(this.between(1, 200), strike);
    };
    strike();
    this.pass(forMs);
  }

  /** All that went wrong is over; everybody runs, and hears everybody. */
  heal(): void {
    this.lossShare = 0;
    for (const machine of this.machines) {
      machine.side = 0;
      this.start(machine);
    }
  }

  pass(forMs: number): void {
    const endMs = this.nowMs + forMs;
    for (;;) {
      const next = this.events[0];
      if (!next || next.atMs > endMs) break;
      this.events.shift();
      this.nowMs = next.atMs;
      next.act();
    }
    this.nowMs = endMs;
  }

  /** As a card that was copied: the first robot's disk is also the second's. */
  copyDisk(from: number, to: number): void {
    const machine = this.machines[to]!;
    this.crash(machine);
    machine.disk = this.machines[from]!.disk;
    this.start(machine);
  }

  private injectFault(): void {
    const machine = this.machines[Math.floor(nextFraction(this.random) * this.machines.length)]!;
    const forMs = this.between(1, 1500);
    switch (Math.floor(nextFraction(this.random) * 6)) {
      case 0:
        this.crash(machine);
        this.after(forMs, () => this.start(machine));
        break;
      case 1:
        if (machine.guard === null ? this.losses === 0 : !this.options.padsForget) break;
        if (machine.guard === null) this.losses -= 1;
        this.crash(machine);
        machine.disk = null;
        this.after(forMs, () => this.start(machine));
        break;
      case 2:
        for (const one of this.machines) one.side = nextFraction(this.random) < 0.5 ? 0 : 1;
        break;
      case 3:
        for (const one of this.machines) one.side = 0;
        break;
      case 4:
        this.lossShare = this.between(0, 0.5);
        break;
      case 5:
        for (let count = 0; count < 5 && this.recorded.length > 0; count += 1) {
          const slot = Math.floor(nextFraction(this.random) * this.recorded.length);
          this.spread(null, this.recorded[slot]!);
        }
        break;
    }
  }

  private start(machine: Machine): void {
    if (machine.allocator) return;
    const { timing = LAN_TIMING } = this.options;
    machine.incarnation += 1;
    machine.disk ??= newLedger(machine.guard === null ? nextUint32(this.random) || 1 : 0);
    const config = { roster: this.roster, timing, guard: machine.guard };
    machine.allocator = new SlotAllocator(config, machine.disk, nextUint32(this.random));
    this.step(machine, { type: 'start' });
  }

  private crash(machine: Machine): void {
    machine.allocator = null;
    machine.writing = null;
    machine.incarnation += 1;
  }

  private step(machine: Machine, input: SlotAllocatorInput): void {
    const { allocator, incarnation } = machine;
    if (!allocator) return;
    for (const output of allocator.step(input, this.nowMs)) {
      switch (output.do) {
        case 'save':
          if (machine.writing) this.broken.push('a save was asked for beside another');
          machine.writing = output.ledger;
          this.after(this.between(0, SAVE_MS), () => {
            if (incarnation !== machine.incarnation) return;
            machine.disk = machine.writing;
            machine.writing = null;
            this.step(machine, { type: 'saved' });
          });
          break;
        case 'say':
          this.frames += 1;
          this.recorded[(this.frames - 1) % RECORDED] = output.message;
          this.spread(machine, output.message);
          break;
        case 'settled':
          this.noteOwner(output.place, machine.disk!.disk);
          break;
        case 'waits':
          this.reported.push(output.isFull ? 'full' : 'few');
          break;
        case 'copied':
          this.reported.push('copied');
          break;
      }
    }
    const dueMs = allocator.nextDeadlineMs();
    if (dueMs === null) return;
    this.at(dueMs, () => {
      if (incarnation !== machine.incarnation || allocator.nextDeadlineMs() !== dueMs) return;
      this.step(machine, { type: 'tick' });
    });
  }

  readonly reported: string[] = [];

  private noteOwner(slot: number, disk: number): void {
    const before = this.owners.get(slot);
    if (before !== undefined && before !== disk)
      this.broken.push(`disks ${before} and ${disk} both have place ${slot}`);
    this.owners.set(slot, disk);
  }

  /** The sender hears it too, as from a broker. */
  private spread(from: Machine | null, message: SlotMessage): void {
    for (const to of this.machines) {
      if (from && from.side !== to.side) continue;
      const copies = nextFraction(this.random) < this.lossShare / 4 ? 2 : 1;
      for (let copy = 0; copy < copies; copy += 1) {
        if (nextFraction(this.random) < this.lossShare) continue;
        const lateMs = nextFraction(this.random) < this.lossShare ? this.between(0, 500) : 0;
        const { incarnation } = to;
        this.after(FRAME_MS + lateMs, () => {
          if (incarnation === to.incarnation) this.step(to, { type: 'heard', message });
        });
      }
    }
  }

  private between(low: number, high: number): number {
    return low + nextFraction(this.random) * (high - low);
  }

  private after(waitMs: number, act: () => void): void {
    this.at(this.nowMs + waitMs, act);
  }

  private at(atMs: number, act: () => void): void {
    this.order += 1;
    const event = { atMs: Math.max(atMs, this.nowMs), order: this.order, act };
    let slot = this.events.length;
    while (slot > 0 && this.events[slot - 1]!.atMs > event.atMs) slot -= 1;
    this.events.splice(slot, 0, event);
  }
}
