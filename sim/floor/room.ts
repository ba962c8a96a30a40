/** The walls, docks and rovers in the physics engine, seen from above. It has no clock of its own. */
import { Box, Chain, World } from 'planck';
import { RandomStream } from '../world/random-stream.ts';
import { DOCK, LANE, type Layout, ROOM } from './layout.ts';
import { Pack } from './pack.ts';
import { type Part, partOf } from './parts.ts';
import { Rover } from './rover.ts';

export interface RoomOptions {
  readonly layout: Layout;
  readonly seed: number;
  /** How much faster than real time the batteries drain and charge. */
  readonly speed: number;
  /** The range of the battery levels at the start. */
  readonly firstPercent?: readonly [min: number, max: number];
}

/** A rover has touched another, or with null a wall. */
export type Collision = readonly [rover: Rover, other: Rover | null];

export const STEP_MS = 20;
/** The contacts close if the robot's nose is within about 4 cm of the dock's axis. */
const PLATE = { width: 0.05, depth: DOCK.depth + 0.01 } as const;
/** Low enough that a queue forms within the first minute. */
const FIRST_PERCENT = [25, 36] as const;

export class Room {
  readonly layout: Layout;
  readonly rovers = new Map<string, Rover>();
  nowMs = 0;
  areDocksPowered = true;
  private readonly world = new World({ allowSleep: false });
  private readonly collisions: Collision[] = [];

  constructor({ layout, seed, speed, firstPercent = FIRST_PERCENT }: RoomOptions) {
    this.layout = layout;
    this.build();
    for (const [id, home] of layout.homes) {
      const random = new RandomStream(seed, `rover ${id}`);
      const pack = new Pack(random.between(...firstPercent), speed, random);
      this.rovers.set(id, new Rover(this.world, id, home, pack, random));
    }
    this.world.on('begin-contact', (contact) => {
      const parts = [contact.getFixtureA(), contact.getFixtureB()].map(partOf);
      const [rover, other] = parts
        .filter(({ kind }) => kind === 'hull')
        .map(({ id }) => this.rovers.get(id)!);
      if (rover && (other || parts.some(({ kind }) => kind === 'wall')))
        this.collisions.push([rover, other ?? null]);
    });
  }

  /** Advances by `STEP_MS`, and returns the collisions that have begun. */
  step(): Collision[] {
    this.nowMs += STEP_MS;
    for (const rover of this.rovers.values())
      rover.step(STEP_MS / 1000, this.nowMs, this.areDocksPowered);
    this.world.step(STEP_MS / 1000);
    return this.collisions.splice(0);
  }

  private build(): void {
    const ground = this.world.createBody();
    const { width, depth } = ROOM;
    const corners = [
      { x: 0, y: 0 },
      { x: width, y: 0 },
      { x: width, y: depth },
      { x: 0, y: depth },
    ];
    ground.createFixture(new Chain(corners, true), {
      userData: { kind: 'wall', id: '' } satisfies Part,
    });
    for (const [id, x] of this.layout.docks) {
      const add = (kind: Part['kind'], wide: number, deep: number): unknown =>
        ground.createFixture(new Box(wide / 2, deep / 2, { x, y: deep / 2 }), {
          isSensor: kind !== 'dock',
          userData: { kind, id } satisfies Part,
        });
      add('dock', DOCK.width, DOCK.depth);
      add('plate', PLATE.width, PLATE.depth);
      add('lane', LANE.width, LANE.length);
    }
  }
}
