/** Commands of the gateway: repeated until they are answered, and given up in the end. */
import { describe, expect, it } from 'vitest';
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
    say: (command) => void this.said.push({ atMs: this.schedule.nowMs, command }),
    repeatMs: 500,
  });

  ask(to = 2, verb: 'charge' | 'hold' | 'release' = 'charge', pad: string | null = null): number {
    void this.asked
      .ask(to, `r${to + 1}`, { verb, pad })
      .then((outcome) => this.outcomes.push(outcome));
    return this.said.at(-1)!.command.ticket;
  }

  answer(ticket: number, change: Partial<Reply> & { from?: number } = {}): boolean {
    const { from = 2, ...rest } = change;
    const reply: Reply = { kind: 'reply', to: SELF, ticket, error: new Uint8Array(), ...rest };
    return this.asked.answer(from, reply);
  }

  async run(ms: number): Promise<CommandOutcome[]> {
    this.schedule.run(this.schedule.nowMs + ms);
    for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
    return this.outcomes.splice(0);
  }
}

describe('a command', () => {
  it('is sent immediately, and resolves with its reply', async () => {
    const stage = new Stage();
    const ticket = stage.ask();
    expect(stage.said[0]!.command).toEqual({
      kind: 'command',
      to: 2,
      ticket,
      verb: utf8('charge'),
    });
    expect(await stage.run(400)).toEqual([]);
    expect(stage.answer(ticket)).toBe(true);
    expect(await stage.run(60_000)).toEqual([{ status: 'ok' }]);
    expect(stage.said).toHaveLength(1);
  });

  it('to release a pad that robots guard names the pad', () => {
    const stage = new Stage();
    stage.ask(2, 'release', 'p1');
    expect(stage.said[0]!.command.verb).toEqual(utf8('release p1'));
  });

  it('that is refused fails with the member’s error message', async () => {
    const stage = new Stage();
    stage.answer(stage.ask(), { error: utf8('the battery is full') });
    expect(await stage.run(0)).toEqual([{ status: 'error', error: 'the battery is full' }]);
  });

  it('is retried with the same ticket and a growing backoff, and then times out', async () => {
    const stage = new Stage();
    const ticket = stage.ask();
    expect(await stage.run(7499)).toEqual([]);
    expect(stage.said.map(({ atMs }) => atMs)).toEqual([0, 500, 1500, 3500]);
    expect(new Set(stage.said.map(({ command }) => command.ticket))).toEqual(new Set([ticket]));
    expect(await stage.run(1)).toMatchInlineSnapshot(`
      [
        {
          "error": "r3 did not reply over the radio within 8 s; it may not have received the command",
          "status": "error",
        },
      ]
    `);
    expect(stage.answer(ticket)).toBe(false);
    expect(await stage.run(60_000)).toEqual([]);
    expect(stage.said).toHaveLength(4);
  });

  it('with moved waits longer, because the pad first asks the robot', async () => {
    const stage = new Stage();
    const outcome = stage.asked.ask(2, 'p1', { verb: 'release', pad: null, moved: 'r1' });
    await stage.run(15_000);
    stage.answer(stage.said[0]!.command.ticket);
    expect(await outcome).toEqual({ status: 'ok' });
  });

  it('is matched to its reply by ticket, in any reply order', async () => {
    const stage = new Stage();
    const [first, second] = [stage.ask(2), stage.ask(2, 'hold')];
    expect(first).not.toBe(second);
    stage.answer(second, { error: utf8('second') });
    stage.answer(first);
    expect(await stage.run(0)).toEqual([{ status: 'error', error: 'second' }, { status: 'ok' }]);
  });
});

describe('a reply', () => {
  it.each([
    ['of another member', { from: 3 }],
    ['to another gateway', { to: 3 }],
    ['with another ticket', { ticket: 99 }],
  ])('%s is ignored', async (_, change) => {
    const stage = new Stage();
    const ticket = stage.ask();
    expect(stage.answer(ticket, change)).toBe(false);
    expect(await stage.run(0)).toEqual([]);
    expect(stage.answer(ticket)).toBe(true);
  });

  it('with invalid UTF-8 is decoded with replacement characters', async () => {
    const stage = new Stage();
    stage.answer(stage.ask(), { error: Uint8Array.of(0xff, 0x41) });
    expect(await stage.run(0)).toEqual([{ status: 'error', error: '\ufffdA' }]);
  });
});

it('commands beyond the pending limit are refused without being sent', async () => {
  const stage = new Stage();
  for (let count = 0; count < 64; count += 1) stage.ask(count % 8);
  stage.ask();
  expect(stage.said).toHaveLength(64);
  expect(await stage.run(0)).toMatchInlineSnapshot(`
    [
      {
        "error": "too many commands are waiting for the radio; try again later",
        "status": "error",
      },
    ]
  `);
});

it('stopping the gateway fails all pending commands, and nothing more is sent', async () => {
  const stage = new Stage();
  stage.ask();
  stage.asked.close();
  const stopped = await stage.run(60_000);
  expect(stopped).toMatchInlineSnapshot(`
    [
      {
        "error": "the gateway is stopping",
        "status": "error",
      },
    ]
  `);
  const [stopping] = stopped;
  void stage.asked
    .ask(2, 'r3', { verb: 'hold', pad: null })
    .then((outcome) => stage.outcomes.push(outcome));
  expect(await stage.run(60_000)).toEqual([stopping]);
  expect(stage.said).toHaveLength(1);
});
