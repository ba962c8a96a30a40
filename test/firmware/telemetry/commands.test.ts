/** Commands on their way to the role: by name, once each, and answered once. */
import { describe, expect, it, test, vi } from 'vitest';
import { Commands, orderOf, orderText } from '../../../firmware/telemetry/commands.ts';
import type { OrderName } from '../../../src/roles/member/orders.ts';
import type { RoleInput } from '../../../src/roles/role.ts';
import { rosterOf } from '../../src/protocol/stage.ts';

function make() {
  const fed: RoleInput[] = [];
  const answers: string[] = [];
  const commands = new Commands(rosterOf({ pads: 2 }), {
    feed: (input) => void fed.push(input),
    end: (end) => answers.push(end.how === 'travel' ? `goes to ${end.zone}` : 'stops'),
    prepareTravel: async (zone) => (zone === 'west' ? null : `there is no zone '${zone}'`),
  });
  const run = (verb: OrderName, pad: string | null, name: string, zone?: string) =>
    commands.run({ verb, pad, ...(zone ? { zone } : {}) }, (error) => {
      answers.push(`${name} ${error ?? 'ok'}`);
    });
  return { fed, commands, answers, run };
}

describe('a command', () => {
  it('to stop is answered before the member exits', () => {
    const { fed, answers, run } = make();
    run('stop', null, 'it');
    expect(answers).toEqual(['it ok', 'stops']);
    expect(fed).toEqual([]);
  });

  it('to travel stops the member once it is ready, and fails for an unknown zone', async () => {
    const { fed, answers, run } = make();
    run('travel', null, 'it', 'moon');
    await Promise.resolve();
    run('travel', null, 'it', 'west');
    await vi.waitFor(() => expect(answers).toHaveLength(3), { timeout: 30_000 });
    expect(answers).toEqual(["it there is no zone 'moon'", 'it ok', 'goes to west']);
    expect(fed).toEqual([]);
  });

  it('is passed to the role with a unique ticket and the pad index', () => {
    const { fed, run } = make();
    run('charge', null, 'first');
    run('release', 'p2', 'second');
    expect(fed).toEqual([
      { type: 'command', verb: 'charge', ticket: 1 },
      { type: 'command', verb: 'release', ticket: 2, pad: 1 },
    ]);
  });

  it('is answered exactly once, even if answers arrive out of order', () => {
    const { commands, answers, run } = make();
    run('charge', null, 'first');
    run('charge', null, 'second');
    commands.answered(2, 'the battery is full');
    commands.answered(1, null);
    commands.answered(1, 'again');
    commands.answered(9, 'nobody asked');
    expect(answers).toEqual(['second the battery is full', 'first ok']);
  });

  it('for an unknown pad never reaches the role', () => {
    const { fed, answers, run } = make();
    run('release', 'p9', 'it');
    run('release', 'r1', 'it');
    expect(fed).toEqual([]);
    expect(answers).toMatchInlineSnapshot(`
      [
        "it unknown pad p9; use one of p1, p2",
        "it unknown pad r1; use one of p1, p2",
      ]
    `);
  });
});

test('a command round-trips through its text form for the radio', () => {
  for (const order of [
    { verb: 'charge', pad: null },
    { verb: 'release', pad: null },
    { verb: 'release', pad: 'p1' },
    { verb: 'release', pad: null, moved: 'r1' },
    { verb: 'release', pad: 'p1', moved: 'r1' },
    { verb: 'charge', pad: 'p1' },
  ] as const)
    expect(orderOf(orderText(order))).toEqual(order);
  for (const text of ['', 'dance', 'lead p1', 'releasep1', 'moved', 'constructor'])
    expect(orderOf(text), text).toBeNull();
});
