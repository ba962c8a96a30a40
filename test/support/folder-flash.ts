/** Runs the real flashing code against a `GuardBoard`, without ssh. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newKeyText, writeNewSecret } from '../../firmware/config/key.ts';
import type { BoardShell } from '../../tools/flash/board-shell.ts';
import { etcFilesOf } from '../../tools/flash/etc-files.ts';
import { type FlashReport, flashBoard } from '../../tools/flash/flash-board.ts';
import { shippedGuard } from '../../tools/flash/guard-files.ts';
import { parseSums } from '../../tools/flash/release/sums.ts';
import { runProgram } from '../../tools/flash/run-program.ts';
import type { FakeRelease, GuardBoard } from './guard-board.ts';

/** Writes a swarm whose robot r1 has `board`, and its key. Returns the swarm file's path. */
export function writeProgramSwarm(folder: string, board: string): string {
  mkdirSync(folder, { recursive: true });
  const file = join(folder, 'swarm.yaml');
  writeFileSync(
    file,
    'swarm: farm\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://hub" }\n' +
      `robots: [{ id: r1, board: ${board} }, { id: r2, board: virtual }]\n` +
      'pads: [{ id: p1, board: virtual }]\n',
  );
  writeNewSecret(join(folder, 'swarm.key'), newKeyText());
  return file;
}

/** Flashes r1 of the swarm file. The report includes the progress lines. */
export async function flashFolderBoard(
  board: GuardBoard,
  file: string,
  { id, folder }: FakeRelease,
  { dryRun = false } = {},
): Promise<FlashReport & { readonly log: string }> {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const manifest = JSON.parse(read('manifest.json'));
  const lines: string[] = [];
  const report = await flashBoard({
    ...{ shell: shellOf(board), id: 'r1', guard: shippedGuard(), dryRun, force: false },
    etcFor: () => etcFilesOf({ config: file, set: [], id: 'r1' }),
    release: async () => ({ id, folder, manifest, files: parseSums(read('SHA256SUMS'))! }),
    waitMs: 60_000,
    log: (line) => lines.push(line),
    warn: (line) => lines.push(line),
    onBytes: () => {},
  });
  return { ...report, log: lines.join('\n') };
}

function shellOf(board: GuardBoard): BoardShell {
  const variables = Object.entries({ ...board.environment(), ...board.env });
  const assignments = variables.map(([name, value]) => `${name}=${value}`);
  return {
    shown: 'the board',
    manualCommand: (command) => command,
    async run(script, options = {}) {
      const shell = ['sh', '-c', script, 'roost', ...(options.args ?? [])];
      return { ...(await runProgram(['env', ...assignments, ...shell], options)), isCut: false };
    },
    close: async () => {},
  };
}
