/** Commands to the role of a member, from wherever they come: each is answered once. */

import type { PadIndex, Roster } from '../../src/protocol/index.ts';
import { ORDER_NAMES, ORDERS, PAD_ORDERS } from '../../src/roles/orders.ts';
import type { RoleInput } from '../../src/roles/role.ts';
import type { Command } from './command.ts';
import { MEMBER_FORM, memberOrderOf } from './member-order.ts';

/** What of a command the member itself needs. */
export type Order = Pick<Command, 'verb' | 'pad' | 'change' | 'zone'>;

/** An order as the air has it: `charge`, `release p1`, `member remove r3`, `travel hall-2`. */
export function orderText({ verb, pad, change, zone }: Order): string {
  const about = pad ?? change ?? zone ?? null;
  return about === null ? verb : `${verb} ${about}`;
}

/** Null for what is none. */
export function orderOf(text: string): Order | null {
  const verb = ORDER_NAMES.find((one) => text === one || text.startsWith(`${one} `));
  if (verb === undefined) return null;
  if (text === verb) return { verb, pad: null };
  const about = text.slice(verb.length + 1);
  const { needs } = ORDERS[verb];
  if (needs) return { verb, pad: null, [needs]: about };
  return PAD_ORDERS.includes(verb) ? { verb, pad: about } : null;
}

/** A member ends here on command: for good, or to go on in another zone. */
export type CommandedEnd =
  | { readonly how: 'for-good' }
  | { readonly how: 'travel'; readonly zone: string };

export interface CommandPorts {
  /** Gives the role an input. */
  feed(input: RoleInput): void;
  /** Ends the member in order. */
  end(end: CommandedEnd): void;
  /** Null when the member may end here, to go on in that zone; else why not, in plain words. */
  prepareTravel(zone: string): Promise<string | null>;
}

export class Commands {
  private readonly roster: Roster;
  private readonly ports: CommandPorts;
  /** Who waits for an answer, by ticket. */
  private readonly waiting = new Map<number, (error: string | null) => void>();
  private lastTicket = 0;

  constructor(roster: Roster, ports: CommandPorts) {
    this.roster = roster;
    this.ports = ports;
  }

  /** Has it carried out; `done` is called once, with null or with why not. */
  run({ verb, pad, change, zone }: Order, done: (error: string | null) => void): void {
    const index = pad === null ? null : this.padOf(pad);
    if (index === -1) {
      const pads = this.roster.pads.map(({ id }) => id).join(', ');
      done(`no pad has the id ${pad}; there are ${pads}`);
      return;
    }
    const member = change ? memberOrderOf(change) : undefined;
    if (member === null) {
      done(`${change} is no change of the members: ${MEMBER_FORM}`);
      return;
    }
    if (verb === 'stop') {
      // The answer leaves while there is somebody to say it.
      done(null);
      this.ports.end({ how: 'for-good' });
      return;
    }
    if (verb === 'travel') {
      void this.travel(zone ?? '', done);
      return;
    }
    this.lastTicket += 1;
    const ticket = this.lastTicket;
    this.waiting.set(ticket, done);
    this.ports.feed({
      type: 'command',
      verb,
      ticket,
      ...(index === null ? {} : { pad: index }),
      ...(member === undefined ? {} : { member }),
    });
  }

  /** The role has answered. */
  answered(ticket: number, error: string | null): void {
    const done = this.waiting.get(ticket);
    this.waiting.delete(ticket);
    done?.(error);
  }

  private async travel(zone: string, done: (error: string | null) => void): Promise<void> {
    const why = await this.ports.prepareTravel(zone);
    done(why);
    if (why === null) this.ports.end({ how: 'travel', zone });
  }

  private padOf(id: string): PadIndex | -1 {
    return this.roster.pads.findIndex((pad) => pad.id === id);
  }
}
