/** Adds the permission to make way to a body's commands, and keeps that permission current. */
import type { PadIndex } from '../../protocol/index.ts';
import type { BodyCommand, WayPermit } from '../body.ts';
import type { Step } from '../member/step.ts';
import { type Facts, mayMakeWay } from './guards.ts';
import type { SituationView } from './live-situation.ts';

interface Parts extends Facts {
  readonly step: Step;
  readonly situation: SituationView;
}

export class Way {
  /** The last command without its permit; null before the first. */
  private command: BodyCommand | null = null;
  private permit: WayPermit = {};
  /** The pad that the robot has last dealt with; null while it has only worked since the start. */
  private pad: PadIndex | null = null;
  private readonly parts: Parts;
  /** Any pad that the robot fits. */
  private readonly anyPad: PadIndex;

  constructor(parts: Parts, anyPad: PadIndex) {
    this.anyPad = anyPad;
    this.parts = parts;
  }

  /** The body stands wherever it happened to stop. */
  get isUnmadeAtRest(): boolean {
    const { place, way, activity } = this.parts.situation.report;
    if (place !== 'away' || way === 'made') return false;
    const isStopped = this.command?.do === 'wait' || this.command?.do === 'stop';
    return isStopped || way === 'failed' || activity === 'idle';
  }

  send(command: BodyCommand): void {
    if ('pad' in command) this.pad = command.pad;
    else if (command.do !== 'work') this.pad ??= this.parts.occupancy.pad ?? this.anyPad;
    // `resume` and `moved` are one-time events.
    this.command = command.do === 'stop' ? { do: 'stop' } : command;
    this.permit = this.currentPermit();
    this.parts.step.emit({ do: 'body', command: { ...command, ...this.permit } });
  }

  /** Repeats the last command if its permit has changed. */
  update(): void {
    const { makeWay, next } = this.currentPermit();
    if (makeWay !== this.permit.makeWay || next !== this.permit.next) this.send(this.command!);
  }

  private currentPermit(): WayPermit {
    const { command, pad, parts } = this;
    const { way, place, fault } = parts.situation.report;
    if (way === undefined || command === null || pad === null) return {};
    if (command.do === 'approach' || command.do === 'leave') return {};
    if (place !== 'away' || fault !== null || !mayMakeWay(parts)) return {};
    const isNext = command.do === 'wait' && parts.situation.outlookOf(pad).before === 0;
    return { makeWay: pad, ...(isNext && { next: true }) };
  }
}
