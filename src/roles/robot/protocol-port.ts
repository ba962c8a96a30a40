/** Separates the protocol's notices for a robot from its outputs for the driver. */
import {
  type Member,
  type MemberInput,
  type Notes,
  notesOf,
  type Output,
  type PadIndex,
} from '../../protocol/index.ts';
import type { MembershipAlarm } from '../member/membership-alarm.ts';
import { removalReply } from '../member/removal-order.ts';
import type { Step, View } from '../member/step.ts';
import type { RequestBook } from '../requests/request-book.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { DockingAlarms } from './docking-alarms.ts';
import type { Hold } from './hold.ts';
import type { LiveSituation } from './live-situation.ts';
import type { Overhearing } from './overhearing.ts';
import type { Parking } from './parking.ts';

/** News about the robot's own request, lease or stay, for a pad or a corridor. */
export type Notice =
  | Extract<Output, { do: 'named' | 'entered' | 'must-leave' | 'exited' | 'moved' }>
  | { readonly do: 'renewed'; readonly pad: PadIndex };

interface Parts {
  readonly step: Step;
  readonly member: Member;
  readonly situation: Pick<LiveSituation, 'noteNews'>;
  readonly overhearing: Pick<Overhearing, 'noteSent' | 'update'>;
  readonly membershipAlarm: Pick<MembershipAlarm, 'take'>;
  readonly hold: View<Hold, 'lasts' | 'isDisabled' | 'movedOnHold'>;
  readonly parking: View<Parking, 'by'>;
  readonly doubt: View<DockDoubt, 'isOpen'>;
  readonly dockingAlarms: View<DockingAlarms, 'crashes'>;
  readonly book: View<RequestBook, 'stored'>;
}

export class ProtocolPort {
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** Passes an output on to the driver. Returns the notice in it, if any. */
  forward(output: Output): Notice | null {
    const { step, situation, overhearing, membershipAlarm } = this.parts;
    if (!this.isRoutine(output)) situation.noteNews();
    if (output.do === 'send') overhearing.noteSent(output.message, step.nowMs);
    overhearing.update(step.nowMs);
    switch (output.do) {
      case 'named':
      case 'entered':
      case 'must-leave':
      case 'exited':
      case 'moved':
        return output;
      case 'removal-ended':
        step.emit(removalReply(this.parts.member, output));
        return null;
      case 'lease':
      case 'recall-ended':
        return null;
      case 'event': {
        const { event } = output;
        if (event.event !== 'alarm' || !membershipAlarm.take(event)) step.emit(output);
        return event.event === 'renew' ? { do: 'renewed', pad: event.pad } : null;
      }
      default:
        step.emit(output);
        return null;
    }
  }

  /** The input that brings the state file up to date, if it is not. */
  get unsavedNotes(): MemberInput | null {
    const { member, hold, parking, doubt, dockingAlarms, book } = this.parts;
    const saved = notesOf(member.facts.durable);
    const change: Notes = {
      held: hold.lasts || undefined,
      disabled: hold.isDisabled || undefined,
      movedOnHold: hold.movedOnHold || undefined,
      parked: parking.by === 'operator' || undefined,
      mayBeDocked: doubt.isOpen || undefined,
      dockCrashes: dockingAlarms.crashes || undefined,
      requests: book.stored,
    };
    for (const name in change)
      if (change[name as keyof Notes] !== saved[name as keyof Notes])
        return { type: 'notes', change };
    return null;
  }

  /** Heartbeats and renewals are nearly all outputs, and call for no decision. */
  private isRoutine(output: Output): boolean {
    if (output.do !== 'send') return output.do === 'event' && output.event.event === 'renew';
    const { message } = output;
    if (message.kind === 'enter') return !this.parts.member.isRenewalOverdue(message.pad);
    return message.kind === 'beat' || message.kind === 'hold';
  }
}
