/**
 * The commands that the manual shows do what they should, as they stand. All blocks of ```sh are run, in the order of the pages, by one
 * shell in a fresh folder that looks like a checkout. A word behind `sh` says why a block is not run; `stays` says that it
 * goes on while the rest of its page runs, and is ended with Ctrl-C. Readers see neither.
 */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, test } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { cleanEnvironment, run } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';

const root = join(import.meta.dirname, '../../..');
const scratch = scratchFolder();

interface Block {
  readonly text: string;
  readonly stays: boolean;
}

/** Those of a page that are run. In a list they are indented. */
function blocksOf(page: string): Block[] {
  const markdown = readFileSync(join(root, page), 'utf8');
  return [...markdown.matchAll(/^( *)```sh(?: (.+))?\n([\s\S]*?)^\1```$/gm)]
    .filter(([, , word]) => word === undefined || word === 'stays')
    .map(([, indent, word, text]) => ({
      text: text!.replaceAll(new RegExp(`^${indent}`, 'gm'), ''),
      stays: word === 'stays',
    }));
}

/** What stays has begun when it tells of an event, with its time; and it ends well. */
function scriptOf(page: string, blocks: readonly Block[] = blocksOf(page)): string {
  const lines = blocks.map(({ text, stays }) =>
    stays
      ? `(exec ${text.trim()}) >said 2>&1 &\nuntil grep -q '^[0-9]' said; do kill -0 $!; sleep 0.2; done`
      : text,
  );
  const end = blocks.some(({ stays }) => stays) ? 'kill -INT $!\nwait $!' : '';
  return [`echo '# ${page}'`, ...lines, end].join('\n');
}

/** As a reader has it after git clone and npm ci, with nothing of a former run. */
function freshCheckout(): string {
  const folder = mkdtempSync(join(scratch, 'checkout-'));
  for (const name of readdirSync(root)) symlinkSync(join(root, name), join(folder, name));
  return folder;
}

/** Where it may be had, a network of its own: there a port is free, and nobody else's broker answers. */
const ALONE = [
  'unshare',
  '--map-root-user',
  '--net',
  'sh',
  '-c',
  'ip link set lo up; exec "$@"',
  '-',
];
const isAllowed = spawnSync(ALONE[0]!, [...ALONE.slice(1), 'true']).status === 0;

async function follow(scripts: readonly string[], timeoutS: number): Promise<void> {
  const cwd = freshCheckout();
  // `timeout` leads a process group of its own, which takes what a failed script left running.
  const cleanup = `trap '[ $? = 0 ] || kill -KILL -$PPID' EXIT`;
  const script = [cleanup, 'set -ex', ...scripts].join('\n');
  const limit = ['timeout', '--signal=KILL', `${timeoutS}`];
  const [command, ...args] = [...(isAllowed ? ALONE : []), ...limit, 'sh', '-c', script];
  const PATH = [join(root, 'bin'), cleanEnvironment().PATH].join(delimiter);
  const { code, stdout, stderr } = await run(command!, args, { cwd, env: { PATH, HOME: cwd } });
  expect([code, code === 0 ? '' : `${stdout.slice(-2000)}\n${stderr.slice(-4000)}`]).toEqual([
    0,
    '',
  ]);
}

const index = readFileSync(join(root, 'docs/README.md'), 'utf8');
const manual = [...new Set([...index.matchAll(/\]\(([\w/-]+\.md)\)/g)].map(([, page]) => page!))]
  .map((page) => `docs/${page}`)
  .filter((page) => blocksOf(page).length > 0);

// The gate runs the README's other two commands.
test("the README's demo starts, and ends on Ctrl-C", () => {
  const [, args] = /^npm start -- ([^#]+)/m.exec(readFileSync(join(root, 'README.md'), 'utf8'))!;
  // A signal to npm alone would not reach its script.
  const text = `${manifest.scripts.start} ${args}`;
  return follow([scriptOf('README.md', [{ text, stays: true }])], 590);
}, 600_000);

test('the commands of the manual work', () => {
  expect(manual).toEqual(
    expect.arrayContaining(['docs/start/simulate.md', 'docs/reference/without-hub.md']),
  );
  return follow(
    manual.map((page) => scriptOf(page)),
    890,
  );
}, 900_000);
