/** Roost's commands as the work program reads them. Roost makes way itself, so they have no permit. */

import type { BodyCommand, WayPermit } from '../../src/roles/index.ts';
import { orderOf } from '../program/messages.ts';

export const COMMAND_TOPIC = { topic: 'roost', type: 'std_msgs/msg/String' } as const;

export class CommandTopic {
  private last: { readonly text: string; readonly permit: string } | null = null;
  private readonly unsent: string[] = [];
  private readonly pads: readonly string[];
  private readonly publish: (text: string) => void;

  constructor(pads: readonly string[], publish: (text: string) => void) {
    this.pads = pads;
    this.publish = publish;
  }

  /** Queues the command, and returns true, unless only its permit is new. */
  add({ makeWay, next, ...command }: BodyCommand & WayPermit): boolean {
    const text = JSON.stringify(orderOf(command, this.pads));
    const permit = `${makeWay} ${next}`;
    const isNews = text !== this.last?.text || permit === this.last.permit;
    // The role repeats a `stop` without its `resume`.
    this.last = { text: command.do === 'stop' ? JSON.stringify({ do: 'stop' }) : text, permit };
    if (isNews) this.unsent.push(text);
    return isNews;
  }

  flush(): void {
    for (const text of this.unsent.splice(0)) this.publish(text);
  }

  /** A new connection has no latched message. */
  reset(): void {
    this.last = null;
    this.unsent.length = 0;
  }
}
