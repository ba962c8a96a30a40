/**
 * The floor.yaml of `roost init --board johnny-five` in real time. Each rover has an emulated Arduino
 * with the real firmware behind a serial port, and only that chip's motor pins move it.
 */

import { join } from 'node:path';
import { realTimeline } from '../../../firmware/platform/timeline.ts';
import { firmwareHex } from '../../../sim/emulators/board/index.ts';
import type { FirmwareName } from '../../../sim/emulators/board/mcu/firmware.ts';
import { Pacer } from '../../../sim/emulators/board/mcu/pace.ts';
import type { World } from '../../../sim/emulators/board/physics/world.ts';
import { BoardPort } from '../../../sim/emulators/board/port.ts';
import { VirtualBoard } from '../../../sim/emulators/board/virtual-board.ts';
import type { Inputs, Outputs, Wiring } from '../../../sim/emulators/board/wiring/wiring.ts';
import { type Board, RoverWiring } from '../../../sim/floor/arduino/wiring.ts';
import { NO_INTENTIONS } from '../../../sim/floor/dock-watch.ts';
import { layOut, readDescription } from '../../../sim/floor/index.ts';
import { Judge } from '../../../sim/floor/judge.ts';
import { STEP_MS } from '../../../sim/floor/request.ts';
import { Room } from '../../../sim/floor/room.ts';
import type { Rover } from '../../../sim/floor/rover.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { exampleFile } from '../../../tools/init/own-program.ts';

const SLICE_MS = 4;
const [ROBOTS, PADS] = [['r1', 'r2'], [{ id: 'p1' }]];
const DESCRIPTION = readDescription(exampleFile('johnny-five/floor.yaml'), ROBOTS, PADS);

class ChipWiring implements Wiring {
  readonly devices = new Map();
  /** The signed duty cycles of the left and the right motor. */
  duties = [0, 0];
  /** The times at which both have become zero. */
  readonly stoppedAtMs: number[] = [];
  private readonly wiring: RoverWiring;
  private readonly room: Room;

  constructor(rover: Rover, room: Room, seed: number) {
    this.room = room;
    this.wiring = new RoverWiring(rover, {
      pins: DESCRIPTION.pins!,
      isMirrored: DESCRIPTION.starts![rover.id]!.mirrored ?? false,
      layout: room.layout,
      random: new RandomStream(seed, `sensors of ${rover.id}`),
    });
  }

  outputs(pins: Outputs | null): void {
    const duty = (pwm: string, direction: string): number =>
      pins === null ? 0 : pins.duty(pwm) * (pins.level(direction) === 'high' ? 1 : -1) || 0;
    const isOn = () => this.duties.some((one) => one !== 0);
    const wasOn = isOn();
    this.duties = [duty('D5', 'D4'), duty('D6', 'D7')];
    if (wasOn && !isOn()) this.stoppedAtMs.push(this.room.nowMs);
    this.wiring.applyOutputs(pins && ({ duty: (pin) => pins.duty(`D${pin}`) } as Board));
  }

  inputs(pins: Inputs): void {
    this.wiring.applyInputs({
      drive: (pin, level) => pins.drive(`D${pin}`, level),
      setVolts: (channel, volts) => pins.setVolts(`A${channel}`, Math.max(0, volts)),
    } as Board);
  }
}

interface TapeOptions {
  /** The ports are `uno-r1` and `uno-r2` in this folder. */
  readonly folder: string;
  readonly seed: number;
  /** How much faster than real time the batteries run. */
  readonly speed: number;
  readonly firmware?: FirmwareName;
  readonly firstPercent?: readonly [number, number];
}

export type TapeFloor = Awaited<ReturnType<typeof openTapeFloor>>;

export async function openTapeFloor({ folder, firmware = 'roost', ...options }: TapeOptions) {
  const room = new Room({ layout: layOut(ROBOTS, PADS, DESCRIPTION), ...options });
  const judge = new Judge(room);
  const pacer = new Pacer({ timeline: realTimeline(), everyMs: SLICE_MS });
  const time = { nowMs: 0, advance() {} };
  const rovers = [...room.rovers.values()].map((rover) => {
    const wiring = new ChipWiring(rover, room, options.seed);
    const world = time as unknown as World;
    const board = new VirtualBoard({ id: rover.id, wiring, world, hex: firmwareHex(firmware) });
    return { rover, wiring, board };
  });
  const ports = await Promise.all(
    rovers.map(({ board }) =>
      BoardPort.take({
        board,
        path: join(folder, `uno-${board.id}`),
        setting: 'PORT',
        catchUp: () => pacer.catchUp(),
        onOpen() {},
        onFailure(reason) {
          throw new Error(reason);
        },
      }),
    ),
  );
  const floor = {
    room,
    judge,
    intentions: NO_INTENTIONS,
    rovers: rovers.map((one, index) => ({ ...one, port: ports[index]! })),
    close() {
      pacer.close();
      for (const port of ports) port.destroy();
    },
  };
  pacer.add({
    nowMs: 0,
    advance(toMs) {
      while (time.nowMs < toMs) {
        time.nowMs = Math.min(toMs, room.nowMs + STEP_MS);
        for (const { board } of rovers) board.advance(time.nowMs);
        if (time.nowMs < room.nowMs + STEP_MS) return;
        judge.step(floor.intentions);
        for (const { board } of rovers) board.sense();
      }
    },
  });
  for (const port of ports) await port.plug();
  return floor;
}
