/** Whether a robot is on hold. An operator's hold survives restarts, and that of a shutdown does not. */
export class Hold {
  isOn: boolean;
  /** The hold survives a restart. */
  lasts: boolean;

  constructor(isSaved: boolean) {
    this.isOn = isSaved;
    this.lasts = isSaved;
  }

  begin(lasts: boolean): void {
    this.isOn = true;
    this.lasts ||= lasts;
  }

  end(): void {
    this.isOn = false;
    this.lasts = false;
  }
}
