import { appendFileSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { signatureWarnings } from '../../../tools/swarm-file/signature-warnings.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

/** The path of a new swarm file, with `setting` added. */
async function initialized(options: string[], setting: string): Promise<string> {
  const cwd = mkdtempSync(join(scratch, 'lab-'));
  const { code, stderr } = await roostHere(['init', ...options], { cwd });
  expect(code, stderr).toBe(0);
  const file = join(cwd, 'swarm.yaml');
  appendFileSync(file, setting);
  return file;
}

test.each<[string, string[], string, string[], RegExp[]]>([
  ['no setting', ['--guard', 'robots'], '', [], []],
  ['no telemetry', ['--radio', 'udp'], 'signedCommands: [hold]', [], []],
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
