/** A round differential-drive robot: its wheels, its sensors and its battery. */
import { type Body, Circle, type Fixture, Vec2, type World } from 'planck';
import type { RandomStream } from '../world/random-stream.ts';
import { type Point, ROBOT_RADIUS } from './layout.ts';
import type { Pack } from './pack.ts';
import { type Part, touching } from './parts.ts';

/** What a program can sense (docs/reference/floor.md). */
export interface Readings {
  readonly pose: readonly [x: number, y: number, heading: number];
  readonly ranges: readonly number[];
  readonly pad: string | null;
  readonly battery: number | null;
  readonly charging: boolean;
}

const MASS_KG = 2;
const HALF_TRACK = 0.08;
const MAX_WHEEL_SPEED = 0.6;
/** In m/s². A wheel that is asked for more spins or skids. */
const GRIP = { min: 1.5, max: 3 } as const;
/** Even a wheel that grips covers up to this much less ground than it turns. */
const MAX_CREEP = 0.03;
const RANGE = { rays: 24, reach: 1, noise: 0.005 } as const;
/** The pose wanders within these bounds, as that of a localization does. */
const POSE_ERRORS = [0.015, 0.015, 0.03] as const;
/** In m/s and rad/s. */
const STILL = { speed: 0.01, turn: 0.1 } as const;

export class Rover {
  readonly id: string;
  readonly pack: Pack;
  /** The wheels turn without moving the robot. */
  isStuck = false;
  /** A lasting error of the sensed x coordinate, which makes the robot miss a dock. */
  poseOffset = 0;
  /** How often a person has put the robot down. */
  placements = 0;
  private readonly body: Body;
  private readonly hull: Fixture;
  private readonly nose: Fixture;
  private readonly wheels: { readonly y: number; readonly creep: number; speed: number }[];
  private errors: number[] = [0, 0, 0];
  private readonly random: RandomStream;

  constructor(world: World, id: string, [x, y]: Point, pack: Pack, random: RandomStream) {
    this.id = id;
    this.pack = pack;
    this.random = random;
    this.body = world.createDynamicBody({ position: { x, y }, angle: -Math.PI / 2 });
    this.hull = this.body.createFixture(new Circle(ROBOT_RADIUS), {
      density: MASS_KG / (Math.PI * ROBOT_RADIUS ** 2),
      userData: { kind: 'hull', id } satisfies Part,
    });
    this.nose = this.body.createFixture(new Circle({ x: ROBOT_RADIUS, y: 0 }, 0.005), {
      isSensor: true,
      userData: { kind: 'nose', id } satisfies Part,
    });
    this.wheels = [HALF_TRACK, -HALF_TRACK].map((y) => ({
      y,
      creep: random.between(0, MAX_CREEP),
      speed: 0,
    }));
  }

  get position(): Point {
    const { x, y } = this.body.getPosition();
    return [x, y];
  }

  get heading(): number {
    return this.body.getAngle();
  }

  get isStill(): boolean {
    const { body } = this;
    return (
      body.getLinearVelocity().length() < STILL.speed &&
      Math.abs(body.getAngularVelocity()) < STILL.turn
    );
  }

  /** Whether the wheels turn, which they also do while the robot is stuck. */
  get isDriven(): boolean {
    return this.wheels.some(({ speed }) => speed !== 0);
  }

  /** The dock whose contacts the robot closes. */
  get pad(): string | null {
    return touching(this.nose, 'plate')[0] ?? null;
  }

  /** The docks whose lanes any part of the robot is in. */
  get lanes(): string[] {
    return touching(this.hull, 'lane');
  }

  /** In m/s and rad/s. The motors keep these speeds until the next call. */
  drive(speed: number, turn: number): void {
    const scale = Math.min(1, MAX_WHEEL_SPEED / (Math.abs(speed) + Math.abs(turn) * HALF_TRACK));
    for (const wheel of this.wheels) wheel.speed = scale * speed - scale * turn * wheel.y;
  }

  place([x, y]: Point, heading: number): void {
    this.placements += 1;
    this.body.setTransform({ x, y }, heading);
    this.body.setLinearVelocity(Vec2.zero());
    this.body.setAngularVelocity(0);
  }

  sense(): Readings {
    const { body, errors, pack, pad } = this;
    const [x, y] = this.position;
    const heading = body.getAngle() + errors[2]!;
    return {
      pose: [
        x + errors[0]! + this.poseOffset,
        y + errors[1]!,
        Math.atan2(Math.sin(heading), Math.cos(heading)),
      ],
      ranges: Array.from({ length: RANGE.rays }, (_, at) =>
        this.range((2 * Math.PI * at) / RANGE.rays),
      ),
      pad,
      battery: pack.reading,
      charging: pack.isCharging,
    };
  }

  /** Applies the wheels' traction for the next step of the engine. */
  step(seconds: number, nowMs: number, areDocksPowered: boolean): void {
    const { body, wheels, pack, random } = this;
    pack.update(areDocksPowered && this.pad !== null, this.isDriven, nowMs);
    const isPowered = !this.isStuck && pack.percent > 0;
    const pushes = wheels.map(({ y, speed, creep }) => {
      const at = body.getWorldPoint({ x: 0, y });
      const rolling = body.getWorldVector({ x: isPowered ? speed * (1 - creep) : 0, y: 0 });
      const slip = rolling.sub(body.getLinearVelocityFromWorldPoint(at));
      return {
        at,
        impulse: slip.clamp(random.between(GRIP.min, GRIP.max) * seconds).mul(MASS_KG / 2),
      };
    });
    for (const { at, impulse } of pushes) body.applyLinearImpulse(impulse, at);
    this.errors = POSE_ERRORS.map((max, axis) => {
      const error = this.errors[axis]! + random.between(-max, max) * Math.sqrt(seconds);
      return Math.min(max, Math.max(-max, error));
    });
  }

  /** The distance from the hull to the next obstacle. */
  private range(angle: number): number {
    const { body } = this;
    const length = ROBOT_RADIUS + RANGE.reach;
    const end = body.getWorldPoint({ x: length * Math.cos(angle), y: length * Math.sin(angle) });
    let nearest = 1;
    body.getWorld().rayCast(body.getPosition(), end, (fixture, _point, _normal, fraction) => {
      if (!fixture.isSensor()) nearest = Math.min(nearest, fraction);
      return nearest;
    });
    if (nearest === 1) return RANGE.reach;
    const noise = this.random.between(-RANGE.noise, RANGE.noise);
    return Math.min(RANGE.reach, Math.max(0, nearest * length - ROBOT_RADIUS + noise));
  }
}
