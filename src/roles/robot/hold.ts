/**
 * Whether a robot is on hold. An operator's hold survives restarts, and that of a shutdown does not.
 * A disabled robot is on hold, and also stands still wherever it is.
 */

import type { Notes } from '../../protocol/index.ts';

export class Hold {
  isOn: boolean;
  /** The hold survives a restart. */
  lasts: boolean;
  isDisabled: boolean;
  /** Only a statement has disabled the robot, so whatever ends its hold ends that too. */
  movedOnHold: boolean;

  constructor({ held, disabled, movedOnHold }: Notes) {
    this.isDisabled = !!disabled;
    this.movedOnHold = !!movedOnHold;
    this.lasts = !!(held || disabled);
    this.isOn = this.lasts;
  }

  begin(lasts: boolean): void {
    this.isOn = true;
    this.lasts ||= lasts;
  }

  disable(byStatement: boolean): void {
    this.begin(true);
    this.movedOnHold = byStatement && (this.movedOnHold || !this.isDisabled);
    this.isDisabled = true;
  }

  end(): void {
    this.isOn = false;
    this.lasts = false;
    this.isDisabled = false;
    this.movedOnHold = false;
  }
}
