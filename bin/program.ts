/**
 * The command tree of `roost`. Each command is a folder in tools: `options.ts` declares the
 * command and imports `action.ts` only when it runs. Loading every action would take most of the
 * run time of a short command.
 */

import { Command, Option } from 'commander';
import { withoutSecrets } from '../firmware/config/choices.ts';
import { type Invocation, setInvocation, version } from '../firmware/index.ts';
import { OPERATOR_VERBS } from '../src/roles/member/orders.ts';
import { addBenchCommand } from '../tools/bench/options.ts';
import { addBoardCommand } from '../tools/board/options.ts';
import { addBuildCommand } from '../tools/build/options.ts';
import { addCheckCommand } from '../tools/check/options.ts';
import { addCleanCommand } from '../tools/clean/options.ts';
import { withDashHint } from '../tools/cli/arguments.ts';
import { listsAllCommands, manualFolder, shortenHelp } from '../tools/cli/help.ts';
import { withInvokedCommand } from '../tools/cli/say.ts';
import { requirePlatform } from '../tools/cli/windows.ts';
import { addCompareCommand } from '../tools/compare/options.ts';
import { addCompletionCommand } from '../tools/completion/options.ts';
import { addConnectCommand } from '../tools/connect/options.ts';
import { addDemoCommand } from '../tools/demo/options.ts';
import { addDoctorCommand } from '../tools/doctor/options.ts';
import { addEtherCommand } from '../tools/ether/options.ts';
import { addExploreCommand } from '../tools/explore/options.ts';
import { addFlashCommand } from '../tools/flash/options.ts';
import { addInitCommand } from '../tools/init/options.ts';
import { addJoinCommand } from '../tools/join/options.ts';
import { addKeygenCommand } from '../tools/keygen/options.ts';
import { addLogsCommand } from '../tools/logs/options.ts';
import { addMemberCommand } from '../tools/member/options.ts';
import { addMonitorCommand } from '../tools/monitor/options.ts';
import { addOperatorCommands } from '../tools/operate/options.ts';
import { addPlanCommand } from '../tools/plan/options.ts';
import { addReplayCommand } from '../tools/replay/options.ts';
import { addPadCommand, addRobotCommand } from '../tools/robot/options.ts';
import { addRevokeCommand, addRotateCommand } from '../tools/rotate/options.ts';
import { addSchemaCommand } from '../tools/schema/options.ts';
import { addShutdownCommand } from '../tools/shutdown/options.ts';
import { addSimCommand } from '../tools/sim/options.ts';
import { addTestCommand } from '../tools/test/options.ts';
import { addTopCommand } from '../tools/top/options.ts';
import { addUpCommand } from '../tools/up/options.ts';
import { addUpdateVerifyCommand } from '../tools/update-verify/options.ts';
import { addViewCommand } from '../tools/view/options.ts';
import { addTrialOptions } from './trial-options.ts';

/** Grouped and ordered as the help lists them. */
const COMMANDS: Readonly<Record<string, readonly ((program: Command) => void)[]>> = {
  'Everyday commands:': [
    addTopCommand,
    addLogsCommand,
    addMonitorCommand,
    addOperatorCommands,
    addDoctorCommand,
  ],
  'Set up and update a swarm:': [
    addInitCommand,
    addCheckCommand,
    addTestCommand,
    addFlashCommand,
    addBenchCommand,
    addConnectCommand,
    addUpCommand,
  ],
  'Plan and simulate:': [
    addDemoCommand,
    addPlanCommand,
    addSimCommand,
    addEtherCommand,
    addBoardCommand,
  ],
  'Keys and maintenance:': [
    addKeygenCommand,
    addJoinCommand,
    addRotateCommand,
    addRevokeCommand,
    addMemberCommand,
    addCleanCommand,
    addShutdownCommand,
  ],
  'Advanced:': [
    addRobotCommand,
    addPadCommand,
    addBuildCommand,
    addUpdateVerifyCommand,
    addSchemaCommand,
    addCompletionCommand,
    addViewCommand,
    addReplayCommand,
    addExploreCommand,
    addCompareCommand,
  ],
};

/** Hints for commands that other tools have. The parser suggests only similar spellings. */
const GUESSED_COMMANDS: ReadonlyMap<string | undefined, string> = new Map([
  ['status', 'To see the status of the swarm, run: roost top\n'],
  ['history', 'To see the history of a robot or pad, run: roost logs ID\n'],
]);

export function buildProgram(): Command {
  setInvocation({});
  const program: Command = new Command('roost')
    .description('Roost lets a swarm of robots share charging pads safely.')
    .version(version, '-v, --version', 'print the version')
    .addOption(new Option('-V').hideHelp())
    .on('option:V', () => {
      process.stdout.write(`${version}\n`);
      process.exit();
    })
    .helpOption('-h, --help', 'print this help')
    .addHelpText('after', () => helpFooter(program))
    .exitOverride()
    .hook('preAction', (_, command) => requirePlatform(command.name(), command.opts()))
    .hook('preAction', (_, command) => setInvocation(invocationOf(command)))
    .configureOutput({
      writeOut: (text) => process.stdout.write(withInvokedCommand(text)),
      writeErr: (text) => process.stderr.write(withInvokedCommand(text)),
      // The parser repeats an argument that it refuses, such as a misplaced webhook URL.
      outputError: (text, write) =>
        write(
          withDashHint(text.replace(/https?:\/\/[^\s']+/gi, withoutSecrets)).replace(
            /^error: /,
            'roost: ',
          ) + (GUESSED_COMMANDS.get(program.args[0]) ?? ''),
        ),
    });
  for (const [heading, group] of Object.entries(COMMANDS)) {
    program.commandsGroup(heading);
    for (const addCommand of group) addCommand(program);
  }
  program.helpCommand('help [command]', 'print help for a command');
  for (const command of program.commands) {
    addTrialOptions(command);
    command.showHelpAfterError(`For usage, run: roost help ${command.name()}`);
  }
  shortenHelp(program);
  return program.showHelpAfterError('For usage, run: roost help');
}

/** These run on the owner's computer, like the commands that they advise. */
const ADVISING_COMMANDS = [
  'flash',
  'doctor',
  'member',
  'join',
  'top',
  'acknowledge',
  ...OPERATOR_VERBS,
];

function invocationOf(command: Command): Invocation {
  if (!ADVISING_COMMANDS.includes(command.name())) return {};
  const { config, set } = command.opts<Invocation>();
  return { config, set: set?.filter((one) => withoutSecrets(one) === one) };
}

function helpFooter(program: Command): string {
  const manual = manualFolder();
  return [
    '',
    ...(listsAllCommands(program) ? [] : ['List all commands: roost help --all']),
    'Try a simulated swarm: roost demo',
    'Create your own swarm: roost init',
    ...(manual === null ? [] : [`Manual: ${manual}`]),
  ].join('\n');
}
