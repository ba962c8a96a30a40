/** The real command and a folder that looks like a card. */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { askSecret } from '../../../tools/cli/confirm.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { writeSwarm } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { fakeCard, SSH_KEY } from './sd/fake-card.ts';

const scratch = scratchFolder();
const at = (name: string) => join(scratch, name);
let cards = 0;
const newCard = () => fakeCard(at(`card-${++cards}`), 'trixie');

beforeAll(() => {
  writeSwarm(scratch, { swarm: 'orchard' });
  writeFileSync(at('id.pub'), `${SSH_KEY}\n`);
  writeFileSync(at('password'), 'correct horse\n');
  makeRelease(at('release'), { arch: 'arm64' });
  makeRelease(at('foreign'), { arch: 'amd64' });
  // A home without keys of ssh.
  mkdirSync(at('home'));
});

const flash = (...args: string[]) =>
  roostHere(['flash', ...args], { cwd: scratch, env: { HOME: at('home') } });
const given = (card: string) => ['--sd', card, '--ssh-key', 'id.pub', '--image', 'release'];

const normalized = (text: string, card: string): string =>
  text
    .replaceAll(card, 'CARD')
    .replaceAll(scratch, '.')
    .replace(/roost\/\S+\.deb +/, 'roost/RELEASE.deb  ')
    .replaceAll(/[\d.]+ kB/g, 'N kB');

describe('roost flash --sd', () => {
  test('records the deployment in the folder, except in a dry run', async () => {
    const record = at('swarm.deployed');
    rmSync(record, { force: true });
    const card = fakeCard(at('recorded-card'), 'trixie');
    await flash('r2', ...given(card), '--dry-run');
    expect(existsSync(record)).toBe(false);
    await flash('r2', ...given(card));
    expect(readFileSync(record, 'utf8')).toMatch(/^orchard\/r2 swarm\.yaml current=\w{12} /m);
  });

  test('writes a card, and prints its contents and the next steps', async () => {
    const card = newCard();
    const wifi = ['--wifi', "Anna's barn", '--country', 'de', '--wifi-password-file', 'password'];
    const dry = await flash('r1', ...given(card), ...wifi, '--dry-run');
    expect(dry).toMatchObject({ code: 0 });
    expect(normalized(dry.stdout, card)).toMatchInlineSnapshot(`
      "CARD: Raspberry Pi OS Trixie; would write these files for r1:
        roost/RELEASE.deb  firmware package
        roost/etc.tar                      configuration and key of r1 (wiped on first boot)
        roost/first-boot.sh                first-boot installation script
        user-data                          hostname, user, SSH key and first-boot command
        network-config                     Wi-Fi network Anna's barn (key is wiped on first boot)
        cmdline.txt                        kernel command line with the Wi-Fi country
        meta-data                          new instance ID, which makes cloud-init run again
      "
    `);
    expect(existsSync(join(card, 'roost'))).toBe(false);

    const written = await flash('r1', ...given(card), ...wifi);
    expect(written).toMatchObject({ code: 0 });
    expect(normalized(written.stderr + written.stdout, card)).toMatchInlineSnapshot(`
      "roost: warning: r1 gets a copy of the shared swarm key, so it cannot take part in key rotation; to give it its own key, run roost keygen --master and flash again (see docs/reference/without-hub.md)
      roost: wrote and verified 7 files (N kB)
      The card is ready for r1. Keep it safe: until the first boot, anyone who reads it can copy the key of r1.
        1. Eject the card and insert it into the board. Power up the board within range of the Wi-Fi network Anna's barn.
        2. Wait two to three minutes.
        3. Check the result: roost flash r1 --status --ssh roost-admin@r1.local
      If the board does not respond, put the card back into this computer and run: roost flash r1 --status --sd card-1
      "
    `);
    expect(readFileSync(join(card, 'network-config'), 'utf8')).toMatch(
      /"Anna's barn":\n +password: "[0-9a-f]{64}"/,
    );
    const status = await flash('--sd', card, '--status');
    expect(normalized(status.stdout, card)).toMatchInlineSnapshot(`
      "CARD: Raspberry Pi OS Trixie; the board has not booted yet; the card still contains the member's key
      "
    `);
  });

  test('prints one document with --json', async () => {
    const card = newCard();
    const { stdout } = await flash(
      'p1',
      ...given(card),
      '--json',
      '--host',
      'pad',
      '--user',
      'anna',
    );
    expect(JSON.parse(stdout)).toMatchObject({
      schemaVersion: 1,
      id: 'p1',
      board: card,
      verdict: 'written',
      os: 'trixie',
      host: 'pad',
      user: 'anna',
      instance: expect.stringMatching(/^roost-p1-[0-9a-f]{8}$/),
    });
    writeFileSync(join(card, 'roost-first-boot.txt'), '2026-11-22T03:51:56Z p1 is set up\n');
    rmSync(join(card, 'roost'), { recursive: true });
    const status = JSON.parse((await flash('--sd', card, '--status', '--json')).stdout);
    expect(status).toMatchObject({ verdict: 'status', isWaiting: false, holdsKey: false });
    expect(status.log).toEqual(['2026-11-22T03:51:56Z p1 is set up']);
  });

  test.each([
    ['no card', ['r1', '--sd', 'home', '--ssh-key', 'id.pub'], 3],
    ['no member', ['r9', '--sd', 'CARD', '--ssh-key', 'id.pub'], 3],
    ['nobody', ['--sd', 'CARD'], 2],
    ['all', ['--all', '--sd', 'CARD'], 2],
    ['back', ['r1', '--sd', 'CARD', '--rollback'], 2],
    ['no country', ['r1', '--sd', 'CARD', '--wifi', 'barn'], 2],
    ['no Wi-Fi', ['r1', '--sd', 'CARD', '--country', 'DE'], 2],
    [
      'no password',
      ['r1', '--sd', 'CARD', '--ssh-key', 'id.pub', '--wifi', 'barn', '--country', 'DE'],
      2,
    ],
    ['no key', ['r1', '--sd', 'CARD'], 3],
    ['other machine', ['r1', '--sd', 'CARD', '--ssh-key', 'id.pub', '--image', 'foreign'], 3],
    ['no release', ['r1', '--sd', 'CARD', '--ssh-key', 'id.pub', '--image', 'home'], 3],
  ] as const)('reports %s, and leaves the card unchanged', async (_, args, code) => {
    const card = newCard();
    const before = readdirSync(card).map((name) => readFileSync(join(card, name), 'utf8'));
    const outcome = await flash(...args.map((word) => (word === 'CARD' ? card : word)));
    expect(normalized(outcome.stderr, card)).toMatchSnapshot();
    expect(outcome.code).toBe(code);
    expect(outcome.stdout).toBe('');
    expect(readdirSync(card).map((name) => readFileSync(join(card, name), 'utf8'))).toEqual(before);
  });
});

describe('a secret at a prompt', () => {
  /** A terminal: what is typed, and what is shown. */
  const asked = (typed: string[]) => {
    let hear: (text: string) => void = () => {};
    let shown = '';
    const modes: boolean[] = [];
    const input = {
      setRawMode: (mode: boolean) => modes.push(mode),
      on: (_: string, listener: (text: string) => void) => {
        hear = listener;
      },
      off: () => {},
      resume: () => {},
      pause: () => {},
      setEncoding: () => {},
    };
    const output = { write: (text: string) => (shown += text) };
    const answer = askSecret('password: ', input as never, output as never);
    for (const text of typed) hear(text);
    return { answer, shown: () => shown, modes };
  };

  test('is hidden, and can be corrected while it is typed', async () => {
    const { answer, shown, modes } = asked([
      'wrong\u0015',
      'corrext\u007f\u007f',
      'ct höuse',
      '\r',
    ]);
    expect(await answer).toBe('correct höuse');
    expect(shown()).toBe('password: \n');
    expect(modes).toEqual([true, false]);
  });

  test.each([
    ['Ctrl-C', '\u0003'],
    ['Ctrl-D', '\u0004'],
  ])('may be refused with %s', async (_, key) => {
    const { answer, modes } = asked([`abc${key}`]);
    await expect(answer).rejects.toThrowErrorMatchingInlineSnapshot(
      `[ExitError: canceled; nothing was changed]`,
    );
    expect(modes).toEqual([true, false]);
  });
});
