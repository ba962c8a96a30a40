/** Commands over the radio: carried out once each, answered as often as asked, and only the gateway's. */
import { beforeEach, describe, expect, it } from 'vitest';
import { orderText } from '../../../../../firmware/telemetry/commands.ts';
import { CommandReceiver } from '../../../../../firmware/telemetry/gateway/reports/command-receiver.ts';
import { utf8 } from '../../../../../src/wire/bytes.ts';
import type { Command, Reply } from '../../../../../src/wire/service-frames.ts';

const SELF = 2;
const GATEWAY = 8;

class Stage {
  readonly obeyed: string[] = [];
  readonly replies: Reply[] = [];
  readonly pending: ((error: string | null) => void)[] = [];
  /** Answered at once, unless it is to wait. */
  error: string | null = null;
  waits = false;
  readonly obeying = new CommandReceiver({
    self: SELF,
    gateway: GATEWAY,
    say: (reply) => void this.replies.push(reply),
    obey: (order, done) => {
      this.obeyed.push(orderText(order));
      if (this.waits) this.pending.push(done);
      else done(this.error);
    },
  });

  hear(ticket: number, verb = 'charge', change: Partial<Command> = {}, from = GATEWAY, boot = 1) {
    const command: Command = { kind: 'command', to: SELF, ticket, verb: utf8(verb), ...change };
    return this.obeying.hear(from, boot, command);
  }

  said(): string[] {
    return this.replies
      .splice(0)
      .map(({ ticket, error }) => `${ticket} ${new TextDecoder().decode(error) || 'ok'}`);
  }
}

let stage: Stage;
beforeEach(() => {
  stage = new Stage();
});

describe('a command', () => {
  it.each(['charge', 'release', 'hold', 'resume'])('%s is carried out and answered', (verb) => {
    expect(stage.hear(1, verb)).toBe(true);
    expect(stage.obeyed).toEqual([verb]);
    expect(stage.replies).toEqual([
      { kind: 'reply', to: GATEWAY, ticket: 1, error: new Uint8Array() },
    ]);
  });

  it('that is repeated is answered again, and carried out once', () => {
    for (let time = 0; time < 4; time += 1) stage.hear(7);
    expect(stage.obeyed).toEqual(['charge']);
    expect(stage.said()).toEqual(['7 ok', '7 ok', '7 ok', '7 ok']);
  });

  it('that is repeated while it is carried out is answered when it is done', () => {
    stage.waits = true;
    stage.hear(7);
    stage.hear(7);
    expect(stage.said()).toEqual([]);
    stage.pending[0]!('the battery is full');
    stage.pending[0]!(null);
    expect(stage.said()).toEqual(['7 the battery is full']);
    stage.hear(7);
    expect(stage.said()).toEqual(['7 the battery is full']);
    expect(stage.obeyed).toHaveLength(1);
  });

  it('with a different ticket counts as a new command', () => {
    stage.hear(1);
    stage.hear(2);
    stage.hear(1);
    expect(stage.obeyed).toHaveLength(2);
    expect(stage.said()).toEqual(['1 ok', '2 ok', '1 ok']);
  });

  it('that reuses a ticket after a gateway restart is new, and the old reply is dropped', () => {
    stage.waits = true;
    stage.hear(1);
    stage.hear(1, 'hold', {}, GATEWAY, 2);
    expect(stage.obeyed).toEqual(['charge', 'hold']);
    stage.pending[0]!('too late');
    expect(stage.said()).toEqual([]);
    stage.pending[1]!(null);
    expect(stage.said()).toEqual(['1 ok']);
    expect(stage.hear(9, 'charge', {}, GATEWAY, 1)).toBe(false);
  });

  it('that is unknown is answered, even if it is not valid text', () => {
    stage.hear(1, 'dance');
    stage.hear(2, '', { verb: Uint8Array.of(0xff, 0xfe) });
    stage.hear(3, 'constructor');
    stage.hear(4, 'lead p1');
    stage.hear(5, 'releasep1');
    expect(stage.obeyed).toEqual([]);
    const error = 'unknown command; this member may need an update';
    expect(stage.said()).toEqual([1, 2, 3, 4, 5].map((ticket) => `${ticket} ${error}`));
  });

  it('may name a pad that is to be released', () => {
    stage.hear(1, 'release p1');
    expect(stage.obeyed).toEqual(['release p1']);
  });

  it('with the wrong recipient or sender is neither executed nor answered', () => {
    expect(stage.hear(1, 'charge', { to: 3 })).toBe(false);
    expect(stage.hear(1, 'charge', {}, 1)).toBe(false);
    expect([stage.obeyed, stage.replies]).toEqual([[], []]);
  });
});

it('an old ticket that was evicted is not executed again', () => {
  for (let ticket = 1; ticket <= 40; ticket += 1) stage.hear(ticket);
  stage.said();
  for (let ticket = 1; ticket <= 40; ticket += 1) stage.hear(ticket);
  expect(stage.obeyed).toHaveLength(40);
  // Those that are remembered are answered again.
  expect(stage.said()).toHaveLength(32);
});

it('a long reply is truncated at a character boundary', () => {
  stage.error = 'x'.repeat(63) + 'é'.repeat(40);
  stage.hear(1);
  expect(stage.replies[0]!.error).toEqual(utf8('x'.repeat(63)));
  stage.error = '⚡'.repeat(40);
  stage.hear(2);
  expect(new TextDecoder('utf-8', { fatal: true }).decode(stage.replies[1]!.error)).toBe(
    '⚡'.repeat(21),
  );
  stage.error = 'y'.repeat(64);
  stage.hear(3);
  expect(stage.replies[2]!.error).toHaveLength(64);
});
