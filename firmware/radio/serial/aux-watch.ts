/**
 * Polls a module's AUX pin, which is low while the module has data to send (E22-900T22S user
 * manual, 5.6.2). Node.js has no event for a change of a control line.
 *
 * A high pin means that the module's buffer is empty, not that the frame has left the antenna. The
 * transmit queue therefore also computes the air time, and waits for the later of the two.
 */

import type { SetupContext } from './driver.ts';
import type { InputLine } from './port.ts';

const POLL_INTERVAL_MS = 5;
/** The pin falls some milliseconds after the first byte. */
const FIRST_POLL_MS = 10;
/** Six seconds of polling. The transmit queue has moved on by then. */
const MAX_POLLS = 1200;

export class AuxWatch {
  private readonly context: SetupContext;
  private readonly line: InputLine;
  private readonly onIdle: () => void;
  /** The number of the frame being watched. Incrementing it cancels earlier polls. */
  private frame = 0;

  constructor(context: SetupContext, line: InputLine, onIdle: () => void) {
    this.context = context;
    this.line = line;
    this.onIdle = onIdle;
  }

  /** An error message if the line cannot be read, otherwise null. */
  async checkLine(): Promise<string | null> {
    if ((await this.context.port.readLine(this.line)) !== null) return null;
    const name = this.line.toUpperCase();
    return `cannot read AUX: the serial port has no ${name} line; remove lines.aux, or use an adapter that has this line`;
  }

  /** A frame was handed to the module. */
  sent(): void {
    this.frame += 1;
    this.schedulePoll(this.frame, FIRST_POLL_MS, 0);
  }

  end(): void {
    this.frame += 1;
  }

  private schedulePoll(frame: number, inMs: number, polls: number): void {
    const { timeline } = this.context;
    timeline.at(timeline.nowMs + inMs, () => void this.poll(frame, polls));
  }

  private async poll(frame: number, polls: number): Promise<void> {
    if (frame !== this.frame) return;
    const isLow = await this.context.port.readLine(this.line);
    if (frame !== this.frame || polls >= MAX_POLLS) return;
    if (isLow === false) this.onIdle();
    else this.schedulePoll(frame, POLL_INTERVAL_MS, polls + 1);
  }
}
