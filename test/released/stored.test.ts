/** What a release has stored is opened by this version, and means the same. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadStartKeys } from '../../firmware/member/start-keys.ts';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { History } from '../../monitor/history/history.ts';
import type { SeriesName, TimelineAnswer } from '../../monitor/view/wire.ts';
import { decodeDurable, encodeDurable } from '../../src/runtime/durable-file.ts';
import { decodeSlotLedger, encodeSlotLedger } from '../../src/runtime/slots-file.ts';
import { kekOf, loadMaster } from '../../tools/keys/master.ts';
import { newFold } from '../monitor/history/stage.ts';
import { makeStage } from '../sim/stage.ts';
import { fakeSwarm } from '../support/fake-swarm.ts';
import { scratchFolder } from '../support/scratch.ts';
import { copySecret, RELEASES } from './releases.ts';

const scratch = scratchFolder();

/** Every release also reads a state that lacks these fields. */
const OPTIONAL = ['changes', 'agreed', 'closures', 'atRest', 'listed'];

/** The names of a state's required fields, at any depth. */
function fieldsOf(state: object) {
  const text = JSON.stringify(state, (key, value) => (OPTIONAL.includes(key) ? undefined : value));
  return [...text.matchAll(/"([a-z]\w*)":/gi)].map(([, name]) => name!);
}

describe.each(RELEASES)('of release $name', (release) => {
  const bytesOf = (path: string) => Buffer.from(release.text(path));
  const states = ['killed', 'at-rest'].flatMap((folder) =>
    release.files(folder).flatMap((name) => (/\.state$/.test(name) ? `${folder}/${name}` : [])),
  );

  // To the byte: so the guard of a board may go back to that release, which reads what this one has written.
  test.each(states)('the state file %s is read, and written back unchanged', (path) => {
    const loaded = decodeDurable(nodeCrypto, bytesOf(path));
    if (loaded.state !== 'intact') throw new Error(loaded.reason);
    expect(Buffer.from(encodeDurable(nodeCrypto, loaded.durable)).toString()).toBe(
      release.text(path),
    );
  });

  test('a new state has every field that the release requires', () => {
    const before = states.flatMap((path) =>
      fieldsOf(JSON.parse(release.text(path).split('\n')[1]!)),
    );
    const { swarm, run } = makeStage({ robots: 3 });
    run(10_000);
    const now = swarm.processes.flatMap(({ disk }) => fieldsOf({ ...disk.stored(nodeCrypto) }));
    expect([...new Set(now)].sort()).toEqual(expect.arrayContaining([...new Set(before)].sort()));
  });

  test.each(release.files('places'))(
    'the slots file %s is read, and written back unchanged',
    (name) => {
      const loaded = decodeSlotLedger(nodeCrypto, bytesOf(`places/${name}`));
      if (loaded.state !== 'intact') throw new Error(loaded.reason);
      expect(Buffer.from(encodeSlotLedger(nodeCrypto, loaded.book)).toString()).toBe(
        release.text(`places/${name}`),
      );
    },
  );

  test('keys are those that members speak under, and the master gives a member the same one', () => {
    const folder = join(scratch, `${release.name}-keys`);
    const state = join(folder, 'state');
    mkdirSync(state, { recursive: true });
    copySecret(join(release.folder, 'r1.key'), join(folder, 'r1.key'));
    copySecret(join(release.folder, 'swarm.master'), join(folder, 'swarm.master'));
    copySecret(join(release.folder, 'killed/r1.keys'), join(state, 'r1.keys'));
    const names = { swarm: 'orchard', zone: 'main' };
    const config = { ...names, key: { file: join(folder, '%id.key') }, state };
    const { ring, kek, warning } = loadStartKeys(config, 'r1', {});
    expect(warning).toBe(null);
    expect(ring.sendingId).toBe(2);
    expect(kekOf(loadMaster(join(folder, 'swarm.master')), { ...names, id: 'r1' }, 0)).toEqual(kek);
  });

  test('the history has all that its monitor answered, and goes on', () => {
    const path = join(scratch, `${release.name}.sqlite`);
    writeFileSync(path, release.unpacked('history.sqlite.br'));
    const answers = JSON.parse(release.unpacked('history.json.br').toString());
    const { fromMs, toMs } = answers;
    const problems: string[] = [];
    const history = new History({
      ...{ path, keepMs: 1e12, maxBytes: 1e8, wallMs: () => toMs },
      onWarning: (text) => problems.push(text),
    });
    expect(problems).toEqual([]);
    const span = { fromMs, toMs };
    const { queries } = history;
    // What still lasted then has ended since, and `battery` was added in 0.4.0.
    const begun = ({ stays, alarms, marks }: TimelineAnswer) => ({
      marks,
      stays: stays.map(({ untilMs: _, isEndUnknown, battery: __, ...stay }) => stay),
      alarms: alarms.map(({ untilMs: _, isEndUnknown, ...alarm }) => alarm),
    });
    // Those releases recorded no alarm codes.
    const alarms = answers.timeline.alarms.map((alarm: object) => ({ code: null, ...alarm }));
    expect(begun(queries.timeline(span, null))).toEqual(begun({ ...answers.timeline, alarms }));
    expect(answers.timeline.stays.length).toBeGreaterThan(3);
    expect(queries.commands(span)).toEqual(answers.commands);
    const { robot } = answers.timeline.stays[0];
    const { entries } = queries.logbook(span, robot, fakeSwarm({ robots: 3 }));
    expect(entries.map(({ kind }) => kind)).toContain('charge');
    expect(answers.commands.commands.length).toBeGreaterThan(0);
    for (const name of ['battery', 'radio-share'] satisfies SeriesName[])
      expect({ ...queries.series(span, name, []), gaps: undefined }).toEqual(
        answers[`series&name=${name}`],
      );
    const lines = [...queries.trace(span)].join('').trimEnd().split('\n');
    expect(lines).toHaveLength(answers.trace);
    history.battery('r1', 50, toMs);
    history.record(newFold(toMs), null, true);
    history.flush();
    // That release recorded no gaps, but the one since its end is known.
    expect(queries.timeline({ fromMs, toMs: toMs + 60_000 }, null).gaps).toMatchObject([
      { untilMs: toMs, cause: 'monitor' },
    ]);
    expect(history.status()).toMatchObject({ trouble: null, lost: 0 });
    expect(problems).toEqual([]);
    history.close();
  });
});
