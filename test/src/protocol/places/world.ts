/**
 * A seeded simulation of slot allocation. Frames are delayed, lost, duplicated and replayed, the
 * network partitions, processes crash during a save, and disks are lost.
 */

import type { SeatMessage } from '../../../../src/protocol/places/book.ts';
import { newBook, type PlaceBook } from '../../../../src/protocol/places/book.ts';
import { Seating, type SeatingInput } from '../../../../src/protocol/places/seating.ts';
import { nextFraction, nextUint32, type RandomState } from '../../../../src/protocol/random.ts';
import type { Roster } from '../../../../src/protocol/roster.ts';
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
  disk: PlaceBook | null;
  writing: PlaceBook | null;
  seating: Seating | null;
  life: number;
  /** Machines on different sides do not hear each other. */
  side: number;
}

interface Happening {
  readonly atMs: number;
  readonly order: number;
  readonly act: () => void;
}

const FRAME_MS = 1;
const SAVE_MS = 3;
const RECORDED = 200;

export class PlacesWorld {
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
  private readonly happenings: Happening[] = [];
  private readonly recorded: SeatMessage[] = [];
  private order = 0;

  constructor(options: WorldOptions) {
    const { seed, places, machines, controllers, losses = 0 } = options;
    this.options = options;
    this.losses = losses;
    this.random = { word: seed };
    this.roster = {
      robots: Array.from({ length: places }, (_, place) => ({ id: `r${place + 1}`, rank: place })),
      pads: Array.from({ length: Math.max(1, controllers) }, (_, pad) => ({
        id: `p${pad + 1}`,
        guard: controllers > 0 ? 'controller' : 'robots',
      })),
    };
    const machine = (guard: number | null): Machine => ({
      ...{ guard, disk: null, writing: null, seating: null, life: 0, side: 0 },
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
    return this.robots.filter(({ seating }) => (seating?.place ?? null) === null).length;
  }

  /** Lets `forMs` pass, with something going wrong every now and then. */
  storm(forMs: number): void {
    const endMs = this.nowMs + forMs;
    const strike = (): void => {
      if (this.nowMs >= endMs) return;
      this.goWrong();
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
      const next = this.happenings[0];
      if (!next || next.atMs > endMs) break;
      this.happenings.shift();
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

  private goWrong(): void {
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
          const place = Math.floor(nextFraction(this.random) * this.recorded.length);
          this.spread(null, this.recorded[place]!);
        }
        break;
    }
  }

  private start(machine: Machine): void {
    if (machine.seating) return;
    const { timing = LAN_TIMING } = this.options;
    machine.life += 1;
    machine.disk ??= newBook(machine.guard === null ? nextUint32(this.random) || 1 : 0);
    const config = { roster: this.roster, timing, guard: machine.guard };
    machine.seating = new Seating(config, machine.disk, nextUint32(this.random));
    this.step(machine, { type: 'start' });
  }

  private crash(machine: Machine): void {
    machine.seating = null;
    machine.writing = null;
    machine.life += 1;
  }

  private step(machine: Machine, input: SeatingInput): void {
    const { seating, life } = machine;
    if (!seating) return;
    for (const output of seating.step(input, this.nowMs)) {
      switch (output.do) {
        case 'save':
          if (machine.writing) this.broken.push('a save was asked for beside another');
          machine.writing = output.book;
          this.after(this.between(0, SAVE_MS), () => {
            if (life !== machine.life) return;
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
          this.told.push(output.isFull ? 'full' : 'few');
          break;
        case 'copied':
          this.told.push('copied');
          break;
      }
    }
    const dueMs = seating.nextDeadlineMs();
    if (dueMs === null) return;
    this.at(dueMs, () => {
      if (life !== machine.life || seating.nextDeadlineMs() !== dueMs) return;
      this.step(machine, { type: 'tick' });
    });
  }

  readonly told: string[] = [];

  private noteOwner(place: number, disk: number): void {
    const before = this.owners.get(place);
    if (before !== undefined && before !== disk)
      this.broken.push(`disks ${before} and ${disk} both have place ${place}`);
    this.owners.set(place, disk);
  }

  /** The sender hears it too, as from a broker. */
  private spread(from: Machine | null, message: SeatMessage): void {
    for (const to of this.machines) {
      if (from && from.side !== to.side) continue;
      const copies = nextFraction(this.random) < this.lossShare / 4 ? 2 : 1;
      for (let copy = 0; copy < copies; copy += 1) {
        if (nextFraction(this.random) < this.lossShare) continue;
        const lateMs = nextFraction(this.random) < this.lossShare ? this.between(0, 500) : 0;
        const { life } = to;
        this.after(FRAME_MS + lateMs, () => {
          if (life === to.life) this.step(to, { type: 'heard', message });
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
    const happening = { atMs: Math.max(atMs, this.nowMs), order: this.order, act };
    let place = this.happenings.length;
    while (place > 0 && this.happenings[place - 1]!.atMs > happening.atMs) place -= 1;
    this.happenings.splice(place, 0, happening);
  }
}
