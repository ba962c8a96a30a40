/**
 * Calls a program's `isInLane`, and keeps the verdict on it. The motors may use that common name for
 * something else, so no failure raises an alarm.
 */

import { createHash } from 'node:crypto';
import { errorMessage } from '../../src/common/format.ts';
import { GLITCH_MS, type StepReport } from '../../src/roles/index.ts';
import type { TimePorts } from '../../src/runtime/ports.ts';
import type { SavedText } from './saved-text.ts';

export interface LanePorts extends TimePorts {
  /** What the function has returned on a pad, perhaps in an earlier run. */
  readonly laneVerdict: SavedText;
  warn(text: string): void;
}

const PROVEN = 'proven';
const REFUTED = 'it has returned false on a pad; it is tried again once its code has changed';

export class Lane {
  private isProven: boolean;
  private readonly ports: LanePorts;
  private readonly onError: (error: unknown) => void;
  private readonly refutation: string;
  private call: (() => unknown) | null;
  private isRunning = false;
  private dueAtMs = 0;
  private hasWarned = false;

  constructor(motors: object, ports: LanePorts, onError: (error: unknown) => void) {
    const method = findMethod(motors, 'isInLane');
    this.ports = ports;
    this.onError = onError;
    this.call = method && (() => method.call(motors));
    this.refutation = `refuted ${createHash('sha256').update(String(method)).digest().readUInt32BE()}`;
    this.isProven = ports.laneVerdict.text === PROVEN;
    if (method === null) return;
    if (method.length > 0) this.ignore('it must have no parameters');
    else if (ports.laneVerdict.text === this.refutation) this.ignore(REFUTED);
  }

  get state(): StepReport['lane'] {
    return this.call && (this.isProven ? 'proven' : 'untried');
  }

  /** Resolves within a glitch's time, with null if the answer is unknown. */
  async read(): Promise<boolean | null> {
    const { clock, makeTimer } = this.ports;
    if (this.isRunning || clock.nowMs() < this.dueAtMs) return null;
    const timeout = Promise.withResolvers<null>();
    const timer = makeTimer(() => {
      if (!this.isProven) this.ignore(`it has not returned within ${GLITCH_MS / 1000} s`);
      timeout.resolve(null);
    });
    timer.set(clock.nowMs() + GLITCH_MS);
    const answer = await Promise.race([this.run(), timeout.promise]);
    timer.set(null);
    return answer;
  }

  noteVerdict(wasRight: boolean): void {
    this.isProven = wasRight;
    this.ports.laneVerdict.save(wasRight ? PROVEN : this.refutation);
    if (!wasRight) this.ignore(REFUTED);
  }

  private async run(): Promise<boolean | null> {
    this.isRunning = true;
    try {
      const result = (await this.call?.()) ?? null;
      if (result === null || typeof result === 'boolean') return result;
      this.ignore(`it has returned a value of type ${typeof result}; return true, false or null`);
    } catch (error) {
      this.onError(error);
      this.dueAtMs = this.ports.clock.nowMs() + GLITCH_MS;
      this.warnOnce(`isInLane() failed, so it is unknown: ${errorMessage(error)}`);
    } finally {
      this.isRunning = false;
    }
    return null;
  }

  private ignore(reason: string): void {
    this.call = null;
    this.warnOnce(`Roost ignores isInLane(): ${reason}`);
  }

  private warnOnce(text: string): void {
    if (!this.hasWarned) this.ports.warn(text);
    this.hasWarned = true;
  }
}

/** Runs no getter, which may throw or use a port. */
function findMethod(owner: object | null, name: string): (() => unknown) | null {
  if (owner === null) return null;
  const property = Object.getOwnPropertyDescriptor(owner, name);
  if (property === undefined) return findMethod(Object.getPrototypeOf(owner), name);
  return typeof property.value === 'function' ? property.value : null;
}
