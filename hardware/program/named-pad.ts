/**
 * Interprets the `pad` key of a program's reports. The name is common, so a
 * program may use it for something else, such as the name of its dock or its home pad.
 */

import type { PadIndex } from '../../src/protocol/index.ts';
import { forLog } from './report-text.ts';

export class NamedPad {
  private readonly pads: readonly string[];
  private readonly warn: (text: string) => void;
  private id: string | null = null;
  /** What the program named while it was on no pad. */
  private idWhileAway: string | null = null;
  /** The pad of the current turn. */
  private destination: string | null = null;
  private wasAway = false;
  /** The first name decides whether the program uses the key as documented. */
  private usesPadIds: boolean | null = null;

  constructor(pads: readonly string[], warn: (text: string) => void) {
    this.pads = pads;
    this.warn = warn;
  }

  /** The pad under the robot, or null if the program has not identified it. */
  get pad(): PadIndex | null {
    const { id, destination } = this;
    // A name that the program also reports elsewhere does not prove a docking at the wrong pad.
    const isLeftOver = destination !== null && id !== destination && id === this.idWhileAway;
    return id === null || isLeftOver || !this.pads.includes(id) ? null : this.pads.indexOf(id);
  }

  /** Describes an unknown name from a program that otherwise reports pad IDs. */
  get problem(): string | null {
    const { id, pads } = this;
    if (!this.usesPadIds || id === null || pads.includes(id)) return null;
    return `the program reports an unknown pad "${forLog(id)}"; use one of: ${pads.join(', ')}`;
  }

  /** `id` is undefined if the report has no `pad`. `isAway` takes the report into account. */
  hear(id: string | null | undefined, isAway: boolean): void {
    if (typeof id === 'string' && this.usesPadIds === null) this.learnUse(id);
    if (id !== undefined) this.id = id;
    if (isAway && (id !== undefined || !this.wasAway)) this.idWhileAway = id ?? null;
    if (isAway) this.destination = null;
    this.wasAway = isAway;
  }

  /** The robot has reported `away`, so the pad that it named no longer applies. */
  clear(): void {
    this.id = null;
  }

  approach(pad: PadIndex): void {
    this.id = null;
    this.destination = this.pads[pad]!;
  }

  private learnUse(id: string): void {
    this.usesPadIds = this.pads.includes(id);
    if (this.usesPadIds) return;
    const fix = `use one of ${this.pads.join(', ')}, or rename the key`;
    this.warn(`the program reports the unknown pad "${forLog(id)}", which Roost ignores; ${fix}`);
  }
}
