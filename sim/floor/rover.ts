/** A round differential-drive robot: its wheels, and where it truly is. */
import { type Body, Circle, Vec2, type World } from 'planck';
import type { FloorRequest } from '../../firmware/library/floor-link.ts';
import type { RandomStream } from '../world/random-stream.ts';
import { Autopilot } from './autopilot.ts';
import {
  distanceToRectangle,
  offset,
  type Point,
  type Pose,
  type Scene,
  seenFrom,
} from './geometry.ts';
import type { Layout } from './layout.ts';
import type { Pack } from './pack.ts';
import { Sensors } from './sensors.ts';

interface RoverParts {
  readonly world: World;
  readonly layout: Layout;
  readonly pack: Pack;
  readonly random: RandomStream;
  /** What the robot can see. A high sensor looks over the docks. */
  look(isHigh: boolean): Scene;
}

const MASS_KG = 2;
/** As a share of the diameter. */
const TRACK = 2 / 3;
/** In m/s². A wheel that is asked for more spins or skids. */
const GRIP = { min: 1.5, max: 3 } as const;
/** Even a wheel that grips covers up to this much less ground than it turns. */
const MAX_CREEP = 0.03;
/** In m/s and rad/s. */
const STILL = { speed: 0.01, turn: 0.1 } as const;
const AT_REST = 1e-6;
/** The contacts are sprung. */
const CONTACT_TRAVEL = 0.025;

export class Rover implements Pose {
  readonly id: string;
  readonly pack: Pack;
  readonly sensors: Sensors;
  at: Point = [0, 0];
  heading = 0;
  /** The dock whose contacts the robot closes. */
  pad: string | null = null;
  /** The docks whose lanes any part of the robot is in. */
  lanes: readonly string[] = [];
  /** The wheels turn without moving the robot. */
  isStuck = false;
  /** Its job drains the battery, even at a standstill. */
  isWorking = false;
  /** How often a person has put the robot down. */
  placements = 0;
  private readonly layout: Layout;
  private readonly body: Body;
  private readonly wheels: { readonly y: number; readonly creep: number; speed: number }[];
  private readonly autopilot: Autopilot;
  private readonly random: RandomStream;

  constructor(id: string, { world, layout, pack, random, look }: RoverParts) {
    const { radius, homes } = layout;
    const { at, heading } = homes.get(id)!;
    this.id = id;
    this.layout = layout;
    this.pack = pack;
    this.random = random;
    this.body = world.createDynamicBody({ position: { x: at[0], y: at[1] }, angle: heading });
    const density = MASS_KG / (Math.PI * radius ** 2);
    this.body.createFixture(new Circle(radius), { density, userData: this });
    this.body.setFixedRotation(layout.isOnRail);
    this.wheels = [1, -1].map((side) => ({
      y: side * TRACK * radius,
      creep: random.between(0, MAX_CREEP),
      speed: 0,
    }));
    this.sensors = new Sensors(this, look, random);
    this.autopilot = new Autopilot(layout, look);
    this.locate();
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
    return this.wheels[0]!.speed !== 0 || this.wheels[1]!.speed !== 0;
  }

  get isTouching(): boolean {
    for (let edge = this.body.getContactList(); edge; edge = edge.next)
      if (edge.contact.isTouching()) return true;
    return false;
  }

  /** In m/s and rad/s. The motors keep these speeds until the next call. */
  drive(speed: number, turn: number): void {
    this.autopilot.goal = null;
    this.steer(speed, turn);
  }

  /** Each from -1 to 1. */
  setPower(left: number, right: number): void {
    this.wheels[0]!.speed = left * this.layout.topSpeed;
    this.wheels[1]!.speed = right * this.layout.topSpeed;
  }

  obey({ drive, goTo }: FloorRequest): void {
    if (drive) this.drive(...drive);
    if (goTo) this.autopilot.goal = goTo;
  }

  place([x, y]: Point, heading: number): void {
    this.placements += 1;
    this.body.setTransform({ x, y }, heading);
    // The engine must run once, to find what the robot now touches.
    this.body.setLinearVelocity({ x: 2 * AT_REST, y: 0 });
    this.body.setAngularVelocity(0);
    this.locate();
  }

  /** Applies the wheels' traction for the next step of the engine. Returns whether the robot may move. */
  step(seconds: number, nowMs: number): boolean {
    const { body, pack, random, autopilot, sensors } = this;
    if (autopilot.goal !== null) this.steer(...autopilot.steer(this, sensors.pose, nowMs));
    sensors.step(seconds);
    const isPowered = !this.isStuck && pack.percent > 0;
    const [velocity, spin] = [body.getLinearVelocity(), body.getAngularVelocity()];
    if (!(isPowered && this.isDriven) && velocity.length() + Math.abs(spin) < AT_REST) return false;
    const [cos, sin] = [Math.cos(this.heading), Math.sin(this.heading)];
    const { x: vx, y: vy } = velocity;
    for (const { y, speed, creep } of this.wheels) {
      const ahead = (isPowered ? speed * (1 - creep) : 0) + spin * y;
      const slip = new Vec2(ahead * cos - vx, ahead * sin - vy);
      slip.clamp(random.between(GRIP.min, GRIP.max) * seconds).mul(MASS_KG / 2);
      body.applyLinearImpulse(slip, { x: this.at[0] - y * sin, y: this.at[1] + y * cos });
    }
    return true;
  }

  /** Takes the position from the engine. */
  locate(): void {
    const { docks, radius, dockTolerance } = this.layout;
    const { x, y } = this.body.getPosition();
    this.at = [x, y];
    this.heading = this.body.getAngle();
    this.pad = null;
    const lanes: string[] = [];
    for (const [id, dock] of docks) {
      if (distanceToRectangle(dock.lane, this.at) >= radius) continue;
      lanes.push(id);
      const [ahead, aside] = seenFrom(dock, offset(this, radius));
      if (Math.abs(ahead - radius) < CONTACT_TRAVEL && Math.abs(aside) < dockTolerance)
        this.pad = id;
    }
    this.lanes = lanes;
  }

  private steer(speed: number, turn: number): void {
    const fastest = Math.abs(speed) + Math.abs(turn) * this.wheels[0]!.y;
    const scale = Math.min(1, this.layout.topSpeed / fastest);
    for (const wheel of this.wheels) wheel.speed = scale * speed - scale * turn * wheel.y;
  }
}
