// What a board is given: the files of its member and nobody else's, at paths that are right there.

import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { loadStartKeys } from '../../../../firmware/member/start-keys.ts';
import { memberCredentials } from '../../../../firmware/mqtt/broker-access.ts';
import { newKeyText, writeNewSecret } from '../../../../firmware/settings/key.ts';
import { formatKeyFile, parseKeyFile } from '../../../../firmware/settings/key-text.ts';
import { type Etc, etcFilesOf } from '../../../../tools/flash/etc/etc-files.ts';
import { normalize, thrownBy } from '../../../support/messages.ts';
import { writeKeys } from '../../../support/owner-folder.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const root = scratchFolder();
let count = 0;

/** Each swarm gets a numbered folder. */
const CASE_FOLDER = { case: /(?<=\/)\d+(?=\/orchard)/g };

const refusal = (act: () => unknown) => normalize(thrownBy(act), CASE_FOLDER);

interface Given {
  readonly lines?: string;
  readonly key?: string;
  readonly robots?: string;
  readonly master?: boolean;
}

/** A folder with a swarm file, a key and two passwords. */
function swarm({ lines = '', key = 'key: { file: ./swarm.key }', robots, master }: Given = {}) {
  const folder = join(root, `${count++}`, 'orchard');
  mkdirSync(join(folder, 'broker'), { recursive: true });
  const file = join(folder, 'swarm.yaml');
  const members = robots ?? '  - { id: r1, board: virtual }\n  - { id: r2, board: virtual }';
  writeFileSync(
    file,
    `swarm: orchard # the one behind the house\nzone: main\n${key}\n${lines || 'radio: { mqtt: "mqtt://hub" }'}\n` +
      `robots:\n${members}\npads:\n  - { id: p1, board: virtual, guard: controller }\n  - { id: p2, board: virtual, guard: robots }\n`,
  );
  writeKeys(folder, { master });
  for (const id of ['r1', 'r2', 'monitor'])
    writeFileSync(join(folder, 'broker', `${id}.password`), `of ${id}\n`, { mode: 0o600 });
  writeFileSync(join(folder, 'broker', 'ca.crt'), 'an authority\n');
  return {
    folder,
    file,
    of: (id: string, more = {}) => etcFilesOf({ config: file, set: [], id, env: {}, ...more }),
  };
}

function text(etc: Etc, path: string): string | undefined {
  return etc.files.find((file) => file.path === path)?.content.toString();
}

/** As on the board: written out, and read by the firmware there. */
function onBoard({ files }: Etc) {
  const folder = join(root, `board-${count++}`);
  for (const { path, content, isSecret } of files) {
    mkdirSync(join(folder, path, '..'), { recursive: true });
    writeFileSync(join(folder, path), content, { mode: isSecret ? 0o600 : 0o644 });
  }
  return loadSwarm(join(folder, 'swarm.yaml'), { env: {} });
}

const BROKER =
  'radio: { mqtt: "mqtts://hub" }\nbroker: { user: "%id", passwordFile: "./broker/%id.password", caFile: ./broker/ca.crt }';

/** Release 0.7.0 needs this setting, and a downgrade keeps the swarm file of the board. */
const withWaitingPads = (swarm: string): string =>
  swarm.replaceAll(/(id: p\d.*) \}/g, '$1, waitUntilClear: true }');

describe('the files of a member', () => {
  test('are the swarm file with waiting pads, its key and password, and the settings of its units', () => {
    const { of, file } = swarm({ lines: BROKER, master: true });
    const etc = of('r2');
    expect(etc.files.map(({ path, isSecret }) => [path, isSecret])).toEqual([
      ['broker/ca.crt', false],
      ['broker/r2.password', true],
      ['swarm.key', true],
      ['swarm.yaml', false],
      ['member.env', false],
    ]);
    expect(text(etc, 'swarm.yaml')).toBe(withWaitingPads(readFileSync(file, 'utf8')));
    expect(text(etc, 'member.env')).toBe(
      `ROOST_ROLE=robot\nROOST_ID=r2\nROOST_MONITOR=no\nROOST_TRACKED=yes\nROOST_FIXED=${etc.fixedDigest}\nROOST_CONFIGURATION=${etc.digest}\n`,
    );
    expect(etc).toMatchObject({ role: 'robot', warnings: [], moved: [], devices: [] });
  });

  test('include only its own key if there is a master key', () => {
    const { of } = swarm({ master: true });
    const keys = ['r1', 'p1'].map((id) => parseKeyFile(text(of(id), 'swarm.key')!));
    expect(keys).toMatchObject([{ member: 'r1' }, { member: 'p1' }]);
    const [first, second] = keys as { kek: Uint8Array }[];
    expect(first!.kek).not.toEqual(second!.kek);
    const config = onBoard(of('r1'));
    expect(loadStartKeys(config, 'r1', {}).kek).toEqual(first!.kek);
  });

  test('include the shared key, with a warning, if there is no master key', () => {
    const etc = swarm().of('r1');
    expect(etc.warnings.join()).toMatchInlineSnapshot(
      `"r1 gets a copy of the shared swarm key, so it cannot take part in key rotation; to give it its own key, run roost keygen --master and flash again (see docs/reference/without-hub.md)"`,
    );
    expect(loadStartKeys(onBoard(etc), 'r1', {})).toMatchObject({ kek: null });
  });

  test('hold the key file that roost join left for it', () => {
    const { of, folder } = swarm({ key: 'key: { file: "./%id.key" }', master: true });
    const made = text(of('r1'), 'r1.key')!;
    writeNewSecret(join(folder, 'r1.key'), made);
    rmSync(join(folder, 'swarm.master'));
    expect(text(of('r1'), 'r1.key')).toBe(made);
    expect(of('r1').warnings).toEqual([]);
  });

  test("include the monitor's password with --monitor", () => {
    const etc = swarm({ lines: BROKER }).of('r1', { monitor: true });
    expect(text(etc, 'broker/monitor.password')).toBe('of monitor\n');
    expect(text(etc, 'member.env')).toContain('ROOST_MONITOR=yes');
  });

  test('have a digest that changes only with their content', () => {
    const { of, folder } = swarm({ lines: BROKER });
    const { digest } = of('r1');
    expect(digest).toMatch(/^[0-9a-f]{12}$/);
    expect(of('r1').digest).toBe(digest);
    expect(of('r2').digest).not.toBe(digest);
    expect(of('r1', { monitor: true }).digest).not.toBe(digest);
    writeFileSync(join(folder, 'broker', 'ca.crt'), 'another\n');
    expect(of('r1').digest).not.toBe(digest);
  });
});

describe('local paths that do not exist on the board', () => {
  test('are rewritten in the swarm file, and nothing else is', () => {
    const lines =
      'radio:\n  mqtt: "mqtts://hub" # keep me\nbroker:\n  passwordFile: ../secret/%id/word # his\n  caFile: "OUTSIDE/ca.crt"';
    const given = swarm({ lines, key: "key:\n  file: '../keys of mine/%id.key'" });
    const out = join(given.folder, '..');
    mkdirSync(join(out, 'secret', 'r1'), { recursive: true });
    mkdirSync(join(out, 'keys of mine'));
    writeFileSync(join(out, 'ca.crt'), 'outside\n');
    writeFileSync(join(out, 'secret/r1/word'), 'his word\n', { mode: 0o600 });
    writeNewSecret(join(out, 'keys of mine', 'swarm.key'), newKeyText());
    const before = readFileSync(given.file, 'utf8').replace('OUTSIDE', out);
    writeFileSync(given.file, before);
    const etc = given.of('r1');
    expect(text(etc, 'swarm.yaml')).toBe(
      withWaitingPads(before)
        .replace("'../keys of mine/%id.key'", '"./files/%id.key"')
        .replace('../secret/%id/word', '"./files/%id-word"')
        .replace(`"${out}/ca.crt"`, '"./files/ca.crt"'),
    );
    expect(etc.moved).toHaveLength(3);
    const config = onBoard(etc);
    expect(memberCredentials(config, 'r1', {})).toMatchObject({ password: 'his word' });
    expect(loadStartKeys(config, 'r1', {}).ring.keys).toHaveLength(1);
  });

  test('a key in the environment becomes a file', () => {
    for (const key of [
      'key: { env: MY_KEY }',
      'key:\n  env: MY_KEY # shared',
      'key: &k\n  { env: MY_KEY }',
    ]) {
      const etc = swarm({ key }).of('r1', { env: { MY_KEY: newKeyText().trim() } });
      const config = onBoard(etc);
      expect(config.key).toMatchObject({ file: expect.stringMatching(/swarm\.key$/) });
      expect(loadStartKeys(config, 'r1', {}).ring.keys).toHaveLength(1);
    }
  });

  test('the board files of all members are included, and shared ones only once', () => {
    const robots = [
      '  - { id: r1, board: { johnny-five: firmata, port: /dev/ttyACM0, file: "../boards/%id.yaml" } }',
      '  - { id: r2, board: &b { johnny-five: firmata, port: /dev/ttyACM0, file: ../boards/r1.yaml } }',
      '  - { id: r3, board: *b }',
      '  - { id: r4, board: { johnny-five: gpio } }',
    ].join('\n');
    const { of, folder } = swarm({ robots });
    const boards = join(folder, '../boards');
    mkdirSync(boards);
    const shipped = join(import.meta.dirname, '../../../../hardware/boards/robot-uno.yaml');
    copyFileSync(shipped, join(boards, 'r1.yaml'));
    // These shuttles share pads, so they can only be inspected.
    const etc = of('r1', { isInspection: true });
    expect(etc.files.map(({ path }) => path)).toContain('files/r1.yaml');
    expect(etc.devices).toEqual(['/dev/ttyACM0']);
    expect(of('r4', { isInspection: true }).devices).toEqual(['/dev/gpiochip0']);
    expect(onBoard(etc).boards.get('r3')).toMatchObject({ kind: 'firmata' });
  });

  test('a file is renamed if its name is taken on the board', () => {
    const lines = 'radio: { mqtt: "mqtts://hub" }\nbroker: { caFile: ./member.env }';
    const { of, folder } = swarm({ lines });
    writeFileSync(join(folder, 'member.env'), 'an authority, oddly named\n');
    const etc = of('r1');
    expect(text(etc, 'files/member.env')).toBe('an authority, oddly named\n');
    expect(text(etc, 'member.env')).toContain('ROOST_ID=r1');
  });
});

test('--set is written into the file, which keeps its comments', () => {
  const etc = swarm({ lines: BROKER }).of('r1', {
    set: ['timing.leaseMs=3000', 'robots.r2.rank=9'],
  });
  expect(text(etc, 'swarm.yaml')).toContain('# the one behind the house');
  const config = onBoard(etc);
  expect(config.timing.leaseMs).toBe(3000);
  expect(config.roster.robots[1]).toEqual({ id: 'r2', rank: 9 });
});

describe('warnings and refusals', () => {
  test('a broker at localhost causes a warning', () => {
    const { warnings } = swarm({ lines: 'radio: { mqtt: "mqtt://localhost" }', master: true }).of(
      'r1',
    );
    expect(warnings.join()).toMatchInlineSnapshot(
      `"the broker address in radio.mqtt is localhost, so the board will try to connect to itself; use the broker's hostname or IP address on the robots' network"`,
    );
  });

  test('a password in a URL makes the swarm file a secret', () => {
    const etc = swarm({ lines: 'radio: { mqtt: "mqtt://u:word@hub" }' }).of('r1');
    expect(etc.files.find(({ path }) => path === 'swarm.yaml')!.isSecret).toBe(true);
  });

  test.each<[what: string, id: string, given: Given]>([
    ['nobody', 'r7', {}],
    ['a pad of the robots', 'p2', {}],
    ['no password', 'p1', { lines: BROKER }],
    [
      'no authority',
      'r1',
      { lines: 'radio: { mqtt: "mqtts://hub" }\nbroker: { caFile: ./none.crt }' },
    ],
    ['no key', 'r1', { key: 'key: { file: ./other.key }' }],
  ])('%s', (_what, id, given) => {
    expect(refusal(() => swarm(given).of(id))).toMatchSnapshot();
  });

  test('a revoked member is refused', () => {
    const { of, folder } = swarm({ master: true });
    const file = parseKeyFile(text(of('r1'), 'swarm.key')!);
    if (typeof file === 'string') throw new Error(file);
    const ring = { ...file.ring, keys: [{ ...file.ring.keys[0]!, revoked: [1] }] };
    const own = formatKeyFile({ ...file, member: null, kek: null, ring });
    writeFileSync(join(folder, 'swarm.key'), `${own}\n`);
    expect(refusal(() => of('r2'))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/<case>/orchard/swarm.key: r2 was revoked; if the robot was replaced or recovered, run roost join r2 --readmit --out - and flash again; otherwise delete its line"`,
    );
    expect(of('r1').role).toBe('robot');
  });
});

describe('identical robots', () => {
  // Only one, because shuttles do not share a pad.
  const robots = '  { count: 1, board: { johnny-five: gpio, file: "./boards/%id.yaml" } }';
  const alike = () => {
    const made = swarm({ robots, lines: BROKER, master: true });
    mkdirSync(join(made.folder, 'boards'));
    const shipped = new URL('../../../../hardware/boards/robot-pi.yaml', import.meta.url);
    copyFileSync(shipped, join(made.folder, 'boards/robot.yaml'));
    writeFileSync(join(made.folder, 'broker/robot.password'), 'of all\n', { mode: 0o600 });
    return made;
  };

  test('get the same configuration and key', () => {
    const etc = alike().of('robot');
    expect(etc.files.map(({ path }) => path)).toEqual([
      'boards/robot.yaml',
      'broker/ca.crt',
      'broker/robot.password',
      'swarm.key',
      'swarm.yaml',
      'member.env',
    ]);
    expect(text(etc, 'member.env')).toContain('ROOST_ROLE=robot\nROOST_ID=robot\n');
    expect(etc).toMatchObject({ role: 'robot', devices: ['/dev/gpiochip0'] });
    const config = onBoard(etc);
    expect(config).toMatchObject({ anonymous: true });
    expect(loadStartKeys(config, 'robot', {}).kek).toBeNull();
    expect(memberCredentials(config, 'robot', {})).toMatchObject({
      user: 'robot',
      password: 'of all',
    });
  });

  test('cannot be flashed by the name of a slot', () => {
    expect(refusal(() => alike().of('robot-1'))).toMatchInlineSnapshot(
      `"ConfigError: <scratch>/<case>/orchard/swarm.yaml: cannot flash a board as robot-1, because identical robots choose their slots at run time; flash every robot with the ID robot"`,
    );
  });
});

test.each([
  ['PING', []],
  ['[PING]', []],
  ['[PING, ALARMS, PING]', [undefined]],
])("outside the hub's zone, a monitor gets no ping target of notify: %s", (notify, formats) => {
  const { file, folder, of } = swarm();
  for (const name of ['ping', 'alarms'])
    writeFileSync(join(folder, `${name}.url`), `http://127.0.0.1/${name}\n`, { mode: 0o600 });
  const targets = notify
    .replaceAll('PING', '{ urlFile: ping.url, format: ping }')
    .replace('ALARMS', '{ urlFile: alarms.url }');
  const zone = (n: number) =>
    `{ robots: [{ id: r${n}, board: virtual }], pads: [{ id: p${n}, board: virtual }] }`;
  writeFileSync(
    file,
    `swarm: orchard\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://hub" }\nhub: p1\n` +
      `notify: ${targets}\nzones: { east: ${zone(1)}, west: ${zone(2)} }\n`,
  );
  const formatsOn = (id: string, zone: string) => {
    const etc = of(id, { monitor: true, set: [`zone=${zone}`] });
    return (loadSwarm(file, { text: text(etc, 'swarm.yaml') }).notify ?? []).map(
      (one) => (one as { format?: string }).format,
    );
  };
  expect(formatsOn('p2', 'west')).toEqual(formats);
  expect(formatsOn('p1', 'east')).toContain('ping');
});
