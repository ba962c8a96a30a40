/**
 * Builds an emulator's world: the members with boards, the robots and pads without one, and the
 * wiring between boards and world.
 */
import type { PadBoard, RobotBoard } from '../../../hardware/board/board.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { BoardEmulatorEvent } from './events.ts';
import type { FlashOptions } from './mcu/flash.ts';
import type { BatterySpec } from './physics/battery.ts';
import type { PadOptions } from './physics/pad.ts';
import { type Change, World } from './physics/world.ts';
import { VirtualBoard } from './virtual-board.ts';
import { PadWiring } from './wiring/pad-wiring.ts';
import { RobotWiring } from './wiring/robot-wiring.ts';

export type BoardMember = FlashOptions & { readonly id: string } & (
    | { readonly role: 'robot'; readonly board: RobotBoard }
    | { readonly role: 'pad'; readonly board: PadBoard }
  );

export interface EmulatorSetupOptions {
  readonly members: readonly BoardMember[];
  /**
   * Robots and pads without a board. Such robots are moved by command, and such pads start powered.
   */
  readonly bodies: { readonly robots: readonly string[]; readonly pads: readonly string[] };
  /** How many times faster than real time batteries run. */
  readonly speed: number;
  /** The initial charge, 0 to 1. */
  readonly charge: number;
  /** The driving time from the work area to the contacts. */
  readonly driveMs: number;
  /** Seeds all sensor noise. */
  readonly seed: number;
  readonly nowMs: number;
  readonly onChange: (change: Change, atMs: number) => void;
  readonly onEvent: (event: BoardEmulatorEvent) => void;
}

export interface EmulatorSetup {
  readonly world: World;
  readonly boards: readonly VirtualBoard[];
  readonly robotWirings: ReadonlyMap<string, RobotWiring>;
  readonly wirings: ReadonlyMap<string, RobotWiring | PadWiring>;
}

/** For robots and pads without a board: two Li-ion cells and a matching charger. */
const DEFAULT_BATTERY: BatterySpec = { emptyVolts: 6.4, fullVolts: 8.3, capacityAh: 2.2 };
const DEFAULT_AMPS = 2.5;
/** A charger's limit as a share of its pad's overcurrent threshold. */
const CHARGER_SHARE = 0.85;
const DEFAULT_POWER = 0.6;

export function makeEmulatorSetup(options: EmulatorSetupOptions): EmulatorSetup {
  const { members, bodies, seed, speed, charge, driveMs, onChange, onEvent } = options;
  const bodyOf = (id: string, battery: BatterySpec, power: number) => ({
    id,
    battery,
    charge,
    speed,
    driveMs,
    power,
  });
  const robots = members.filter((member) => member.role === 'robot');
  const pads = members.filter((member) => member.role === 'pad');
  const world = new World({
    robots: [
      ...robots.map(({ id, board }) => bodyOf(id, board.battery, board.drive.speedPercent / 100)),
      ...bodies.robots.map((id) => bodyOf(id, DEFAULT_BATTERY, DEFAULT_POWER)),
    ],
    pads: [
      ...pads.map(({ id, board }) => ({ id, limitAmps: CHARGER_SHARE * board.maxAmps })),
      ...bodies.pads.map((id): PadOptions => ({ id, limitAmps: DEFAULT_AMPS })),
    ],
    nowMs: options.nowMs,
    onChange,
  });
  for (const pad of world.pads) {
    if (bodies.pads.includes(pad.id)) pad.relay.energise(true, options.nowMs);
  }

  const robotWirings = new Map<string, RobotWiring>();
  const wirings = new Map<string, RobotWiring | PadWiring>();
  for (const member of members) {
    const { id } = member;
    const random = new RandomStream(seed, `noise of ${id}`);
    const onLight = (lit: boolean) => onEvent({ event: 'led', board: id, lit });
    if (member.role === 'robot') {
      const robot = world.robots.find((body) => body.id === id)!;
      const wiring = new RobotWiring({ board: member.board, robot, world, random, onLight });
      robotWirings.set(id, wiring);
      wirings.set(id, wiring);
    } else {
      const pad = world.pads.find((body) => body.id === id)!;
      const onCoil = (on: boolean) => onEvent({ event: 'coil', board: id, on });
      wirings.set(id, new PadWiring({ board: member.board, pad, world, random, onLight, onCoil }));
    }
  }
  const boards = members.map(
    (one) => new VirtualBoard({ ...one, world, wiring: wirings.get(one.id)! }),
  );
  return { world, boards, robotWirings, wirings };
}
