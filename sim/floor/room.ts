/** The walls, docks and rovers in the physics engine, seen from above. It has no clock of its own. */
import { Chain, type Contact, Polygon, World } from 'planck';
import { RandomStream } from '../world/random-stream.ts';
import { cornersOf, type Rectangle, type Scene, type Segment, sidesOf } from './geometry.ts';
import type { Layout } from './layout.ts';
import { Pack } from './pack.ts';
import { STEP_MS } from './request.ts';
import { Rover } from './rover.ts';

export interface RoomOptions {
  readonly layout: Layout;
  readonly seed: number;
  /** How much faster than real time the batteries drain and charge. */
  readonly speed: number;
  /** The range of the battery levels at the start. */
  readonly firstPercent?: readonly [min: number, max: number];
}

/** A rover has touched another, or with null a wall or an obstacle. */
export type Collision = readonly [rover: Rover, other: Rover | null];

/** For the batteries, and for all checks except collisions. */
export const SLOW_STEP_MS: number = 5 * STEP_MS;
/** Low enough that a queue forms within the first minute. */
const FIRST_PERCENT = [25, 36] as const;
const DOCK = Symbol('dock');

export class Room {
  readonly layout: Layout;
  readonly rovers = new Map<string, Rover>();
  nowMs = 0;
  /** The docks that give no charge. */
  readonly unpowered = new Set<string>();
  /** A rover moves less than its radius in a step, so it cannot pass through anything. */
  private readonly world = new World({ allowSleep: false, continuousPhysics: false });
  private readonly collisions: Collision[] = [];

  constructor({ layout, seed, speed, firstPercent = FIRST_PERCENT }: RoomOptions) {
    this.layout = layout;
    this.build();
    const high = [layout.room, ...layout.obstacles].flatMap(sidesOf);
    const all = [...high, ...[...layout.docks.values()].flatMap(({ body }) => sidesOf(body))];
    for (const id of layout.homes.keys()) {
      const random = new RandomStream(seed, `rover ${id}`);
      const pack = new Pack(random.between(...firstPercent), speed, random);
      const look = (isHigh: boolean): Scene => this.sceneFor(id, isHigh ? high : all);
      this.rovers.set(id, new Rover(id, { world: this.world, layout, pack, random, look }));
    }
    this.world.on('begin-contact', (contact) => this.noteContact(contact));
  }

  /** Advances by `STEP_MS`, and returns the collisions that have begun. */
  step(): Collision[] {
    this.nowMs += STEP_MS;
    let isMoving = false;
    for (const rover of this.rovers.values()) {
      const { pad, pack } = rover;
      if (this.nowMs % SLOW_STEP_MS === 0)
        pack.update(
          pad !== null && !this.unpowered.has(pad),
          rover.isDriven || rover.isWorking,
          this.nowMs,
        );
      if (rover.step(STEP_MS / 1000, this.nowMs)) isMoving = true;
    }
    if (isMoving) this.world.step(STEP_MS / 1000);
    if (isMoving) for (const rover of this.rovers.values()) rover.locate();
    return this.collisions.splice(0);
  }

  private sceneFor(id: string, sides: readonly Segment[]): Scene {
    const circles = [];
    for (const rover of this.rovers.values()) if (rover.id !== id) circles.push(rover.at);
    return { sides, circles, radius: this.layout.radius };
  }

  private noteContact(contact: Contact): void {
    const parts = [contact.getFixtureA().getUserData(), contact.getFixtureB().getUserData()];
    const [rover, other = null] = parts.filter((part) => part instanceof Rover);
    if (!parts.includes(DOCK)) this.collisions.push([rover!, other]);
  }

  private build(): void {
    const { room, obstacles, docks } = this.layout;
    const ground = this.world.createBody();
    const vertices = (box: Rectangle) => cornersOf(box).map(([x, y]) => ({ x, y }));
    ground.createFixture(new Chain(vertices(room), true));
    for (const box of obstacles) ground.createFixture(new Polygon(vertices(box)));
    for (const { body } of docks.values())
      ground.createFixture(new Polygon(vertices(body)), { userData: DOCK });
  }
}
