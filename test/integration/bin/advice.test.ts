/** Runs the commands that alarms and `roost flash` advise. Only the broker and boards are absent. */

import { globSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { onFile } from '../../../firmware/index.ts';
import { fixText } from '../../../src/protocol/fix.ts';
import { ALARM_CODES, ALARM_GROUPS, alarmFix } from '../../../src/protocol/index.ts';
import { EXIT } from '../../../tools/cli/errors.ts';
import { addressedSwarm } from '../../support/addressed-swarm.ts';
import { advisedCommands, argumentsOf } from '../../support/advice.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { absentBroker } from '../../tools/link-swarm.ts';

// These run until they are interrupted, so they only load the file that their options name.
const loadOnly = vi.hoisted(() => async () => {
  const { loadZones } = await import('../../../firmware/config/index.ts');
  return { run: ({ config }: { config: string }) => void loadZones(config) };
});
vi.mock('../../../tools/up/action.ts', loadOnly);
vi.mock('../../../tools/top/action.ts', loadOnly);

const scratch = scratchFolder();

/** Reads the source, because no single run produces every message. */
function sourceOf(...patterns: string[]): string {
  return globSync(patterns.map((pattern) => join(import.meta.dirname, '../../..', pattern)))
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n')
    .replace(/^\s*(\/?\*|\/\/).*/gm, '')
    .replace(/(?:\$\{)?commandFor\('(flash)', [^,]+, '([^']*)'\)/g, '"roost $1 r1 $2"')
    .replace(/\$\{swarmCommand\('(\w+)'(?:,( )'([^']*)')?\)\}/g, '"roost $1$2$3"')
    .replace(
      /(?:\$\{)?\broost\('([a-z ]+)', (\w+)[^)]*\)\}?/g,
      (_, command, member) =>
        `"roost ${command} ${/^(pad|waker|closed)$/.test(member) ? 'p1' : 'r1'}"`,
    )
    .replace(/\$\{(pad|waker)\b[^{}]*\}/g, 'p1')
    .replace(/\$\{[^{}]*\}/g, 'r1');
}

const ofMembers = ALARM_CODES.flatMap((code) =>
  advisedCommands(fixText(alarmFix(code, code in ALARM_GROUPS.pad ? 'p1' : 'r1', 'p1'))),
);
const ofMonitor = advisedCommands(
  sourceOf('monitor/{view,notify,hub}/**/*.ts', 'src/runtime/reason-text.ts'),
);
/** Leaves out mentions of a command, and usage lines with placeholders. */
const ofFlash = sourceOf('tools/{flash,members,shell,swarm-file}/**/*.ts')
  .split(/(?:\b(?:run|with|see|or):? |")(?=roost (?:flash (?:r1 )?--|top|up))/)
  .slice(1)
  .map((text) => advisedCommands(text.replaceAll("'", '"'))[0]!)
  .filter((command) => !/[A-Z]/.test(command));

async function expectToRun(command: string, config: string): Promise<void> {
  const settings = { ssh: 'pi@%id.local', telemetry: { mqtt: await absentBroker() } };
  const { roost, file, folder } = await addressedSwarm(scratch, settings);
  renameSync(file, join(folder, config));
  const args = argumentsOf(command + onFile(config));
  // The absent broker never replies, so a longer wait would change nothing.
  if (/^(member|charge|release|park|logs|resume|acknowledge)$/.test(args[0]!))
    args.push('--patience', '0.2s');
  const { code, stderr } = await roost(...args);
  expect([EXIT.done, EXIT.unreachable], stderr).toContain(code);
}

test('commands are found in each source of advice', () => {
  expect(ofMembers).toContain('roost flash --all');
  expect(ofMonitor).toContain('roost acknowledge r1');
  expect(ofFlash).toContain('roost flash r1 --status');
});

test.each([...new Set([...ofMembers, ...ofMonitor])])('"%s" from an alarm runs', (command) =>
  expectToRun(command, 'swarm.yaml'),
);

test.each([...new Set(ofFlash)])('"%s" from flash -c FILE runs', (command) =>
  expectToRun(command, 'my farm.yaml'),
);
