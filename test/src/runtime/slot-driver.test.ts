/** A newcomer claims a slot only with what its disk has, and writes nothing after it has closed. */
import { describe, expect, it } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { newLedger } from '../../../src/protocol/index.ts';
import { SlotDriver } from '../../../src/runtime/slot-driver.ts';
import { FakeClock } from '../../support/clock.ts';
import { LAN, rosterOf } from '../protocol/stage.ts';
import { codec } from '../wire/swarm.ts';

const roster = rosterOf({ robots: 8 });

/** A newcomer that has drawn a slot, and waits for its disk. */
async function savingNewcomer() {
  const time = new FakeClock();
  const frames = codec({ roster });
  const claimed: number[] = [];
  const saves: { resolve(): void; reject(error: Error): void }[] = [];
  const driver = new SlotDriver(
    { roster, timing: LAN, guard: null },
    newLedger(5),
    {
      ...{ clock: time, makeTimer: time.makeTimer, crypto: nodeCrypto, codec: frames },
      random: { uint32: () => 0x12345678 },
      store: { save: () => new Promise((resolve, reject) => saves.push({ resolve, reject })) },
      send(bytes) {
        const frame = frames.open(bytes);
        if (typeof frame === 'string' || frame.message.kind !== 'seat')
          throw new Error('bad frame');
        if (frame.message.place !== null) claimed.push(frame.message.place);
      },
    },
    {},
  );
  driver.start();
  await time.until('a slot is drawn', () => saves.length > 0);
  return { time, driver, claimed, saves, save: saves[0]! };
}

describe('a newcomer', () => {
  it('claims its slot once that is saved', async () => {
    const { time, claimed, save } = await savingNewcomer();
    await time.pass(5000);
    expect(claimed).toEqual([]);
    save.resolve();
    await time.pass(5000);
    expect(claimed).not.toEqual([]);
  });

  it('claims no slot that it failed to save', async () => {
    const { time, claimed, save } = await savingNewcomer();
    save.reject(new Error('disk full'));
    await time.pass(5000);
    expect(claimed).toEqual([]);
  });

  it.each([
    ['saves the slot that it gives to another robot', false, 2],
    ['writes nothing to its disk after it has closed', true, 1],
  ])('%s', async (_, isClosed, saveCount) => {
    const { time, driver, saves, save } = await savingNewcomer();
    save.resolve();
    await time.pass(0);
    if (isClosed) driver.close();
    const claim = { disk: 9, turn: 1, place: 7, settled: false };
    driver.take({ kind: 'seat', guard: null, ...claim, asks: true, given: [] });
    expect(saves).toHaveLength(saveCount);
  });
});
