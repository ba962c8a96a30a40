/** Fields of what commands print for programs (`--json`). */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fieldsOf } from './fields.ts';

const MAIN = join(import.meta.dirname, '../../bin/main.ts');

/** They need no broker and end at once. */
const COMMANDS = [
  'check --json',
  'sim --seed 1 --for 5s --trace t.ndjson --json',
  'replay t.ndjson --json',
  'explore --robots 2 --depth 6 --requests 1 --json',
];

export function printedPromises(): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'roost-printed-'));
  const print = (line: string): string => {
    const ran = spawnSync(process.execPath, [MAIN, ...line.split(' ')], {
      cwd: folder,
      encoding: 'utf8',
    });
    if (ran.status !== 0) throw new Error(`roost ${line}: ${ran.stderr}`);
    return ran.stdout;
  };
  try {
    print('init . --swarm promised');
    return COMMANDS.flatMap((line) =>
      fieldsOf(JSON.parse(print(line))).map(
        (field) => `roost ${line.split(' ')[0]} --json: ${field}`,
      ),
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}
