/** What a release's `roost init` writes, without its secrets. */

import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Texts by their path in the swarm's folder. */
export type Folder = Readonly<Record<string, string>>;

export const HUB = '--board program --hub p1 --ssh %id@127.0.0.1';
const BOARDS = ['uno', 'uno-ina219', 'pi', 'program', 'typescript', 'johnny-five', 'turtlebot4'];
const OPTIONS = [
  '',
  ...BOARDS.map((board) => `--board ${board}`),
  ...['udp', 'hc12', 'xbee'].map((radio) => `--radio ${radio} --guard robots`),
  '--board uno --robots 4 --pads 2',
  '--speed 600 --pads 12',
  HUB,
];

/** Null if the release does not have these options. */
export function initFolder(checkout: string, scratch: string, options: string): Folder | null {
  const cwd = mkdtempSync(join(scratch, 'init-'));
  const args = ['init', '--swarm', 'yard', ...options.split(' ').filter(Boolean)];
  const { status, stderr } = spawnSync(join(checkout, 'bin/roost'), args, { cwd });
  if (status === 2) return null;
  if (status !== 0) throw new Error(`roost ${args.join(' ')}: ${stderr}`);
  const paths = globSync('**/*.yaml', { cwd }).sort();
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(cwd, path), 'utf8')]));
}

/** By the options of the command. */
export function initFolders(checkout: string, scratch: string): Record<string, Folder> {
  return Object.fromEntries(
    OPTIONS.flatMap((options) => {
      const folder = initFolder(checkout, scratch, options);
      return folder ? [[options, folder]] : [];
    }),
  );
}
