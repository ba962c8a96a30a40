/** The command `charge` powers a pad without a lease, to wake a robot whose battery is empty. */

import { expect, it } from 'vitest';
import * as msg from '../protocol/messages.ts';
import { fence, LAN } from '../protocol/stage.ts';
import { padActor } from './stage.ts';

const command = (verb: 'charge' | 'release' | 'hold') =>
  ({ type: 'command', verb, ticket: 1 }) as const;
const ENTER = msg.enter(fence(5, 10));
const ready = (contact = true, fault: string | null = null) =>
  padActor(contact, fault).wait(10_000);

it.each(['release', 'hold'] as const)('%s switches off a pad that is waking a robot', (verb) => {
  const pad = ready().step(command('charge'));
  expect(pad.take(/^power on/)).toEqual([`power on until ${pad.now + LAN.leaseMs}`]);
  expect(pad.step(command(verb)).take(/^(power|reply)/)).toEqual(['power off', 'reply 1 ok']);
});

it.each([
  ['is stopping', () => ready().step({ type: 'stop', reason: 'shutdown', now: true })],
  ['has a fault', () => ready(true, 'the relay is stuck')],
  ['is on hold', () => ready().step(command('hold'))],
  ['has granted a lease', () => ready(false).hear(0, ENTER)],
  ['is empty', () => ready(false)],
])('a pad that %s refuses to wake a robot', (_, prepare) => {
  const pad = prepare().step(command('charge'));
  const error = pad.all('reply').at(-1)?.error;
  expect(error).toBeTypeOf('string');
  expect(error).toMatchSnapshot();
  expect(pad.take(/^power on/)).toEqual([]);
});
