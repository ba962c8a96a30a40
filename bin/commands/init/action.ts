/** `roost init`: writes the files of a new swarm, ready to run. Never overwrites a file. */

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import {
  type BoardRole,
  boardSchemaJson,
  loadSwarm,
  loadZones,
  schemaJson,
  shippedBoardFile,
  writeNewKey,
} from '../../../firmware/config/index.ts';
import { brokerLine } from '../../../tools/broker/mosquitto/readme.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import { onFile, quoted, withInvokedCommand } from '../../terminal/shell.ts';
import { addBroker, secureUrl } from './add-broker.ts';
import {
  BOARD_ADDRESS,
  isOnOneMachine,
  LOCAL_BROKER,
  type NewSwarm,
  swarmFileText,
} from './new-swarm.ts';
import { type OwnProgram, ownProgramOf, programFilesOf } from './own-program.ts';

interface Options extends Omit<NewSwarm, 'swarm' | 'broker' | 'access'> {
  readonly folder: string;
  readonly swarm?: string;
  readonly broker?: string;
  /** Folder for the files of a broker. */
  readonly mosquitto?: string;
  /** With `mosquitto`: the file of an existing swarm. */
  readonly config?: string;
}

type Plan = Omit<NewSwarm, 'swarm'>;

type NewFile = [path: string, write: (path: string) => void];

const NAME = /^[A-Za-z0-9_-]{1,32}$/;

const SECURE_BROKER = 'mqtts://localhost:8883';

export function run({ config, mosquitto, ...options }: Options): void {
  if (config === undefined) {
    newSwarm(options, mosquitto ?? null);
    return;
  }
  if (mosquitto === undefined || options.folder !== '.') {
    const hint = 'write roost init -c swarm.yaml --mosquitto broker';
    throw new ExitError(`-c is for a broker of a swarm that is there; ${hint}`, EXIT.usage);
  }
  const url = options.broker ?? null;
  addBroker({ zones: loadZones(config, { env: {} }), folder: mosquitto, url });
}

function newSwarm(
  { folder, swarm, broker, ...rest }: Omit<Options, 'config' | 'mosquitto'>,
  mosquitto: string | null,
): void {
  const own = ownProgramOf(rest.board);
  if (rest.speed !== undefined && rest.board !== 'virtual' && own === null) {
    const hint = 'leave out --speed or --board';
    throw new ExitError(`--speed is for robots that are only computed; ${hint}`, EXIT.usage);
  }
  const options: Plan = {
    ...rest,
    broker: mosquitto === null ? (broker ?? null) : secureUrl(broker ?? SECURE_BROKER),
    access: mosquitto === null ? null : brokerLine(resolve(folder), resolve(mosquitto)),
  };
  const name = swarm ?? nameOf(folder);
  if (!NAME.test(name)) {
    const hint = 'use 1 to 32 letters, digits, - or _ for --swarm';
    throw new ExitError(`'${name}' cannot be the name of a swarm; ${hint}`, EXIT.usage);
  }
  const files: NewFile[] = [
    [join(folder, 'swarm.yaml'), writeNew(() => swarmFileText({ swarm: name, ...options }))],
    [join(folder, 'swarm.schema.json'), writeNew(schemaJson)],
    [join(folder, 'swarm.key'), writeNewKey],
    ...boardFiles(options).map(
      ([name, text]): NewFile => [join(folder, 'boards', name), writeNew(text)],
    ),
    ...(own ? programFilesOf(own, folder) : []).map(
      ([name, text]): NewFile => [join(folder, name), writeNew(text)],
    ),
  ];
  const existing = files.map(([path]) => path).filter((path) => existsSync(path));
  if (existing.length > 0) {
    const there = existing.length === 1 ? 'it is there already' : 'they are there already';
    const hint =
      mosquitto === null
        ? 'name another folder, or move what is there away'
        : `for a swarm that is there, write roost init -c ${quoted(files[0]![0])} --mosquitto ${quoted(mosquitto)}`;
    throw new ExitError(`${existing.join(', ')}: ${there}; ${hint}`, EXIT.usage);
  }
  writeAll(folder, files);
  const [swarmFile] = files[0]!;
  const config = loadSwarm(swarmFile, { env: {} });
  const ignored = ignoreSecrets(folder, options.board === 'typescript' ? ['node_modules/'] : []);
  say(`wrote ${[...files.map(([path]) => path), ...(ignored ? [ignored] : [])].join(', ')}`);
  if (mosquitto !== null) addBroker({ zones: [config], folder: mosquitto, url: null });
  process.stdout.write(
    own ? programSteps(swarmFile, own, options) : nextCommands(swarmFile, options),
  );
}

/**
 * A board file for each member, since each is calibrated separately, and the schemas for editors.
 */
function boardFiles({ board, robots, pads, guard }: Plan) {
  if (board === 'virtual' || ownProgramOf(board)) return [];
  const copyOf = (name: string) => () => readFileSync(shippedBoardFile(name), 'utf8');
  const members = (letter: string, count: number, name: string) =>
    Array.from({ length: count }, (_, index): [string, () => string] => [
      `${letter}${index + 1}.yaml`,
      copyOf(name),
    ]);
  const schema = (role: BoardRole): [string, () => string] => [
    `board-${role}.schema.json`,
    () => boardSchemaJson(role),
  ];
  const isPassive = guard === 'robots';
  return [
    ...members('r', robots, `robot-${board}.yaml`),
    schema('robot'),
    ...(isPassive ? [] : members('p', pads, `pad-${board === 'pi' ? 'pi' : 'uno'}.yaml`)),
    ...(isPassive ? [] : [schema('pad')]),
  ];
}

/** Derives a valid swarm name from the folder's name. */
function nameOf(folder: string): string {
  const name = basename(resolve(folder))
    .replace(/[^A-Za-z0-9_-]+/g, '-')
    .slice(0, 32);
  return /[A-Za-z0-9]/.test(name) ? name : 'orchard';
}

function writeNew(text: () => string): (path: string) => void {
  return (path) => writeFileSync(path, text(), { flag: 'wx' });
}

/** Writes all files or none. */
function writeAll(folder: string, files: readonly NewFile[]): void {
  for (const parent of new Set([folder, ...files.map(([path]) => dirname(path))])) {
    mkdirSync(parent, { recursive: true });
  }
  const written: string[] = [];
  try {
    for (const [path, write] of files) {
      write(path);
      written.push(path);
    }
  } catch (error) {
    const [next] = files[written.length]!;
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') written.push(next);
    for (const path of written) rmSync(path, { force: true });
    throw error;
  }
}

function nextCommands(swarmFile: string, plan: Plan): string {
  const { board, speed, radio } = plan;
  const config = onFile(swarmFile);
  const isSlow = board === 'virtual' && speed === undefined;
  const start =
    radio === 'udp' && !isOnOneMachine(plan)
      ? [
          'Next, prepare a card for each member. That also sets the hostname by which the others find it:',
          `  roost flash r1 --sd /media/$USER/bootfs${config}`,
        ]
      : [
          board === 'virtual'
            ? 'Next, start the swarm:'
            : 'Next, start the members whose boards are at this machine:',
          `  roost up${config}`,
        ];
  return withInvokedCommand(
    [
      ...start,
      ...(isSlow
        ? ['Its robots live as slowly as real ones; with --speed 600 they charge at once.']
        : []),
      'To look at the file, and at this machine:',
      `  roost check${config}`,
      `  roost doctor${config}`,
      ...simulationStep(config),
      '',
    ].join('\n'),
  );
}

function simulationStep(config: string): string[] {
  const file = config === '' ? ' -c swarm.yaml' : config;
  return ['Simulate a day of this swarm:', `  roost sim${file} --report day.html`];
}

function programSteps(
  swarmFile: string,
  { main, motors }: OwnProgram,
  { radio, broker }: Plan,
): string {
  const config = onFile(swarmFile);
  const url = radio === 'udp' ? broker : radio === 'mqtt' ? (broker ?? LOCAL_BROKER) : null;
  const isLocal = url !== null && /^(?:localhost|127\.|\[::1\])/.test(new URL(url).hostname);
  const edits = [
    ...(isLocal ? ['localhost in the swarm file with a broker that the robot can reach'] : []),
    ...(radio === 'udp' ? [`the UDP addresses with udp: "${BOARD_ADDRESS}"`] : []),
  ];
  return withInvokedCommand(
    [
      `${main} drives r1. Its robot is simulated until you put your hardware into ${motors}.`,
      'Next, validate the swarm file, and test the program:',
      `  roost check${config}`,
      `  roost bench r1 --check${config}`,
      'Run the swarm on this machine:',
      `  roost up${config}`,
      ...simulationStep(config),
      edits.length > 0
        ? `Replace ${edits.join(', and ')}, and deploy:`
        : "Deploy the program to the robot's board:",
      `  roost flash r1 --ssh pi@r1.local${config}`,
      '',
    ].join('\n'),
  );
}

const GITIGNORE_HEADER =
  '# Of Roost: whoever has a key or a password can speak as a member, and state is that of one machine.';
const GITIGNORE_LINES = ['*.key', '*.master', '*.password', '*.passwd', 'state/', 'mosquitto.db'];

/**
 * Adds missing lines to the folder's .gitignore. Returns its path, or null if none were missing.
 */
function ignoreSecrets(folder: string, more: readonly string[]): string | null {
  const path = join(folder, '.gitignore');
  const present = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const known = present.split(/\r?\n/).map((line) => line.trim());
  const missing = [...GITIGNORE_LINES, ...more].filter((line) => !known.includes(line));
  if (missing.length === 0) return null;
  const gap = present === '' ? '' : present.endsWith('\n') ? '\n' : '\n\n';
  writeFileSync(path, `${gap}${[GITIGNORE_HEADER, ...missing].join('\n')}\n`, { flag: 'a' });
  return path;
}
