import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseMemberArgs } from '../../../bin/member-args.ts';
import { buildProgram } from '../../../bin/program.ts';
import {
  commandFor,
  idWithOptions,
  pathArgument,
} from '../../../firmware/platform/command-line.ts';

const IDS = ['r1', '-r1', '--r1', '-', '--', '-c', '-v', '--help', '-1'];

/** The operands and options that the full parser hands to the command. */
function parsed([name, ...args]: readonly string[]) {
  const program = buildProgram();
  const command = program.commands.find((one) => one.name() === name)!.action(() => {});
  program.parse([name!, ...args], { from: 'user' });
  return { operands: command.args, options: command.opts() };
}

test.each(IDS)('both parsers read the id %s', (id) => {
  const args = ['robot', ...idWithOptions(id, ['-c', 's.yaml'])];
  expect(parseMemberArgs(args)).toMatchObject({ id, config: 's.yaml' });
  expect(parsed(args)).toMatchObject({ operands: [id], options: { config: 's.yaml' } });
});

test.each(IDS)('suggested commands work for the id %s', (id) => {
  const typed = (line: string) => parsed(line.split(' ').slice(1));
  expect(typed(commandFor('flash', id, '--rollback --ssh pi@board'))).toMatchObject({
    operands: [id],
    options: { rollback: true, ssh: 'pi@board' },
  });
  expect(typed(`${commandFor('member rank', id)} 9`).operands).toEqual(['rank', id, '9']);
});

test.each(['robot', 'pad'])('the %s unit starts a member with any id', (role) => {
  const unit = new URL(`../../../firmware/system/systemd/roost-${role}.service`, import.meta.url);
  const line = /^ExecStart=.*\/bin\/roost (.*)$/m.exec(readFileSync(unit, 'utf8'))![1]!;
  for (const id of IDS) {
    const args = (options: string) =>
      line
        .replace('$ROOST_OPTIONS', options)
        .replace(/\$\{ROOST_ID\}/, id)
        .split(/ +/);
    expect(parseMemberArgs(args('--log debug'))).toMatchObject({ role, id, logLevel: 'debug' });
    expect(parsed(args('--metrics 9464')).operands).toEqual([id]);
  }
});

test('only ids and paths that start with a dash change their form', () => {
  expect(commandFor('flash', 'r1', '--status')).toBe('roost flash r1 --status');
  expect(['a.yaml', '-a.yaml'].map(pathArgument)).toEqual(['a.yaml', './-a.yaml']);
});
