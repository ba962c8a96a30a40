/** Whether a robot has been sent home: it does not work, and charges as an idle robot does. */

export type ParkedBy = 'operator' | 'schedule';

export class Parking {
  private isCommanded: boolean;
  /** An operator can end a schedule window early, which does not affect the next one. */
  private window: 'open' | 'ended' | null = null;

  constructor(isSaved: boolean) {
    this.isCommanded = isSaved;
  }

  get by(): ParkedBy | null {
    if (this.isCommanded) return 'operator';
    return this.window === 'open' ? 'schedule' : null;
  }

  get isOn(): boolean {
    return this.by !== null;
  }

  command(isParked: boolean): void {
    this.isCommanded = isParked;
  }

  noteSchedule(parks: boolean): void {
    this.window = parks ? (this.window ?? 'open') : null;
  }

  endWindow(): void {
    this.window &&= 'ended';
  }
}
