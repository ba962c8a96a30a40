/**
 * A robot's position on a one-dimensional track: its distance from a pad's contacts.
 *
 * The last stretch is the mouth of the pad, which fits only one robot. There the robot touches the
 * contacts and then reaches an end stop. A misaligned robot passes beside the contacts. The work
 * area is at the far end.
 */

/** The contacts touch below this distance. */
export const CONTACT_MM = 3;
/** Beyond this distance the robot is clear of the pad. */
export const MOUTH_MM = 20;

/** Outside, in a pad's mouth and aligned with the contacts, or in the mouth but beside them. */
export type DockState =
  | { readonly at: 'outside' }
  | { readonly at: 'pad'; readonly pad: string }
  | { readonly at: 'beside'; readonly pad: string };

/** The outcome of reaching a pad's mouth. */
export type Entrance = Exclude<DockState, { at: 'outside' }> | { readonly at: 'blocked' };

interface TrackOptions {
  /** The distance to the work area. */
  readonly lengthMm: number;
  /**
   * Decides which pad the robot enters, and how. Called again on each speed update while blocked.
   */
  readonly enter: () => Entrance;
}

/** The tolerance for rounding errors that accumulate over many steps. */
const EPSILON_MM = 1e-9;

export class Track {
  readonly lengthMm: number;
  stand: DockState = { at: 'outside' };
  distanceMm: number;
  /** Whether the robot is pushing against another one that occupies the pad. */
  bumps = false;
  private readonly enter: () => Entrance;
  /** In millimetres per millisecond, positive towards the pad. */
  private speed = 0;
  private isTouching = false;

  constructor({ lengthMm, enter }: TrackOptions) {
    this.lengthMm = lengthMm;
    this.enter = enter;
    this.distanceMm = lengthMm;
  }

  /** The pad whose contacts the robot touches, or null. */
  get touches(): string | null {
    return this.stand.at === 'pad' && this.isTouching ? this.stand.pad : null;
  }

  /** Whether the robot is stalled against another robot or the end stop. */
  get isHeld(): boolean {
    return this.bumps || (this.speed > 0 && this.stand.at === 'pad' && this.distanceMm === 0);
  }

  /** Must be set repeatedly, because a blocked mouth may have become free. */
  set speedMmPerMs(towardsPad: number) {
    this.speed = towardsPad;
    if (towardsPad <= 0) this.bumps = false;
    else if (this.stand.at === 'outside' && this.distanceMm <= MOUTH_MM + EPSILON_MM) this.pass();
  }

  /** The time until the robot reaches the next mark on the track, or infinity. */
  get untilNextMs(): number {
    const { distanceMm: mm, speed } = this;
    if (speed === 0 || this.bumps) return Number.POSITIVE_INFINITY;
    const marks = [0, CONTACT_MM, MOUTH_MM].filter((mark) =>
      speed > 0 ? mark < mm - EPSILON_MM : mark > mm + EPSILON_MM,
    );
    const next = speed > 0 ? marks.at(-1) : marks[0];
    return next === undefined ? Number.POSITIVE_INFINITY : Math.abs((mm - next) / speed);
  }

  /** Drives for at most `untilNextMs`. */
  advance(ms: number): void {
    if (this.speed === 0 || this.bumps) return;
    const moved = this.distanceMm - this.speed * ms;
    this.distanceMm = Math.min(this.lengthMm, Math.max(0, snapped(moved)));
    // Exactly at the edge, an arriving robot touches and a leaving one does not.
    this.isTouching =
      this.distanceMm < CONTACT_MM || (this.distanceMm === CONTACT_MM && this.speed > 0);
    if (this.distanceMm !== MOUTH_MM) return;
    if (this.speed < 0) this.stand = { at: 'outside' };
    else if (this.stand.at === 'outside') this.pass();
  }

  /** Moves a working robot away from or towards the pads, but never into a mouth. */
  wander(mm: number): void {
    if (this.stand.at !== 'outside') return;
    this.distanceMm = Math.min(this.lengthMm, Math.max(MOUTH_MM, this.distanceMm + mm));
  }

  /** Places the robot on a pad by hand, or in the work area if `pad` is null. */
  put(pad: string | null): void {
    this.bumps = false;
    this.stand = pad === null ? { at: 'outside' } : { at: 'pad', pad };
    this.distanceMm = pad === null ? this.lengthMm : 0;
    this.isTouching = pad !== null;
  }

  private pass(): void {
    const entrance = this.enter();
    this.bumps = entrance.at === 'blocked';
    if (entrance.at !== 'blocked') this.stand = entrance;
  }
}

/** Snaps a distance to a mark that it misses only by rounding. */
function snapped(mm: number): number {
  const mark = [0, CONTACT_MM, MOUTH_MM].find((near) => Math.abs(mm - near) <= EPSILON_MM);
  return mark ?? mm;
}
