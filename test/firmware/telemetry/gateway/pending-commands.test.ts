/** Commands of the gateway: repeated until they are answered, and given up in the end. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { CommandOutcome } from '../../../../firmware/telemetry/command.ts';
import { PendingCommands } from '../../../../firmware/telemetry/gateway/pending-commands.ts';
import { Schedule } from '../../../../sim/world/schedule.ts';
import { utf8 } from '../../../../src/wire/bytes.ts';
import type { Command, Reply } from '../../../../src/wire/service-frames.ts';

const SELF = 8;

class Stage {
  readonly schedule = new Schedule();
  readonly said: { readonly atMs: number; readonly command: Command }[] = [];
  readonly outcomes: CommandOutcome[] = [];
  readonly asked = new PendingCommands({
    self: SELF,
    timeline: this.schedule,
    times: { commandEveryMs: 500, commandWithinMs: 7500 },
    wake: () => this.isFree && this.send(),
  });
  isFree = true;

  send(): void {
    const command = this.asked.next();
    if (command) this.said.push({ atMs: this.schedule.nowMs, command });
  }

  ask(to = 2, verb: 'charge' | 'hold' | 'release' = 'charge', pad: string | null = null): number {
    this.asked.ask(to, `r${to + 1}`, { verb, pad }, (outcome) => this.outcomes.push(outcome));
    return this.said.at(-1)?.command.ticket ?? 0;
  }

  answer(ticket: number, change: Partial<Reply> & { from?: number } = {}): boolean {
    const { from = 2, ...rest } = change;
    const reply: Reply = { kind: 'reply', to: SELF, ticket, error: new Uint8Array(), ...rest };
    return this.asked.answer(from, reply);
  }

  run(ms: number): CommandOutcome[] {
    this.schedule.run(this.schedule.nowMs + ms);
    return this.outcomes.splice(0);
  }
}

let stage: Stage;
beforeEach(() => {
  stage = new Stage();
});

describe('a command', () => {
  it('is sent immediately, and resolves with its reply', () => {
    const ticket = stage.ask();
    expect(stage.said[0]!.command).toEqual({
      kind: 'command',
      to: 2,
      ticket,
      verb: utf8('charge'),
    });
    expect(stage.run(400)).toEqual([]);
    expect(stage.answer(ticket)).toBe(true);
    expect(stage.run(60_000)).toEqual([{ status: 'ok' }]);
    expect(stage.said).toHaveLength(1);
  });

  it('to release a pad that robots guard names the pad', () => {
    stage.ask(2, 'release', 'p1');
    expect(stage.said[0]!.command.verb).toEqual(utf8('release p1'));
  });

  it('that is refused fails with the member’s error message', () => {
    stage.answer(stage.ask(), { error: utf8('the battery is full') });
    expect(stage.run(0)).toEqual([{ status: 'error', error: 'the battery is full' }]);
  });

  it('is retried with the same ticket and a growing backoff, and then times out', () => {
    const ticket = stage.ask();
    expect(stage.run(7499)).toEqual([]);
    expect(stage.said.map(({ atMs }) => atMs)).toEqual([
      0, 500, 1125, 1875, 2750, 3750, 4875, 6125,
    ]);
    expect(new Set(stage.said.map(({ command }) => command.ticket))).toEqual(new Set([ticket]));
    expect(stage.run(1)).toMatchInlineSnapshot(`
      [
        {
          "error": "r3 did not reply over the radio within 8 s; it may not have received the command",
          "status": "error",
        },
      ]
    `);
    expect(stage.answer(ticket)).toBe(false);
    expect(stage.run(60_000)).toEqual([]);
    expect(stage.said).toHaveLength(8);
  });

  it('waits for the reply to an earlier one for the same member, but not for a probe', () => {
    stage.asked.probe(2);
    const first = stage.ask(2);
    stage.ask(2, 'hold');
    const verbs = () => stage.said.map(({ command }) => Buffer.from(command.verb).toString());
    expect(verbs()).toEqual(['', 'charge']);
    stage.answer(first);
    expect(verbs()).toEqual(['', 'charge', 'hold']);
  });

  it('for a silent member takes turns with those for the others', () => {
    stage.isFree = false;
    for (const to of [0, 1, 2]) stage.ask(to);
    for (let turn = 0; turn < 6; turn += 1) {
      stage.run(600);
      stage.send();
    }
    expect(stage.said.map(({ command }) => command.to)).toEqual([0, 1, 2, 0, 1, 2]);
  });
});

describe('a reply', () => {
  it.each([
    ['of another member', { from: 3 }],
    ['to another gateway', { to: 3 }],
    ['with another ticket', { ticket: 99 }],
  ])('%s is ignored', (_, change) => {
    const ticket = stage.ask();
    expect(stage.answer(ticket, change)).toBe(false);
    expect(stage.run(0)).toEqual([]);
    expect(stage.answer(ticket)).toBe(true);
  });

  it('with invalid UTF-8 is decoded with replacement characters', () => {
    stage.answer(stage.ask(), { error: Uint8Array.of(0xff, 0x41) });
    expect(stage.run(0)).toEqual([{ status: 'error', error: '\ufffdA' }]);
  });
});

it('commands beyond the pending limit are refused without being sent', () => {
  for (let count = 0; count < 64; count += 1) stage.ask(count % 8);
  stage.ask();
  expect(stage.said).toHaveLength(8);
  expect(stage.run(0)).toMatchInlineSnapshot(`
    [
      {
        "error": "too many commands are waiting for the radio; try again later",
        "status": "error",
      },
    ]
  `);
});

it('stopping the gateway fails all pending commands, and nothing more is sent', () => {
  stage.ask();
  stage.asked.close();
  const stopped = stage.run(60_000);
  expect(stopped).toMatchInlineSnapshot(`
    [
      {
        "error": "the gateway is stopping",
        "status": "error",
      },
    ]
  `);
  const [stopping] = stopped;
  stage.ask(2, 'hold');
  expect(stage.run(60_000)).toEqual([stopping]);
  expect(stage.said).toHaveLength(1);
});
