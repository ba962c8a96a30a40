/**
 * Polls a module's AUX pin, which is low while the module has data to send (E22-900T22S user
 * manual, 5.6.2). Node.js has no event for a change of a control line.
 *
 * A high pin means that the module's buffer is empty, not that the frame has left the antenna. The
 * transmit queue therefore also computes the air time, and waits for the later of the two.
 */

import type { Bench } from './driver.ts';
import type { InputLine } from './port.ts';

const LOOK_EVERY_MS = 5;
/** The pin falls some milliseconds after the first byte. */
const FIRST_LOOK_MS = 10;
/** Six seconds of polling. The transmit queue has moved on by then. */
const MOST_LOOKS = 1200;

export class AuxWatch {
  private readonly bench: Bench;
  private readonly line: InputLine;
  private readonly onIdle: () => void;
  /** The number of the frame being watched. Incrementing it cancels earlier polls. */
  private frame = 0;

  constructor(bench: Bench, line: InputLine, onIdle: () => void) {
    this.bench = bench;
    this.line = line;
    this.onIdle = onIdle;
  }

  /** An error message if the line cannot be read, otherwise null. */
  async trouble(): Promise<string | null> {
    if ((await this.bench.port.readLine(this.line)) !== null) return null;
    const name = this.line.toUpperCase();
    return `the port has no line ${name} to read AUX from; leave lines.aux out, or use a port with it`;
  }

  /** A frame was handed to the module. */
  sent(): void {
    this.frame += 1;
    this.lookAgain(this.frame, FIRST_LOOK_MS, 0);
  }

  end(): void {
    this.frame += 1;
  }

  private lookAgain(frame: number, inMs: number, looks: number): void {
    const { timeline } = this.bench;
    timeline.at(timeline.nowMs + inMs, () => void this.look(frame, looks));
  }

  private async look(frame: number, looks: number): Promise<void> {
    if (frame !== this.frame) return;
    const isLow = await this.bench.port.readLine(this.line);
    if (frame !== this.frame || looks >= MOST_LOOKS) return;
    if (isLow === false) this.onIdle();
    else this.lookAgain(frame, LOOK_EVERY_MS, looks + 1);
  }
}
