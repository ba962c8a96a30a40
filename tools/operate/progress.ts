/** Names the members that a command for the whole fleet still waits for behind a gateway. */

import { say } from '../cli/say.ts';

const EVERY_MS = 2000;

export class Progress {
  private readonly awaited = new Set<string>();
  private readonly timer: NodeJS.Timeout;
  private total = 0;
  private shown = '';

  constructor(verb: string) {
    this.timer = setInterval(() => {
      const { awaited, total } = this;
      const text = `${verb}: ${total - awaited.size} of ${total} done; waiting for ${[...awaited].join(', ')}`;
      if (text !== this.shown) say(text);
      this.shown = text;
    }, EVERY_MS);
  }

  expect(labels: readonly string[]): void {
    for (const label of labels) this.awaited.add(label);
    this.total += labels.length;
  }

  finish(label: string): void {
    this.awaited.delete(label);
  }

  close(): void {
    clearInterval(this.timer);
  }
}
