/**
 * The layout and wiring of docs/start/rover.md, on the floor with physics. Each rover has an emulated
 * Arduino behind a serial port, and only that chip's motor pins move it.
 */

import { join } from 'node:path';
import { realTimeline } from '../../../firmware/platform/timeline.ts';
import { CHEMISTRIES } from '../../../hardware/board/chemistry.ts';
import { firmwareHex } from '../../../sim/emulators/board/index.ts';
import type { FirmwareName } from '../../../sim/emulators/board/mcu/firmware.ts';
import { Pacer } from '../../../sim/emulators/board/mcu/pace.ts';
import type { World } from '../../../sim/emulators/board/physics/world.ts';
import { BoardPort } from '../../../sim/emulators/board/port.ts';
import { VirtualBoard } from '../../../sim/emulators/board/virtual-board.ts';
import type { Inputs, Outputs, Wiring } from '../../../sim/emulators/board/wiring/wiring.ts';
import type { Intentions } from '../../../sim/floor/index.ts';
import { Judge } from '../../../sim/floor/judge.ts';
import { layOut, type Point, ROBOT_RADIUS } from '../../../sim/floor/layout.ts';
import { Room, STEP_MS } from '../../../sim/floor/room.ts';
import type { Rover } from '../../../sim/floor/rover.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';

/** In meters. */
const TAPE = { width: 0.05, trunk: 0.6, radius: 0.6, angle: (50 * Math.PI) / 180, straight: 1 };
const STRIP = { from: 0.25, to: 0.85, aside: 0.09 };
const SENSOR = { ahead: 0.1, aside: 0.025, spot: 0.01, recess: 0.04 };
const WHEELS = { halfTrack: 0.08, fullSpeed: 0.6, leastDuty: 0.08 };
const SLICE_MS = 4;

const SIDES: Record<string, number> = { r1: 1, r2: -1 };
const DOCK_X = layOut(2, 1).docks.get('p1')!;

type Segment = readonly [from: Point, to: Point];

/** A point on the straight part of a branch, and to its outer side. */
function onBranch(side: number, along: number, aside = 0): Point {
  const { trunk, radius, angle } = TAPE;
  const [sin, cos] = [Math.sin(angle), Math.cos(angle)];
  const x = radius * (1 - cos) + along * sin + aside * cos;
  return [DOCK_X + side * x, trunk + radius * sin + along * cos - aside * sin];
}

function tapeOf(side: number): Segment[] {
  const { trunk, radius, angle, straight } = TAPE;
  const curve = Array.from({ length: 11 }, (_, step): Point => {
    const turned = (angle * step) / 10;
    return [DOCK_X + side * radius * (1 - Math.cos(turned)), trunk + radius * Math.sin(turned)];
  });
  const points: Point[] = [[DOCK_X, 0], ...curve, onBranch(side, straight)];
  return [
    ...points.slice(1).map((to, index): Segment => [points[index]!, to]),
    [onBranch(side, STRIP.from, STRIP.aside), onBranch(side, STRIP.to, STRIP.aside)],
  ];
}

const SEGMENTS = Object.values(SIDES).flatMap(tapeOf);

/** The share of a sensor's spot that lies on tape. */
function darkness([x, y]: Point): number {
  const distances = SEGMENTS.map(([[x0, y0], [x1, y1]]) => {
    const [dx, dy] = [x1 - x0, y1 - y0];
    const part = clamp(((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy));
    return Math.hypot(x - x0 - part * dx, y - y0 - part * dy);
  });
  return clamp(0.5 + (TAPE.width / 2 - Math.min(...distances)) / SENSOR.spot);
}

function clamp(share: number): number {
  return Math.min(1, Math.max(0, share));
}

class RoverWiring implements Wiring {
  readonly devices = new Map();
  /** The signed duty cycles of the left and the right motor. */
  duties = [0, 0];
  /** The times at which both have become zero. */
  readonly stoppedAtMs: number[] = [];
  private readonly rover: Rover;
  private readonly room: Room;
  private readonly random: RandomStream;

  constructor(rover: Rover, room: Room, seed: number) {
    this.rover = rover;
    this.room = room;
    this.random = new RandomStream(seed, `sensors of ${rover.id}`);
  }

  outputs(pins: Outputs | null): void {
    const duty = (pwm: string, direction: string): number =>
      pins === null ? 0 : pins.duty(pwm) * (pins.level(direction) === 'high' ? 1 : -1) || 0;
    const isOn = () => this.duties.some((one) => one !== 0);
    const wasOn = isOn();
    this.duties = [duty('D5', 'D4'), duty('D6', 'D7')];
    if (wasOn && !isOn()) this.stoppedAtMs.push(this.room.nowMs);
    const [left, right] = this.duties.map((one) =>
      Math.abs(one) < WHEELS.leastDuty ? 0 : one * WHEELS.fullSpeed,
    ) as [number, number];
    this.rover.drive((left + right) / 2, (right - left) / (2 * WHEELS.halfTrack));
  }

  inputs(pins: Inputs): void {
    const { rover, random } = this;
    const side = SIDES[rover.id]!;
    const setVolts = (pin: string, volts: number) =>
      pins.setVolts(pin, Math.max(0, volts + random.between(-0.005, 0.005)));
    const tapeVolts = (ahead: number) => 0.5 + 3.9 * darkness(this.at(ahead, side * SENSOR.aside));
    pins.drive('D8', rover.pad === null ? null : 'low');
    pins.drive('D9', darkness(this.at(0, side * STRIP.aside)) > 0.5 ? 'high' : 'low');
    setVolts('A0', this.batteryVolts() / 3);
    setVolts('A1', tapeVolts(SENSOR.ahead));
    setVolts('A2', tapeVolts(-SENSOR.ahead));
    // A Sharp GP2Y0A41 gives about 10 V divided by the centimeters, and less beyond its range.
    setVolts('A3', 0.05 + 0.1 / this.range(1));
    setVolts('A4', 0.05 + 0.1 / this.range(-1));
  }

  private at(ahead: number, left: number): Point {
    const { position, heading } = this.rover;
    const [sin, cos] = [Math.sin(heading), Math.cos(heading)];
    return [position[0] + ahead * cos - left * sin, position[1] + ahead * sin + left * cos];
  }

  /** The sensor looks over the dock, at the wall behind it or at the other rover. */
  private range(direction: number): number {
    const { rover, room } = this;
    const [x, y] = this.at(direction * (ROBOT_RADIUS - SENSOR.recess), 0);
    const [dx, dy] = [direction * Math.cos(rover.heading), direction * Math.sin(rover.heading)];
    const others = [...room.rovers.values()].filter((other) => other !== rover);
    const hits = others.flatMap(({ position }) => {
      const [toX, toY] = [position[0] - x, position[1] - y];
      const [ahead, aside] = [toX * dx + toY * dy, toX * dy - toY * dx];
      const isSeen = ahead > 0 && Math.abs(aside) < ROBOT_RADIUS;
      return isSeen ? ahead - Math.sqrt(ROBOT_RADIUS ** 2 - aside ** 2) : [];
    });
    return Math.max(SENSOR.recess, Math.min(2, dy < 0 ? -y / dy : 2, ...hits));
  }

  private batteryVolts(): number {
    const { millivolts, liftMillivolts } = CHEMISTRIES['lithium-ion'].typical;
    const { percent, isCharging } = this.rover.pack;
    const above = Math.max(
      1,
      millivolts.findIndex(([level]) => level >= percent),
    );
    const [[low, lowMv], [high, highMv]] = [millivolts[above - 1]!, millivolts[above]!];
    const resting = lowMv + ((highMv - lowMv) * (percent - low)) / (high - low);
    const step = isCharging ? liftMillivolts : this.rover.isDriven ? -liftMillivolts / 2 : 0;
    return (2 * (resting + step)) / 1000;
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
  const room = new Room({ layout: layOut(2, 1), ...options });
  const judge = new Judge(room);
  const pacer = new Pacer({ timeline: realTimeline(), everyMs: SLICE_MS });
  const time = { nowMs: 0, advance() {} };
  const rovers = [...room.rovers.values()].map((rover) => {
    const side = SIDES[rover.id]!;
    rover.place(onBranch(side, 0.4), -Math.PI / 2 - side * TAPE.angle);
    const wiring = new RoverWiring(rover, room, options.seed);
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
    intentions: { wants: new Map(), alarmed: new Set() } as Intentions,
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
