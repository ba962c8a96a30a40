/** Dispatches commands from any source to a member's role. Each is answered exactly once. */

import type { Roster } from '../../src/protocol/index.ts';
import { ORDER_NAMES, ORDERS, PAD_ORDERS, type RoleInput } from '../../src/roles/index.ts';
import type { Command } from './command.ts';
import { MEMBER_FORM, memberOrderOf } from './member-order.ts';

/** The part of a command that the member needs to execute it. */
export type BareCommand = Pick<Command, 'verb' | 'pad' | 'change' | 'zone' | 'moved' | 'charge'>;

/**
 * The form sent over the radio: `charge`, `release p1`, `member remove r3`, `travel hall-2`. A
 * release with `moved` is `moved r1` or `moved r1 p1`, and a request is `ask LEVEL MS NAME`, with 0
 * or nothing for an absent part.
 */
export function orderText({ verb, pad, change, zone, moved, charge }: BareCommand): string {
  if (charge) return `ask ${charge.to ?? 0} ${charge.inMs ?? 0} ${charge.transaction ?? ''}`;
  const name = moved === undefined ? verb : `moved ${moved}`;
  const about = pad ?? change ?? zone ?? null;
  return about === null ? name : `${name} ${about}`;
}

/** Returns null if the text is not a valid order. */
export function orderOf(text: string): BareCommand | null {
  const [, moved, pad = null] = /^moved (\S+)(?: (.+))?$/.exec(text) ?? [];
  if (moved !== undefined) return { verb: 'release', pad, moved };
  const [, to, inMs, name] = /^ask (100|\d\d?) (\d{1,9}) (\S*)$/.exec(text) ?? [];
  if (to !== undefined) {
    const charge = {
      to: Number(to) || null,
      inMs: Number(inMs) || null,
      transaction: name || null,
    };
    return { verb: 'charge', pad: null, charge };
  }
  const verb = ORDER_NAMES.find((one) => text === one || text.startsWith(`${one} `));
  if (verb === undefined) return null;
  if (text === verb) return { verb, pad: null };
  const about = text.slice(verb.length + 1);
  const { needs } = ORDERS[verb];
  if (needs) return { verb, pad: null, [needs]: about };
  return PAD_ORDERS.includes(verb) ? { verb, pad: about } : null;
}

/** Why a command stops the member: permanently, or to continue in another zone. */
export type CommandedEnd =
  { readonly how: 'for-good' } | { readonly how: 'travel'; readonly zone: string };

interface CommandPorts {
  /** Gives the role an input. */
  feed(input: RoleInput): void;
  /** Stops the member gracefully. */
  end(end: CommandedEnd): void;
  /** Returns null if the member may stop here to continue in that zone, or an error message. */
  prepareTravel(zone: string): Promise<string | null>;
}

export class Commands {
  private readonly roster: Roster;
  private readonly ports: CommandPorts;
  /** Callbacks that await an answer, by ticket. */
  private readonly waiting = new Map<number, (error: string | null) => void>();
  private lastTicket = 0;

  constructor(roster: Roster, ports: CommandPorts) {
    this.roster = roster;
    this.ports = ports;
  }

  /** Executes an order. `done` is called once, with null or an error message. */
  run(command: BareCommand, done: (error: string | null) => void): void {
    const { verb, pad, change, zone, moved, charge } = command;
    const index = pad === null ? null : this.roster.pads.findIndex(({ id }) => id === pad);
    if (index === -1) {
      const pads = this.roster.pads.map(({ id }) => id).join(', ');
      done(`unknown pad ${pad}; use one of ${pads}`);
      return;
    }
    const member = change ? memberOrderOf(change) : undefined;
    if (member === null) {
      done(`invalid membership change "${change}"; use ${MEMBER_FORM}`);
      return;
    }
    if (verb === 'stop') {
      // Answer first, while the member can still send.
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
      ...(moved === undefined ? {} : { moved }),
      ...(charge && { charge }),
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
}
