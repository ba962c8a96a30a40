/** The reply of a hub to `hold` and `drain`, which waits for a robot to confirm the recall. */

import { describe, expect, it } from 'vitest';
import type { GuardName, Message } from '../../../src/protocol/index.ts';
import { PadController } from '../../../src/roles/pad/pad.ts';
import * as msg from '../protocol/messages.ts';
import { settled } from '../protocol/stage.ts';
import { config, RoleActor } from './stage.ts';

const HUB = 3;
const TICKET = 7;
const REPLIES = /^reply/;

/** A controller that is past its quarantine, and so has given any mandate. */
function controller(guard: GuardName): RoleActor<PadController> {
  const first = config(HUB);
  const roster = { ...first.roster, pads: [{ id: 'p1', guard }] };
  const report = { contact: null, fault: null, alarm: null };
  const role = new PadController({ ...first, roster }, settled(roster), 42, report);
  return new RoleActor(role, false).wait(5000);
}

function lastRecall({ outputs }: RoleActor<PadController>): Message & { kind: 'recall' } {
  const messages = outputs.flatMap((output) => (output.do === 'send' ? output.message : []));
  return messages.findLast((message) => message.kind === 'recall')!;
}

describe.each(['hold', 'drain'] as const)('the reply to %s', (verb) => {
  const command = { type: 'command', verb, ticket: TICKET } as const;

  it('is immediate with the guard controller', () => {
    expect(controller('controller').step(command).take(REPLIES)).toEqual(['reply 7 ok']);
  });

  it('waits until a robot has confirmed the recall', () => {
    const hub = controller('hub').step(command).wait(1000);
    const recall = lastRecall(hub);
    expect(hub.take(REPLIES)).toEqual([]);
    expect(hub.hear(1, recall).take(REPLIES)).toEqual(['reply 7 ok']);
    expect(hub.hear(2, recall).wait(10_000).take(REPLIES)).toEqual([]);
  });

  it('is an error without a confirmation, and the pad stays out of service', () => {
    const hub = controller('hub').step(command).wait(1000);
    const { id } = lastRecall(hub);
    hub.hear(1, { kind: 'recall', pad: 0, id: id + 1 }).wait(9000);
    expect(hub.take(REPLIES)).toEqual([
      expect.stringMatching(/^reply 7 p1 is out of service, but/),
    ]);
    hub.hear(0, msg.request(1));
    expect(hub.take(/^> refuse/)).toEqual([expect.stringContaining('reason=held')]);
  });

  it('needs no robot once the recall is confirmed', () => {
    const hub = controller('hub').step(command).wait(1000);
    hub.hear(1, lastRecall(hub)).take();
    const again = hub.step({ ...command, verb: 'hold', ticket: 8 }).wait(1);
    expect(again.take(REPLIES)).toEqual(['reply 8 ok']);
  });
});

it('the reply to resume waits for no robot', () => {
  const hub = controller('hub').step({ type: 'command', verb: 'hold', ticket: 1 }).wait(10_000);
  hub.take();
  hub.step({ type: 'command', verb: 'resume', ticket: TICKET });
  expect(hub.take(REPLIES)).toEqual(['reply 7 ok']);
});
