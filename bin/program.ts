/**
 * All commands with their arguments, in one tree. What a command does is loaded when it runs: most
 * of the time of a short command would go into loading the others.
 */

import { Argument, Command, Option } from 'commander';
import { NEW_BOARDS, NEW_RADIOS } from '../firmware/config/new-swarm.ts';
import { LOG_LEVELS } from '../firmware/platform/log.ts';
import { version } from '../firmware/platform/manifest.ts';
import { MEDIA } from '../sim/compare/baselines/medium.ts';
import { MOST_COMPARED, PROFILE_NAMES, TOPICS } from '../sim/compare/names.ts';
import { MOST, MOST_ROBOTS } from '../sim/explore/bounds.ts';
import { MAX_PADS, MAX_ROBOTS } from '../src/protocol/index.ts';
import {
  bodySpeed,
  brokerUrl,
  collect,
  duration,
  listenAddress,
  positiveNumber,
  shard,
  wholeNumber,
  withDashHint,
} from './arguments.ts';
import { addBrokerCommands } from './broker-commands.ts';
import { addScenarioOptions } from './commands/sim/scenario-options.ts';
import { addFlashCommands } from './flash-commands.ts';
import { addKeyCommands } from './key-commands.ts';
import { addLocalCommands } from './local-commands.ts';
import { addMemberCommand } from './member-commands.ts';
import { addMonitorCommands } from './monitor-commands.ts';
import { addPlanCommand } from './plan-command.ts';
import { asCalled } from './terminal/shell.ts';

const GUARDS = ['controller', 'robots'] as const;
const SCHEMAS = ['swarm', 'scenario', 'board-robot', 'board-pad'] as const;
const SHELLS = ['bash', 'zsh', 'fish'] as const;

export function buildProgram(): Command {
  const program = new Command('roost')
    .description('Firmware with which a swarm of robots shares charging pads')
    .version(version, '-v, --version', 'print the version')
    .addOption(new Option('-V').hideHelp())
    .on('option:V', () => {
      process.stdout.write(`${version}\n`);
      process.exit();
    })
    .helpOption('-h, --help', 'print this help')
    .helpCommand('help [command]', 'print the help of a command')
    .addHelpText('after', '\nSee it at work: roost demo\nBegin a swarm of your own: roost init')
    .exitOverride()
    .configureOutput({
      writeOut: (text) => process.stdout.write(asCalled(text)),
      writeErr: (text) => process.stderr.write(asCalled(text)),
      outputError: (text, write) => write(withDashHint(text).replace(/^error: /, 'roost: ')),
    });
  addSetUp(program);
  addLocalCommands(program, onSwarm);
  addMembers(program);
  addMonitorCommands(program, onSwarm);
  addMemberCommand(program, onSwarm);
  addKeyCommands(program, onSwarm);
  addBrokerCommands(program, onSwarm);
  addFlashCommands(program, onSwarm);
  addBench(program);
  addPlanCommand(program);
  addSimulator(program);
  addReplay(program);
  addExplore(program);
  addCompare(program);
  for (const command of program.commands) {
    command.showHelpAfterError(`Type: roost help ${command.name()}`);
  }
  return program.showHelpAfterError('Type: roost help');
}

function guardOption(description: string): Option {
  return new Option('--guard <guard>', description).choices(GUARDS).default('controller');
}

/** A command that needs the swarm file. */
function onSwarm(command: Command): Command {
  return command
    .option('-c, --config <file>', 'the swarm file', 'swarm.yaml')
    .option('--set <path=value>', 'another value for a setting (repeatable)', collect);
}

function addMembers(program: Command): void {
  program
    .command('demo')
    .description('try it out: a swarm of simulated robots on this machine')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MAX_ROBOTS), 5)
    .option(
      '--for <time>',
      'end after this time (default: at q or Ctrl-C)',
      duration('30s or 10min'),
    )
    .addOption(
      guardOption('who lets robots onto the pad: its controller, or the robots themselves'),
    )
    .option(
      '--speed <factor>',
      'how many times faster than real ones the robots live',
      positiveNumber,
      600,
    )
    .option(
      '--program <command>',
      'add a robot that your own program drives: the command that starts it',
    )
    .option('--http <port>', 'also show it on a web page at this port', wholeNumber(0, 65_535))
    .option('--trace <folder>', 'record what each member does, in a file of its own in this folder')
    .option('--trace-frames', 'record every radio message too, as roost replay needs it')
    .option('--json', 'print the summary as JSON')
    .action(async ({ for: forMs, ...options }) => {
      await (await import('./commands/demo/action.ts')).run({ ...options, forMs });
    });

  for (const role of ['robot', 'pad'] as const) {
    const what = role === 'robot' ? 'a robot' : "a pad's controller";
    onSwarm(program.command(role))
      .description(`run the firmware of ${what}`)
      .addArgument(idOf(role))
      .option('--trace <file>', 'record what happens in this file')
      .option('--trace-frames', 'record every radio message too, as roost replay needs it')
      .option(
        '--metrics <port>',
        'serve figures for Prometheus at this port, or at HOST:PORT',
        listenAddress,
      )
      .addOption(new Option('--log <level>', 'how much to log').choices(LOG_LEVELS).default('info'))
      .action(async (id, { log: logLevel, ...options }) => {
        await (await import('./commands/robot/action.ts')).run({
          role,
          id,
          logLevel,
          set: [],
          ...options,
        });
      });
  }
}

/** Robots that are all alike have none. */
function idOf(role: 'robot' | 'pad'): Argument {
  return role === 'robot'
    ? new Argument('[id]', 'id of the robot in the swarm file; none where the robots are all alike')
    : new Argument('<id>', 'id of the pad in the swarm file');
}

function addSimulator(program: Command): void {
  addScenarioOptions(
    program
      .command('sim')
      .description('simulate the swarm, with everything that can go wrong')
      .argument('[scenario]', 'a scenario file; options override it'),
  )
    .option('--trace <file>', 'record the run in this file, every radio message too')
    .option('--report <file>', 'write a web page that shows the run')
    .option('--shrink <file>', 'write the smallest scenario that still breaks the same promise')
    .option(
      '--shard <i/n>',
      'run only a part of the seeds, as 2/5: the second of five parts',
      shard,
    )
    .option('--threads <number>', 'how many runs at once', wholeNumber(1, 1024))
    .option(
      '--within <time>',
      'start no new run after this much real time',
      duration('10min or 1h30m'),
    )
    .option('--merge <files...>', 'add up the --json results of several parts')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', SIM_HELP)
    .action(async (scenario, options) => {
      await (await import('./commands/sim/action.ts')).run({ scenario, ...options });
    });
}

const SIM_HELP = `
With --seeds, each run also has another number of robots, kind of pad, speed and quality of clocks, unless an
option or a file says them. --trace, --report and --shrink show the first run that failed. Exit code 6: a promise
was broken.

  roost sim --radio wifi --speed 1 --for 24h
  roost sim --seed 7 --faults all --report run.html
  roost sim --seed 7 --faults bodies
  roost sim --seeds 1..1000 --faults all`;

function addBench(program: Command): void {
  onSwarm(program.command('bench'))
    .description('test one board by hand: watch its sensors, switch motors and relay, calibrate')
    .argument('<id>', 'id of a robot or a pad in the swarm file')
    .argument('[command...]', 'a single command (default: a panel, or commands from a pipe)')
    .option('--yes', 'do not ask before motors, relay or board file are touched')
    .option('--json', 'print the readings every second as JSON; with read, once')
    .option(
      '--check',
      'test the program that drives the robot with everything that can happen, and say what is wrong',
    )
    .addHelpText('after', BENCH_HELP)
    .action(async (id, words, options) => {
      await (await import('./commands/bench/action.ts')).run({ id, words, set: [], ...options });
    });
}

const BENCH_HELP = `
Stop the member first: two programs can't share a board. Everything that was switched on is off at the end.

A robot with a program of its own is told approach, leave and stop, and what it answers is shown. With --check it drives to
the pad and back by itself: clear its way first.

  roost bench r2
  roost bench r2 --check
  roost bench r2 calibrate 7.62
  roost bench p1 deadman --yes`;

function addReplay(program: Command): void {
  program
    .command('replay')
    .description('run a recorded trace again, and tell where this version acts differently')
    .argument('<trace>', 'a trace that was recorded with --trace-frames')
    .option('--member <id>', 'only this member of the trace')
    .option('--json', 'print the result as JSON')
    .action(async (trace, options) => {
      await (await import('./commands/replay/action.ts')).run({ trace, ...options });
    });
}

function addExplore(program: Command): void {
  const budget = wholeNumber(0, MOST);
  program
    .command('explore')
    .description('for developers: try every order of events in a tiny swarm')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MOST_ROBOTS))
    .addOption(new Option('--guard <guard>', 'who lets robots onto the pad').choices(GUARDS))
    .option('--depth <steps>', 'the longest path', wholeNumber(1, 1000))
    .option('--requests <number>', 'how often a robot asks for the pad', budget)
    .option('--losses <number>', 'how often a member misses a frame', budget)
    .option('--duplicates <number>', 'how often a frame comes twice', budget)
    .option('--crashes <number>', 'how often a member crashes', budget)
    .option('--time-outs <number>', 'how often time passes', budget)
    .option('--freezes <number>', 'how often a member sleeps through its time', budget)
    .option('--releases <number>', 'how often a person takes the pad from a robot', budget)
    .option('--lease-ms <ms>', 'how long a lease lasts; beats come every 300', wholeNumber(20, 1e6))
    .option('--max-states <number>', 'give up after so many', wholeNumber(1, 1e8), 20_000_000)
    .option('--json', 'print the result as JSON')
    .addHelpText('after', '\nWithout options it goes through the usual searches.')
    .action(async (options) => {
      (await import('./commands/explore/action.ts')).run(options);
    });
}

function addCompare(program: Command): void {
  program
    .command('compare')
    .description('compare Roost with the classic algorithms, over the same simulated radio')
    .addArgument(new Argument('[topic]', 'a single experiment').choices(Object.keys(TOPICS)))
    .addOption(
      new Option('--profile <name>', 'the kind of place and radio (default: lan)').choices(
        PROFILE_NAMES,
      ),
    )
    .addOption(
      new Option(
        '--medium <kind>',
        'one message reaches all, or each receiver needs its own (default: as it is in that place)',
      ).choices(MEDIA),
    )
    .option(
      '--robots <number>',
      'how many robots (default: the usual number, and others beside it)',
      wholeNumber(2, MOST_COMPARED),
    )
    .option(
      '--seed <number>',
      'decides everything that is random (default: 1)',
      wholeNumber(0, MOST),
    )
    .option('--report <file>', 'write a web page with charts')
    .option('--pictures <folder>', 'only draw, as SVG, who says what to whom in each algorithm')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', COMPARE_HELP)
    .action(async (topic, options) => {
      await (await import('./commands/compare/action.ts')).run({ topic, ...options });
    });
}

const COMPARE_HELP = `
Without a topic: mutual exclusion, or who may use the pad. Topics:

${Object.entries(TOPICS)
  .map(([topic, what]) => `  ${topic.padEnd(11)} ${what}`)
  .join('\n')}

docs/algorithms/tour.md goes through all of it, and says what each column means.

  roost compare --profile hc12
  roost compare elections --robots 9
  roost compare leases`;

function addSetUp(program: Command): void {
  program
    .command('init')
    .description('write the files of a new swarm: swarm.yaml, its schema and a key')
    .argument('[folder]', 'where to write them', '.')
    .option('--swarm <name>', 'name of the swarm (default: that of the folder)')
    .option('--robots <number>', 'how many robots', wholeNumber(1, MAX_ROBOTS), 3)
    .option('--pads <number>', 'how many charging pads', wholeNumber(1, MAX_PADS), 1)
    .addOption(guardOption('who lets robots onto a pad: its controller, or the robots themselves'))
    .addOption(
      new Option(
        '--board <kind>',
        'what robots and pads run on: simulated, an Arduino, a Raspberry Pi, or a program of your own',
      )
        .choices(NEW_BOARDS)
        .default('virtual'),
    )
    .option(
      '--speed <factor>',
      'how many times faster than real ones simulated robots live, say 600',
      bodySpeed,
    )
    .option('--broker <url>', 'the MQTT broker (default: mqtt://localhost:1883)', brokerUrl)
    .addOption(
      new Option('--radio <kind>', 'how members hear each other: a broker, or a radio module')
        .choices(NEW_RADIOS)
        .default('mqtt'),
    )
    .option(
      '--mosquitto <folder>',
      'also write the files for a Mosquitto broker: TLS, a user for each member, access rights',
    )
    .option('-c, --config <file>', 'with --mosquitto: an existing swarm file')
    .addHelpText('after', INIT_HELP)
    .action(async (folder, options) => {
      (await import('./commands/init/action.ts')).run({ folder, ...options });
    });

  onSwarm(program.command('check'))
    .description('check a swarm file and its key for mistakes')
    .option('--json', 'print the result as JSON')
    .addOption(
      new Option(
        '--compile-for <path>',
        'print what a member of this release starts with, where the swarm file lies at this path',
      ).hideHelp(),
    )
    .action(async (options) => {
      await (await import('./commands/check/action.ts')).run({ set: [], ...options });
    });

  program
    .command('doctor')
    .description('check this machine: what would keep a robot or pad from running well')
    .option('-c, --config <file>', 'the swarm file (default: swarm.yaml where there is one)')
    .option('--set <path=value>', 'another value for a setting (repeatable)', collect)
    .option('--as <id>', 'log in to the broker as this member')
    .option('--json', 'print the result as JSON')
    .action(async (options) => {
      await (await import('./commands/doctor/action.ts')).run({ set: [], ...options });
    });

  program
    .command('schema')
    .description('print the JSON Schema of swarm.yaml, of a scenario file or of a board file')
    .addArgument(new Argument('[file]', 'of which file').choices(SCHEMAS).default('swarm'))
    .action(async (file) => {
      (await import('./commands/schema/action.ts')).run(file);
    });

  program
    .command('completion')
    .description('print tab completion for your shell')
    .addArgument(new Argument('<shell>', 'your shell').choices(SHELLS))
    .addHelpText('after', COMPLETION_HELP)
    .action(async (shell) => {
      (await import('./commands/completion/action.ts')).run(shell, program);
    });
}

const INIT_HELP = `
Existing files are never overwritten. With -c, --mosquitto adds what is missing, such as the users of new robots.

  roost init orchard --speed 600
  roost init orchard --mosquitto orchard/broker --broker mqtts://hub.local:8883
  roost init -c swarm.yaml --mosquitto broker`;

const COMPLETION_HELP = `
Where to put it:
  bash  roost completion bash > ~/.local/share/bash-completion/completions/roost
  zsh   roost completion zsh > a folder of $fpath, as _roost
  fish  roost completion fish > ~/.config/fish/completions/roost.fish`;
