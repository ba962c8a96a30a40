/** A swarm's directory with its keys and passwords, created anew for each test. */

import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach } from 'vitest';
import { loadSwarm } from '../../../../firmware/config/load.ts';
import { newKeyText } from '../../../../firmware/settings/key.ts';
import { programOf } from '../../../../tools/flash/program/program-files.ts';
import { newMasterText } from '../../../../tools/keys/master.ts';
import { scratchFolder } from '../../../support/scratch.ts';

export const KEY = newKeyText();
export const MASTER = newMasterText();
export const PASSWORD = 'the-password-of-r2';

export function useFarm() {
  const scratch = scratchFolder();
  let count = 0;
  const at = (path: string): string => join(scratch, `${count}`, 'my farm', path);

  function put(files: Record<string, string | Buffer>, mode = 0o644): void {
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(at(path)), { recursive: true });
      writeFileSync(at(path), content);
      chmodSync(at(path), mode);
    }
  }

  function swarm(members: string): string {
    const start = 'swarm: farm\nkey: { file: ./swarm.key }\nradio: { mqtt: "mqtt://hub" }\n';
    put({
      'farm.yaml': `${start}broker: { passwordFile: ./logins/%id }\nstate: ./memory\n${members}`,
    });
    return at('farm.yaml');
  }

  const withBoard = (board: string): string =>
    swarm(
      `zone: main\nrobots: [{ id: r1, board: { ${board} } }, { id: r2, board: virtual }]\npads: [{ id: p1, board: virtual }]\n`,
    );
  const program = (board: string) => programOf(loadSwarm(withBoard(board)), 'r1');
  const paths = (board: string) => program(board).files.map(({ path }) => path);

  beforeEach(() => {
    count++;
    put({ 'swarm.key': KEY, 'swarm.master': MASTER, 'logins/r2': `${PASSWORD}\n` }, 0o600);
    put({ 'logins/r1': 'short\n' }, 0o600);
  });
  return { at, put, swarm, withBoard, program, paths };
}
