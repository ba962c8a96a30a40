/** The notifications about the hub itself. They have no link, because its page has no such alarm. */

import { randomUUID } from 'node:crypto';
import { alarmFields } from '../view/alarm-records.ts';
import type { AlarmView } from '../view/view.ts';
import { createNotification, type Notification } from './notification.ts';

/** `effect` is what it means for charging if the hub is off, as a sentence. */
export function hubNotices(swarm: string, hub: string, effect: string) {
  const create = (
    event: 'raised' | 'cleared',
    alarm: Omit<AlarmView, 'sinceMs'>,
    note?: string,
  ) => {
    const atMs = Date.now();
    const groups = [{ cause: { ...alarm, sinceMs: atMs }, consequences: [] }];
    return createNotification({ id: randomUUID(), event, swarm, atMs, groups, note });
  };
  const offline = {
    ...alarmFields('hub-offline', null),
    text: `The hub ${hub} has not been heard from`,
    effects: [
      effect.replace(/\.$/, ''),
      'If it has only lost its internet connection, charging continues',
      'It cannot send other alarms here until it is back',
    ],
    mend: `Check the power and network of ${hub}.`,
  };
  return {
    /** The sender cannot tell a failed hub from a failed internet connection. */
    offline(silenceMs: number): Notification {
      const minutes = silenceMs / 60_000;
      const time = minutes < 120 ? `${minutes} minutes` : `${Math.floor(minutes / 60)} hours`;
      return create('raised', { ...offline, text: `${offline.text} for ${time}` });
    },
    back: (): Notification => create('cleared', offline, `The hub ${hub} is back.`),
    unmonitored: (reason: string): Notification =>
      create('raised', {
        ...alarmFields('hub-unmonitored', null),
        text: `You will not be notified if the hub ${hub} fails`,
        effects: [`ntfy cannot keep a message for that case: ${reason}`],
        mend: 'Correct that, or add a target with "format: ping" (docs/run/notifications.md).',
      }),
  };
}
