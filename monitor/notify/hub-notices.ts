/** The notifications about the hub itself. They have no link, because its page has no such alarm. */

import { alarmFields } from '../view/alarm-records.ts';
import type { AlarmView } from '../view/view.ts';
import { createNotification, type Notification } from './notification.ts';

interface HubFacts {
  readonly swarm: string;
  readonly hub: string;
  /** What it means for charging if the hub is off, as a sentence. */
  readonly effect: string;
  wallMs(): number;
  newId(): string;
}

export class HubNotices {
  private readonly facts: HubFacts;

  constructor(facts: HubFacts) {
    this.facts = facts;
  }

  /** The sender cannot tell a failed hub from a failed internet connection. */
  offline(silenceMs: number): Notification {
    const minutes = silenceMs / 60_000;
    const time = minutes < 120 ? `${minutes} minutes` : `${Math.floor(minutes / 60)} hours`;
    const alarm = this.offlineAlarm();
    return this.create('raised', { ...alarm, text: `${alarm.text} for ${time}` });
  }

  back(): Notification {
    return this.create('cleared', this.offlineAlarm(), `The hub ${this.facts.hub} is back.`);
  }

  unmonitored(reason: string): Notification {
    return this.create('raised', {
      ...alarmFields('hub-unmonitored', null),
      text: `You will not be notified if the hub ${this.facts.hub} fails`,
      effects: [`ntfy cannot keep a message for that case: ${reason}`],
      mend: 'Correct that, or add a target with "format: ping" (docs/run/notifications.md).',
    });
  }

  private offlineAlarm(): Omit<AlarmView, 'sinceMs'> {
    const { hub, effect } = this.facts;
    return {
      ...alarmFields('hub-offline', null),
      text: `The hub ${hub} has not been heard from`,
      effects: [
        effect.replace(/\.$/, ''),
        'If it has only lost its internet connection, charging continues',
        'It cannot send other alarms here until it is back',
      ],
      mend: `Check the power and network of ${hub}.`,
    };
  }

  private create(
    event: 'raised' | 'cleared',
    alarm: Omit<AlarmView, 'sinceMs'>,
    note?: string,
  ): Notification {
    const { swarm, wallMs, newId } = this.facts;
    const atMs = wallMs();
    const groups = [{ cause: { ...alarm, sinceMs: atMs }, consequences: [] }];
    return createNotification({ id: newId(), event, swarm, atMs, groups, note });
  }
}
