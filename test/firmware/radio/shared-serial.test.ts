// Several members on one radio module.

import { expect, test } from 'vitest';
import { type ModuleUser, SharedModule } from '../../../firmware/radio/serial-radio.ts';

function stage() {
  const due: (() => void)[] = [];
  const shared = new SharedModule({ nowMs: 0, at: (_, act) => void due.push(act) });
  const module = { air: [] as number[], opened: 0, closed: 0 };
  let antenna: ModuleUser;
  let nextReport: (() => Uint8Array | null) | null;
  const attach = (repeats?: ModuleUser['repeats']) => {
    const heard: (number | boolean)[] = [];
    const listener: ModuleUser['listener'] = {
      onFrame: (frame) => void heard.push(frame[0]!),
      onLink: (up) => void heard.push(up),
      onDrop() {},
    };
    const radio = shared.attach({ listener, repeats, onNotice() {}, onUnsent() {} }, (user) => {
      antenna = user;
      module.opened += 1;
      return {
        ...{ mtuBytes: 100, unsent: 0, wake() {} },
        send: (frame) => void module.air.push(frame[0]!),
        setReports(next) {
          nextReport = next && (() => next('routine'));
        },
        async close() {
          module.closed += 1;
        },
      };
    });
    return { radio, heard };
  };
  const settle = (): void => {
    for (const act of due.splice(0)) act();
  };
  return { module, attach, settle, antenna: () => antenna, pull: () => nextReport!()?.[0] };
}

test('a frame goes on the air once and reaches the other members, also one that joins later', async () => {
  const { module, attach, settle, antenna } = stage();
  const p1 = attach();
  antenna().listener.onLink(true, 'ready');
  const p2 = attach();
  p1.radio.send(Uint8Array.of(1));
  settle();
  antenna().listener.onFrame(Uint8Array.of(2));
  expect([p1.heard, p2.heard]).toEqual([
    [true, 2],
    [true, 1, 2],
  ]);

  await p1.radio.close();
  p2.radio.send(Uint8Array.of(3));
  settle();
  expect(p1.heard).toEqual([true, 2]);
  expect(module).toEqual({ air: [1, 3], opened: 1, closed: 0 });
  await p2.radio.close();
  expect(module.closed).toBe(1);
});

test('one repeater decides for the module, and the next takes over when it stops', async () => {
  const { attach, antenna } = stage();
  const asked: string[] = [];
  attach();
  const [p2] = ['p2', 'p3'].map((id) => attach(() => asked.push(id) < 0));
  antenna().repeats!(Uint8Array.of(1));
  await p2!.radio.close();
  antenna().repeats!(Uint8Array.of(2));
  expect(asked).toEqual(['p2', 'p3']);
});

test('members take turns with their reports, which a gateway in the process hears once', () => {
  const { attach, settle, antenna, pull } = stage();
  const gateway = attach();
  antenna().listener.onLink(true, 'ready');
  for (const id of [2, 3]) attach().radio.setReports(() => Uint8Array.of(id));
  expect([pull(), pull(), pull()]).toEqual([2, 3, 2]);
  settle();
  expect(gateway.heard).toEqual([true, 2, 3, 2]);
});
