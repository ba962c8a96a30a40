import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { signatureWarnings } from '../../../tools/doctor/signature-warnings.ts';
import { etcFilesOf } from '../../../tools/flash/etc/etc-files.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const SETTING = 'signedCommands: [repair]';

/** The path of a new swarm file, in which `setting` replaces the line that `init` writes. */
async function initialized(options: string[], setting = SETTING): Promise<string> {
  const cwd = mkdtempSync(join(scratch, 'lab-'));
  const { code, stderr } = await roostHere(['init', ...options], { cwd });
  expect(code, stderr).toBe(0);
  const file = join(cwd, 'swarm.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(SETTING, setting));
  return file;
}

test.each([[[]], [['--guard', 'robots']], [['--radio', 'udp']], [['--board', 'turtlebot4']]])(
  'init %j requires signed repairs',
  async (options) => {
    const config = loadSwarm(await initialized(options), { env: {} });
    expect([config.signedCommands, signatureWarnings(config)]).toEqual([['repair'], []]);
  },
);

test('check and flash warn about unsigned repairs for a pad that robots guard', async () => {
  const file = await initialized(['--guard', 'robots'], '');
  const warning = expect.stringMatching(/two robots on p1; .* set signedCommands: \[repair\]$/);
  const { code, stdout } = await roostHere(['check', '-c', file, '--json'], {});
  expect([code, JSON.parse(stdout).warnings]).toEqual([0, [warning]]);
  expect(etcFilesOf({ config: file, set: [], id: 'r1', env: {} }).warnings).toContainEqual(warning);
});

test.each<[string, string[], string, string[], RegExp[]]>([
  ['a controller', [], '', [], []],
  ['no telemetry', ['--guard', 'robots', '--radio', 'udp'], '', [], []],
  ['all membership changes signed', ['--guard', 'robots'], 'signedCommands: [member]', [], []],
  ['only stop signed', ['--guard', 'robots'], 'signedCommands: [stop]', [], [/\[stop, repair\]/]],
  ['a signed hold without Home Assistant', [], 'signedCommands: [hold, park]', [], []],
  ['hold signed, but not park', [], 'signedCommands: [hold]', [], [/\[hold, park\]/]],
  ['resume signed, but not park', [], 'signedCommands: [resume]', [], [/\[resume, park\]/]],
  [
    'signed commands of Home Assistant',
    [],
    'signedCommands: [stop, resume, hold, park]',
    ['telemetry.homeAssistant=true'],
    [/^Home Assistant.* remove hold, park, resume from/],
  ],
  [
    'a signed command of VDA 5050',
    [],
    'signedCommands: [lead, charge]',
    ['telemetry.vda5050="3.0"'],
    [/^VDA 5050.* remove charge from/],
  ],
])('the warnings for a file with %s', async (_what, options, setting, set, patterns) => {
  const config = loadSwarm(await initialized(options, setting), { set, env: {} });
  expect(signatureWarnings(config)).toEqual(patterns.map((one) => expect.stringMatching(one)));
});
