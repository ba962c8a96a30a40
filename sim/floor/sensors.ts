/** What a rover senses, with the usual errors and with defects. */
import type { Readings } from '../../firmware/library/floor-link.ts';
import type { RandomStream } from '../world/random-stream.ts';
import { castRay, clamp, type Pose, type Scene, within, wrap } from './geometry.ts';
import type { Pack } from './pack.ts';

/** A dead contact switch stays open, and a dead gauge gives no value. */
export const SENSOR_DEFECTS = {
  isDocked: ['dead', 'noisy'],
  battery: ['dead', 'noisy'],
  position: ['noisy'],
} as const;

export type SensorName = keyof typeof SENSOR_DEFECTS;
export type SensorDefect = 'dead' | 'noisy';

interface Truth extends Pose {
  readonly pad: string | null;
  readonly pack: Pack;
}

export const RAYS = 24;
const RANGE = { reach: 1, noise: 0.005 } as const;
/** The pose wanders within these bounds, as that of a localization does. */
const POSE_ERRORS = [0.015, 0.015, 0.03] as const;
/** A noisy position is off by enough to miss a dock, and noisy contacts are open for this share of the time. */
const NOISE = { meters: 0.08, points: 8, open: 0.2 } as const;

export class Sensors {
  readonly defects = new Map<SensorName, SensorDefect>();
  readonly look: (isHigh: boolean) => Scene;
  private readonly truth: Truth;
  private readonly random: RandomStream;
  private readonly errors = [0, 0, 0];
  /** From -1 to 1, drawn at each step. */
  private noise = 0;

  constructor(truth: Truth, look: (isHigh: boolean) => Scene, random: RandomStream) {
    this.truth = truth;
    this.look = look;
    this.random = random;
  }

  get pose(): Pose {
    const { truth, errors } = this;
    const shift = this.defects.has('position') ? NOISE.meters : 0;
    return {
      at: [truth.at[0] + errors[0]! + shift, truth.at[1] + errors[1]!],
      heading: wrap(truth.heading + errors[2]!),
    };
  }

  get pad(): string | null {
    const defect = this.defects.get('isDocked');
    const isOpen = defect === 'dead' || (defect === 'noisy' && Math.abs(this.noise) < NOISE.open);
    return isOpen ? null : this.truth.pad;
  }

  get battery(): number | null {
    const [defect, { reading }] = [this.defects.get('battery'), this.truth.pack];
    if (defect === 'dead' || reading === null) return null;
    return defect ? clamp(Math.round(reading + NOISE.points * this.noise), 0, 100) : reading;
  }

  step(seconds: number): void {
    const { errors, random } = this;
    for (let axis = 0; axis < errors.length; axis += 1) {
      const max = POSE_ERRORS[axis]!;
      errors[axis] = clamp(
        errors[axis]! + random.between(-max, max) * Math.sqrt(seconds),
        -max,
        max,
      );
    }
    this.noise = random.between(-1, 1);
  }

  read(): Readings {
    const { truth, pose, random } = this;
    const scene = within(this.look(false), truth.at, RANGE.reach);
    const ranges: number[] = [];
    for (let ray = 0; ray < RAYS; ray += 1) {
      const angle = truth.heading + (2 * Math.PI * ray) / RAYS;
      const range = castRay(scene, truth.at, angle) - scene.radius;
      const noise = range < RANGE.reach ? random.between(-RANGE.noise, RANGE.noise) : 0;
      ranges.push(clamp(range + noise, 0, RANGE.reach));
    }
    const { pad, battery } = this;
    return {
      pose: [...pose.at, pose.heading],
      ranges,
      pad,
      battery,
      charging: truth.pack.isCharging,
    };
  }
}
