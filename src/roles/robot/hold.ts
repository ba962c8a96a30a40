/**
 * Whether a robot is on hold. An operator's hold survives restarts, and that of a shutdown does not.
 * A disabled robot is on hold, and also stands still wherever it is.
 */

export class Hold {
  isOn: boolean;
  /** The hold survives a restart. */
  lasts: boolean;
  isDisabled: boolean;

  constructor(isSaved: boolean, isDisabled: boolean) {
    this.isDisabled = isDisabled;
    this.lasts = isSaved || isDisabled;
    this.isOn = this.lasts;
  }

  begin(lasts: boolean): void {
    this.isOn = true;
    this.lasts ||= lasts;
  }

  disable(): void {
    this.begin(true);
    this.isDisabled = true;
  }

  end(): void {
    this.isOn = false;
    this.lasts = false;
    this.isDisabled = false;
  }
}
