/** Lets a program in another process drive each rover over a socket (docs/reference/floor.md). */
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { FloorPlan } from '../../firmware/library/floor-link.ts';
import { isObject, parseJson } from '../../src/common/json.ts';
import { type Intentions, NO_INTENTIONS } from './dock-watch.ts';
import { Judge } from './judge.ts';
import type { Layout } from './layout.ts';
import { BAD_REQUEST, isValidRequest, STEP_MS } from './request.ts';
import { Room, type RoomOptions } from './room.ts';
import type { Rover } from './rover.ts';

/** After a longer stall of this computer, the room pauses, because no program could have reacted. */
const MAX_CATCH_UP_MS = 60;

export class Floor {
  readonly room: Room;
  readonly judge: Judge;
  intentions: Intentions = NO_INTENTIONS;
  /** Whether any program has connected. */
  isUsed = false;
  private readonly folder: string;
  private readonly servers: Server[] = [];
  private readonly sockets = new Set<Socket>();
  private timer: NodeJS.Timeout | undefined;

  /** The sockets are created in `folder`. */
  static async open(options: RoomOptions, folder: string): Promise<Floor> {
    const floor = new Floor(options, folder);
    await floor.listen();
    return floor;
  }

  constructor(options: RoomOptions, folder: string) {
    this.room = new Room(options);
    this.judge = new Judge(this.room);
    this.folder = folder;
  }

  socketOf(robot: string): string {
    return join(this.folder, `${robot}.sock`);
  }

  async listen(): Promise<void> {
    for (const rover of this.room.rovers.values()) {
      const server = createServer((socket) => this.serve(rover, socket));
      this.servers.push(server);
      await once(server.listen(this.socketOf(rover.id)).unref(), 'listening');
    }
  }

  /** Runs in real time. `step` must advance the room by one step. */
  start(step: () => void = () => this.judge.step(this.intentions)): void {
    let steppedToMs = performance.now();
    const catchUp = async (): Promise<void> => {
      steppedToMs = Math.max(steppedToMs, performance.now() - MAX_CATCH_UP_MS);
      // Whatever a step has begun, such as opening a program, continues before the next one.
      for (; this.timer && steppedToMs + STEP_MS <= performance.now(); await nextTurn()) {
        steppedToMs += STEP_MS;
        step();
      }
    };
    this.timer = setInterval(catchUp, STEP_MS);
  }

  close(): void {
    clearInterval(this.timer);
    this.timer = undefined;
    for (const server of this.servers) server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private serve(rover: Rover, socket: Socket): void {
    const send = (message: object): boolean => socket.write(`${JSON.stringify(message)}\n`);
    this.isUsed = true;
    this.sockets.add(socket);
    // A motor controller's watchdog stops a robot whose program has died.
    socket
      .on('error', () => {})
      .on('close', () => {
        rover.drive(0, 0);
        this.sockets.delete(socket);
      });
    const plan = planOf(this.room.layout, rover.id);
    send(plan);
    createInterface({ input: socket })
      .on('error', () => {})
      .on('line', (line) => send(answer(rover, line, plan)));
  }
}

export function planOf({ docks, homes, radius }: Layout, robot: string): FloorPlan {
  const pads = [...docks].map(([id, { at, laneEnd }]) => [id, { place: at, laneEnd }] as const);
  return {
    docks: Object.fromEntries(pads.map(([id, { place }]) => [id, place[0]])),
    pads: Object.fromEntries(pads),
    home: homes.get(robot)!.at,
    radius,
  };
}

export function answer(rover: Rover, line: string, { pads }: FloorPlan): object {
  const request = parseJson(line);
  const id = isObject(request) && typeof request.id === 'number' ? request.id : undefined;
  if (!isValidRequest(request, pads)) return { id, ...BAD_REQUEST };
  if (!request.drive && !request.goTo) return { id, ...rover.sensors.read() };
  rover.obey(request);
  return { id };
}
