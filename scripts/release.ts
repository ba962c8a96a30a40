/**
 * Releases the version in package.json: `npm run release -- [--dry-run] [--next VERSION]`.
 * It commits and tags in the current repository, and never pushes or publishes.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import semver from 'semver';

const CHANGELOG = 'CHANGELOG.md';
const MANIFESTS = ['package.json', 'package-lock.json'];
const USAGE = 'usage: npm run release -- [--dry-run] [--next VERSION]';

type Step = readonly [title: string, run: () => void];

const read = (path: string): string => readFileSync(path, 'utf8');
const git = (...args: string[]): string => execFileSync('git', args, { encoding: 'utf8' }).trim();
const unreleased = (version: string): string => `## ${version} (unreleased)\n`;
const isPlainVersion = (text: string): boolean => /^[\d.]+$/.test(text) && !!semver.valid(text);

/** Every reason why the repository cannot be released. */
function validate(version: string, next: string): string[] {
  const lock = JSON.parse(read('package-lock.json'));
  const [, newest = '', ...earlier] = read(CHANGELOG).split(/^(?=## )/m);
  const heading = unreleased(version);
  const notOlder = earlier
    .map((section) => section.split(/\s/)[1]!)
    .find((other) => !isPlainVersion(other) || semver.gte(other, version));
  return [
    git('status', '--porcelain') !== '' &&
      'the working tree has uncommitted changes; commit or discard them',
    git('branch', '--show-current') !== 'main' && 'releases are made from main; switch to it',
    (lock.version !== version || lock.packages[''].version !== version) &&
      `package-lock.json is not at ${version}; run npm install`,
    !newest.startsWith(heading) && `the first section of ${CHANGELOG} must be "${heading.trim()}"`,
    newest.startsWith(heading) &&
      newest.slice(heading.length).trim() === '' &&
      `${CHANGELOG} lists no changes for ${version}; describe them`,
    notOlder && `${version} is not newer than ${notOlder} in ${CHANGELOG}; raise the version`,
    git('tag', '--list', `v${version}`) !== '' &&
      `the tag v${version} already exists; raise the version`,
    existsSync(`test/released/${version}`) &&
      `test/released/${version} already exists; raise the version`,
    !(isPlainVersion(next) && semver.gt(next, version)) &&
      `--next ${next} must be a version such as 1.2.3 that is newer than ${version}`,
  ].filter((problem) => typeof problem === 'string');
}

function stepsOf(version: string, next: string): Step[] {
  const dated = `## ${version} (${new Date().toISOString().slice(0, 10)})\n`;
  return [
    command('run the gate', '.ci/run'),
    command('run every other test', '.ci/full'),
    command('update the list of public names', 'node', 'scripts/promised.ts', '--write'),
    command('record the baseline', 'node', 'test/released/make.ts', '.', version),
    command('test the baselines', 'node', 'scripts/test.ts', 'test/released'),
    [`date the changelog: ${dated.trim()}`, () => editChangelog(unreleased(version), dated)],
    [`commit and tag v${version}`, () => commitRelease(version)],
    [
      `move main to ${next} and commit`,
      () => {
        for (const path of MANIFESTS) setVersion(path, next);
        editChangelog(dated, `${unreleased(next)}\n${dated}`);
        commit(`release: start ${next}`, 'Boards compare versions to refuse downgrades.');
      },
    ],
  ];
}

function command(title: string, program: string, ...args: string[]): Step {
  const line = [program, ...args].join(' ');
  const run = (): void => {
    const path = program === 'node' ? process.execPath : program;
    const { status, signal } = spawnSync(path, args, { stdio: 'inherit' });
    if (status !== 0) throw new Error(`${line} failed (${signal ?? `exit code ${status}`})`);
  };
  return [`${title}: ${line}`, run];
}

function editChangelog(from: string, to: string): void {
  writeFileSync(CHANGELOG, read(CHANGELOG).replace(from, to));
}

function setVersion(path: string, version: string): void {
  const manifest = JSON.parse(read(path));
  manifest.version = version;
  if (manifest.packages) manifest.packages[''].version = version;
  writeFileSync(path, `${JSON.stringify(manifest, null, 2)}\n`);
}

function commit(subject: string, body: string): void {
  git('add', '--', CHANGELOG, ...MANIFESTS, 'scripts/promised/list.txt');
  git('commit', '--quiet', '-m', subject, '-m', body);
}

function commitRelease(version: string): void {
  // A baseline holds test keys and state folders, which ignore rules may match.
  git('add', '--force', '--', `test/released/${version}`);
  commit(`release: ${version}`, 'Later versions are tested against the recorded baseline.');
  git('tag', '--annotate', '-m', `Roost ${version}`, `v${version}`);
}

function fail(code: number, ...lines: string[]): never {
  for (const line of lines) console.error(`release: ${line}`);
  process.exit(code);
}

function readOptions(): { readonly 'dry-run'?: boolean; readonly next?: string } {
  try {
    return parseArgs({ options: { 'dry-run': { type: 'boolean' }, next: { type: 'string' } } })
      .values;
  } catch (error) {
    return fail(2, (error as Error).message, USAGE);
  }
}

const options = readOptions();
const { version } = JSON.parse(read('package.json'));
if (!isPlainVersion(version)) fail(1, `package.json has version ${version}; use one such as 1.2.3`);
const next = options.next ?? semver.inc(version, 'minor')!;
const problems = validate(version, next);
if (problems.length > 0) fail(1, ...problems);

const start = git('rev-parse', '--short', 'HEAD');
for (const [index, [title, run]] of stepsOf(version, next).entries()) {
  console.log(`${index + 1}. ${title}`);
  try {
    if (!options['dry-run']) run();
  } catch (error) {
    const isTagged = git('tag', '--list', `v${version}`) !== '';
    const undo = [
      `git reset --hard ${start}`,
      `rm -rf test/released/${version}`,
      ...(isTagged ? [`git tag -d v${version}`] : []),
    ];
    fail(1, (error as Error).message, `to start over, run: ${undo.join(' && ')}`);
  }
}
console.log(
  options['dry-run']
    ? 'Dry run: nothing was changed.'
    : `Tagged v${version}. Nothing was pushed or published.`,
);
