/** Holds the reply to a command until what the command has changed is on disk. */
import { ORDERS, type RoleInput } from '../roles/index.ts';

type Command = RoleInput & { readonly type: 'command' };

export class Replies {
  /** The last save that a stored command caused. A repeated command causes none, but needs it too. */
  private needed = 0;
  private saved = 0;
  private diskError: string | null = null;
  /** A stored command is being executed. */
  private isStoring = false;
  /** The stored commands without a reply, by ticket. Some get theirs only in a later step. */
  private readonly open = new Map<number, Command>();
  private waiting: readonly (Command & { readonly needs: number })[] = [];
  private readonly send: (ticket: number, error: string | null) => void;

  constructor(send: (ticket: number, error: string | null) => void) {
    this.send = send;
  }

  noteInput(input: RoleInput): void {
    const { type } = input;
    this.isStoring = type === 'command' && !!(ORDERS[input.verb].isStored ?? input.charge?.inMs);
    if (type === 'command' && this.isStoring) this.open.set(input.ticket, input);
    if (type !== 'disk') return;
    this.diskError = input.report.error;
    this.flush();
  }

  noteSave(save: number): void {
    if (this.isStoring) this.needed = save;
  }

  noteSaved(save: number): void {
    this.saved = Math.max(this.saved, save);
    this.flush();
  }

  reply(ticket: number, error: string | null): void {
    const { open, needed } = this;
    const command = open.get(ticket);
    open.delete(ticket);
    this.isStoring = false;
    if (error !== null || !command) this.send(ticket, error);
    else this.waiting = [...this.waiting, { ...command, needs: needed }];
    this.flush();
  }

  private flush(): void {
    const { waiting, saved, diskError } = this;
    this.waiting = waiting.filter(({ needs }) => needs > saved && diskError === null);
    for (const { ticket, verb, needs } of waiting) {
      if (needs <= saved) this.send(ticket, null);
      else if (diskError !== null)
        this.send(
          ticket,
          `the ${verb} is in effect, but will not survive a restart, because the disk has failed`,
        );
    }
  }
}
