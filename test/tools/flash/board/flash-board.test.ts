/** What flashing one board reports, with a scripted guard. The integration tier runs the real one. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { rollBack } from '../../../../tools/flash/board/installed-board.ts';
import { boardStatus } from '../../../../tools/flash/boards.ts';
import type { FlashOptions } from '../../../../tools/flash/context.ts';
import { readRelease } from '../../../../tools/release/read-release.ts';
import type { CommandResult } from '../../../../tools/shell/board-shell.ts';
import { FlashError } from '../../../../tools/shell/flash-error.ts';
import { fakeShell } from '../../../support/board-shell.ts';
import { makeRelease } from '../../../support/fake-release.ts';
import { flashOverShell } from '../../../support/folder-flash.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { linkSwarm } from '../../link-swarm.ts';

const scratch = scratchFolder();
const { file: config } = linkSwarm(scratch, { mqtt: 'mqtt://127.0.0.1' });
const image = join(scratch, 'release');
const RELEASE = makeRelease(image, { version: '1.2.0', arch: 'arm64' });

const BARE = 'arch=arm64 init=systemd free_kib=9000000 program=';
const RUNNING = `${BARE} role=robot id=r1 current=2 current_release=OLD previous=1 previous_release=OLDER health_pid=7 health_radio=joined health_store=ok health_body=ok`;
const CUT = { code: null, isCut: true };

/** Results by command of the guard. A string is the command's output. */
type Answers = Record<string, string | Partial<CommandResult> | FlashError>;

function boardWith(facts: string, given: Answers = {}) {
  const answers: Answers = {
    facts: facts.replaceAll(' ', '\n'),
    deploy: '3',
    result: 'good 3',
    ...given,
  };
  const commands: string[] = [];
  const shell = fakeShell(async (script, { args = [], input, onLine }) => {
    if (script.includes('flock')) onLine?.('held');
    // An unread archive would still open its files after the test has removed them.
    if (input instanceof Readable) await input.toArray();
    commands.push(args.join(' '));
    // The only script without arguments whose output matters asks whether a guard is installed.
    const answer = args.length === 0 ? 'yes' : (answers[args[0]!] ?? '');
    if (answer instanceof FlashError) throw answer;
    return typeof answer === 'string' ? { stdout: answer } : answer;
  });
  return { shell, commands };
}

const stable = (text: string) =>
  text
    .replaceAll(RELEASE, 'NEW')
    .replace(/\d+ files \(.*\)/, 'N files (SIZE)')
    .replace(/in [\d.]+ s/, 'in N s')
    .replace(/\S*roost flash/, 'roost flash');

/** The progress lines, followed by the error if there is one. */
async function flash(
  facts: string,
  answers: Answers = {},
  dryRun = false,
  file = config,
): Promise<string[]> {
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const options = { waitMs: 1000, dryRun, log, warn: () => {} };
  await flashOverShell(
    boardWith(facts, answers).shell,
    file,
    await readRelease(image),
    options,
  ).catch((error: FlashError) => log(`${error.kind}: ${error.message}`));
  return lines.map(stable);
}

const errorOf = async (facts: string, answers?: Answers) => (await flash(facts, answers)).at(-1);

test('a dry run reports what it would send and deploy', async () => {
  expect(await flash(BARE, {}, true)).toMatchInlineSnapshot(`
    [
      "r1 at pi@r1: arm64, 9.2 GB free, no firmware yet",
      "NEW: would send all N files (SIZE)",
      "would deploy NEW with swarm.key, swarm.yaml, member.env, then run the health check",
    ]
  `);
});

test('a connection that breaks during the trial is reported, and the verdict is still read', async () => {
  expect(await flash(RUNNING, { try: CUT })).toMatchInlineSnapshot(`
    [
      "r1 at pi@r1: arm64, 9.2 GB free, r1 running OLD (deployment 2), radio joined",
      "NEW: sending all N files (SIZE)",
      "sent and verified in N s",
      "starting deployment 3 and waiting for r1 to pass its health check",
      "lost the connection to pi@r1; the health check continues on the board",
      "r1 is running NEW: radio joined, storage OK, hardware OK",
    ]
  `);
});

test('an error before the switch states what the board runs', async () => {
  expect([
    await errorOf(BARE, { receive: CUT }),
    await errorOf(RUNNING, { deploy: { code: 1, stderr: 'slots: REASON' } }),
  ]).toMatchInlineSnapshot(`
    [
      "unreachable: pi@r1: connection lost; pi@r1 still has no firmware; run the same command again to resume",
      "refused: pi@r1: REASON; pi@r1 is still running OLD",
    ]
  `);
});

test('an interruption during the trial names the command that shows the result', async () => {
  const interrupted = new FlashError('interrupted', 'pi@r1: interrupted');
  expect(await errorOf(BARE, { try: interrupted })).toMatchInlineSnapshot(
    `"interrupted: pi@r1: interrupted; the board has started deployment 3 and will keep it or roll it back automatically. Check the result with roost flash r1 --status"`,
  );
});

test('a failed health check states what the board runs after the rollback', async () => {
  const answers = { result: 'rolled-back 3 REASON' };
  expect([await errorOf(BARE, answers), await errorOf(RUNNING, answers)]).toMatchInlineSnapshot(`
    [
      "rolled-back: pi@r1: NEW failed its health check and was rolled back (REASON); there is no previous release, so Roost is not running on the board",
      "rolled-back: pi@r1: NEW failed its health check and was rolled back (REASON); the board is running OLD again",
    ]
  `);
});

test('a 32-bit system is refused', async () => {
  expect(await errorOf(BARE.replace('arm64', 'armhf'))).toMatchInlineSnapshot(
    `"refused: pi@r1: the package is built for arm64, but the board's architecture is armhf (32-bit; install a 64-bit operating system); build a matching package with roost build --arch arm64, or omit --image. Nothing was changed on the board"`,
  );
});

test('a package with a modified file is refused', async () => {
  const folder = join(scratch, 'modified');
  makeRelease(folder);
  writeFileSync(join(folder, 'lib/big.bin'), '');
  const message = await readRelease(folder).catch((error: Error) => error.message);
  expect(`${message}`.replace(/^\S+/, 'PATH:')).toMatchInlineSnapshot(
    `"PATH: modified or corrupted files: lib/big.bin; copy the package again, or rebuild it with roost build"`,
  );
});

test('the status shows both deployments and the reason of a manual rollback', async () => {
  const { shell, commands } = boardWith(RUNNING);
  await rollBack({ shell, id: 'r1', waitMs: 1000, log: () => {} });
  const result = commands
    .find((line) => line.startsWith('rollback'))!
    .replace('rollback', 'rolled-back 2');
  const command = { config, set: [] } as unknown as FlashOptions;
  const { text } = await boardStatus(boardWith(RUNNING, { result }).shell, command, 'r1');
  expect(text).toMatchInlineSnapshot(`
    "member      robot r1
    running     OLD, deployment 2
    previous    OLDER, deployment 1
    last check  rolled back: requested manually
    health      radio joined, storage OK, hardware OK
    board       arm64, 9.2 GB free"
  `);
});
