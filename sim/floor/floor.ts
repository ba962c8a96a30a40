/** Runs a room in real time, and lets a program drive each rover over a socket (docs/reference/floor.md). */
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import * as z from 'zod';
import type { Intentions } from './dock-watch.ts';
import { Judge } from './judge.ts';
import { Room, type RoomOptions, STEP_MS } from './room.ts';
import type { Rover } from './rover.ts';

const REQUEST = z.object({
  id: z.number().optional(),
  drive: z.tuple([z.number(), z.number()]).optional(),
});
const BAD_REQUEST = {
  error: 'send {} or {"drive":[SPEED,TURN]}, with finite numbers in m/s and rad/s',
};
/** After a longer stall of this computer, the room pauses, because no program could have reacted. */
const MAX_CATCH_UP_MS = 60;

export class Floor {
  readonly room: Room;
  readonly judge: Judge;
  intentions: Intentions = { wants: new Map(), alarmed: new Set() };
  /** Whether any program has connected. */
  isUsed = false;
  private readonly folder: string;
  private readonly servers: Server[] = [];
  private readonly sockets = new Set<Socket>();
  private timer: NodeJS.Timeout | undefined;

  /** The sockets are created in `folder`. */
  static async open(options: RoomOptions, folder: string): Promise<Floor> {
    const floor = new Floor(options, folder);
    for (const rover of floor.room.rovers.values()) {
      const server = createServer((socket) => floor.serve(rover, socket));
      floor.servers.push(server);
      await once(server.listen(floor.socketOf(rover.id)), 'listening');
    }
    return floor;
  }

  private constructor(options: RoomOptions, folder: string) {
    this.room = new Room(options);
    this.judge = new Judge(this.room);
    this.folder = folder;
  }

  socketOf(robot: string): string {
    return join(this.folder, `${robot}.sock`);
  }

  start(): void {
    let steppedToMs = performance.now();
    this.timer = setInterval(() => {
      const nowMs = performance.now();
      steppedToMs = Math.max(steppedToMs, nowMs - MAX_CATCH_UP_MS);
      for (; steppedToMs + STEP_MS <= nowMs; steppedToMs += STEP_MS)
        this.judge.step(this.intentions);
    }, STEP_MS);
  }

  close(): void {
    clearInterval(this.timer);
    for (const server of this.servers) server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private serve(rover: Rover, socket: Socket): void {
    const { docks, homes } = this.room.layout;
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
    send({ docks: Object.fromEntries(docks), home: homes.get(rover.id) });
    createInterface({ input: socket })
      .on('error', () => {})
      .on('line', (line) => send(answer(rover, line)));
  }
}

export function answer(rover: Rover, line: string): object {
  try {
    const { id, drive } = REQUEST.parse(JSON.parse(line));
    if (!drive) return { id, ...rover.sense() };
    rover.drive(...drive);
    return { id };
  } catch {
    return BAD_REQUEST;
  }
}
