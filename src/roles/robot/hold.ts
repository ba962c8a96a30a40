/**
 * Whether a robot is on hold. An operator's hold survives restarts, and that of a shutdown does not.
 * A disabled robot is on hold, and also stands still wherever it is.
 */

type SavedHold = Partial<Record<'held' | 'disabled' | 'movedOnHold', boolean | undefined>>;

export class Hold {
  isOn: boolean;
  /** The hold survives a restart. */
  lasts: boolean;
  isDisabled: boolean;
  /** Only a statement has disabled the robot, so whatever ends its hold ends that too. */
  wasMoved: boolean;

  constructor({ held = false, disabled = false, movedOnHold = false }: SavedHold) {
    this.isDisabled = disabled;
    this.wasMoved = movedOnHold;
    this.lasts = held || disabled;
    this.isOn = this.lasts;
  }

  begin(lasts: boolean): void {
    this.isOn = true;
    this.lasts ||= lasts;
  }

  disable(byStatement: boolean): void {
    this.begin(true);
    this.wasMoved = byStatement && (this.wasMoved || !this.isDisabled);
    this.isDisabled = true;
  }

  end(): void {
    this.isOn = false;
    this.lasts = false;
    this.isDisabled = false;
    this.wasMoved = false;
  }
}
