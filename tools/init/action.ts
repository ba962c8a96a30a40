/** `roost init`: writes the files of a new swarm, ready to run. Never overwrites a file. */

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import {
  type BoardRole,
  boardSchemaJson,
  loadSwarm,
  loadZones,
  type SwarmConfig,
  schemaJson,
  shippedBoardFile,
  sshAddressOf,
  writeNewKey,
  writeNewSecret,
} from '../../firmware/config/index.ts';
import { onFile, quoted, swarmCommand } from '../../firmware/index.ts';
import { hasController } from '../../src/protocol/index.ts';
import { NOTIFY_FILE, TOKENS_FILE } from '../broker/hub-settings.ts';
import { brokerLine } from '../broker/mosquitto/readme.ts';
import { usageError } from '../cli/errors.ts';
import { say, warn, withInvokedCommand } from '../cli/say.ts';
import { guardWarnings } from '../doctor/checked-swarm.ts';
import { NewSecrets } from '../hub/secrets.ts';
import { ignoreSecrets } from '../keys/secret-files.ts';
import { capacityWarnings } from '../plan/capacity-warnings.ts';
import { addBroker, secureUrl } from './add-broker.ts';
import { parseAddresses } from './addresses.ts';
import { defaultLogin, hubPads, hubSteps, hubUrl, newTopic, notifyUrlText } from './hub.ts';
import {
  BOARD_ADDRESS,
  boardIds,
  hasBoardFiles,
  hasWiredPads,
  isOnOneMachine,
  LOCAL_BROKER,
  type NewSwarm,
  swarmFileText,
} from './new-swarm.ts';
import {
  isCommonJsProject,
  type OwnProgram,
  ownProgramOf,
  programFilesOf,
  ROVER_LIMITS,
  roverNote,
  usesNode,
} from './own-program.ts';
import { turtlebotFiles, turtlebotSteps } from './turtlebot4.ts';

interface Options extends Omit<NewSwarm, 'swarm' | 'broker' | 'access' | 'publicKey' | 'ownSsh'> {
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

export function run({ config, mosquitto, ...options }: Options): Promise<void> | undefined {
  if (options.hub !== undefined && (config ?? mosquitto) !== undefined)
    throw usageError(
      config === undefined
        ? '--hub sets up Mosquitto itself; remove --mosquitto'
        : `--hub creates a new swarm; for an existing one, add hub: ${options.hub} to ${config}, and run ${swarmCommand('flash', '--all', { config })}`,
    );
  if (config === undefined) return warnOfCapacity(newSwarm(options, mosquitto ?? null));
  if (mosquitto === undefined || options.folder !== '.') {
    const hint = 'for example, run roost init -c swarm.yaml --mosquitto broker';
    throw usageError(
      `-c adds a broker to an existing swarm, so it requires --mosquitto and takes no directory argument; ${hint}`,
    );
  }
  const url = options.broker ?? null;
  addBroker({ zones: loadZones(config, { env: {} }), folder: mosquitto, url });
  return undefined;
}

async function warnOfCapacity(config: SwarmConfig): Promise<void> {
  for (const warning of await capacityWarnings(config)) warn(warning);
}

function newSwarm(
  { folder, swarm, broker, ...rest }: Omit<Options, 'config' | 'mosquitto'>,
  mosquitto: string | null,
): SwarmConfig {
  const isCommonJs = usesNode(rest.board) && isCommonJsProject(folder);
  const own = ownProgramOf({ board: rest.board, isCommonJs });
  if (rest.speed !== undefined && rest.board !== 'virtual' && !own?.isSimulated) {
    const hint = 'remove --speed or --board';
    throw usageError(`--speed applies only to simulated robots; ${hint}`);
  }
  if (hasBoardFiles(rest.board) && rest.robots > rest.pads)
    throw usageError(
      `--board ${rest.board} builds shuttles, which cannot steer, so each needs its own pad; ` +
        `use as many --pads as --robots, or --board johnny-five for rovers that share one`,
    );
  const hasHub = rest.hub !== undefined;
  const hosted = hubPads(rest);
  // Pads share a board by having its address, so the file needs addresses.
  const ssh = rest.ssh ?? (hosted.length > 0 ? defaultLogin(rest.board) : undefined);
  const options: Plan = {
    ...rest,
    isCommonJs,
    broker: mosquitto === null ? (broker ?? null) : secureUrl(broker ?? SECURE_BROKER),
    access: mosquitto === null ? null : brokerLine(resolve(folder), resolve(mosquitto)),
    ...(hasHub && { broker: hubUrl(rest, broker) }),
    ...(ssh !== undefined && parseAddresses(ssh, boardIds(rest), rest.hub ?? 'r1', hosted)),
  };
  const name = swarm ?? nameOf(folder);
  if (!NAME.test(name)) {
    const hint = 'use 1 to 32 letters, digits, - or _ for --swarm';
    throw usageError(`invalid swarm name '${name}'; ${hint}`);
  }
  using secrets = new NewSecrets();
  const swarmText = (): string =>
    swarmFileText({
      swarm: name,
      ...options,
      ...(hasHub && { publicKey: secrets.addReleaseKey(folder) }),
    });
  const notifyFile = join(folder, NOTIFY_FILE);
  const topic = hasHub && !existsSync(notifyFile) ? newTopic() : null;
  const others = [
    ...boardFiles(options),
    ...(own ? programFilesOf(own, folder, boardIds(options)) : []),
    ...(options.board === 'turtlebot4' ? turtlebotFiles(folder) : []),
  ];
  const files: NewFile[] = [
    [join(folder, 'swarm.yaml'), writeNew(swarmText)],
    [join(folder, 'swarm.schema.json'), writeNew(schemaJson)],
    [join(folder, 'swarm.key'), writeNewKey],
    ...others.map(([name, text]): NewFile => [join(folder, name), writeNew(text)]),
  ];
  if (topic !== null)
    files.push([notifyFile, (path) => writeNewSecret(path, notifyUrlText(topic))]);
  const existing = files.map(([path]) => path).filter((path) => existsSync(path));
  if (existing.length > 0) {
    const there = existing.length === 1 ? 'already exists' : 'already exist';
    const hint =
      mosquitto === null
        ? 'choose a different directory, or move the existing files'
        : `to add a broker to an existing swarm, run roost init -c ${quoted(files[0]![0])} --mosquitto ${quoted(mosquitto)}`;
    throw usageError(`${existing.join(', ')} ${there}; ${hint}`);
  }
  const [swarmFile] = files[0]!;
  const load = (): SwarmConfig => loadSwarm(swarmFile, { env: {} });
  writeAll(folder, files, () => hasHub && secrets.complete([load()]));
  const config = load();
  const ignored = ignoreSecrets(folder, [
    ...(usesNode(options.board) ? ['node_modules/'] : []),
    ...(hasHub ? [TOKENS_FILE, NOTIFY_FILE] : []),
  ]);
  const written = [
    ...files.map(([path]) => path),
    ...secrets.keep().map((path) => join(folder, relative(folder, path))),
  ];
  say(`wrote ${[...written, ...(ignored ? [ignored] : [])].join(', ')}`);
  if (options.ownSsh?.size) {
    const addresses = boardIds(options).map((id) => `${id} is ${sshAddressOf(config, id)}`);
    say(`${addresses.join(', ')}; to change an address, edit ssh in ${swarmFile}`);
  }
  for (const warning of guardWarnings(config)) warn(warning);
  if (
    own &&
    !own.isSimulated &&
    (rest.robots > ROVER_LIMITS.robots || rest.pads > ROVER_LIMITS.pads)
  )
    warn(
      `the tape in ${own.hardware} leads ${ROVER_LIMITS.robots} robots to one dock; for more, add your own navigation`,
    );
  if (mosquitto !== null) addBroker({ zones: [config], folder: mosquitto, url: null });
  if (hasHub) process.stdout.write(hubSteps(swarmFile, options, topic));
  else
    process.stdout.write(
      own ? programSteps(swarmFile, own, options) : nextCommands(swarmFile, options),
    );
  return config;
}

/**
 * A board file for each member, since each is calibrated separately, and the schemas for editors.
 */
function boardFiles({ board, robots, pads, guard }: Plan) {
  if (!hasBoardFiles(board)) return [];
  const members = (letter: string, count: number, name: string) =>
    Array.from({ length: count }, (_, index): [string, () => string] => [
      `boards/${letter}${index + 1}.yaml`,
      () => readFileSync(shippedBoardFile(name), 'utf8'),
    ]);
  const schema = (role: BoardRole): [string, () => string] => [
    `boards/board-${role}.schema.json`,
    () => boardSchemaJson(role),
  ];
  const files = [...members('r', robots, `robot-${board}.yaml`), schema('robot')];
  if (!hasWiredPads({ board, guard })) return files;
  return [
    ...files,
    ...members('p', pads, `pad-${board === 'pi' ? 'pi' : 'uno'}.yaml`),
    schema('pad'),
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

/** Writes all files, or none if that or `finish` fails. */
function writeAll(folder: string, files: readonly NewFile[], finish: () => void): void {
  for (const parent of new Set([folder, ...files.map(([path]) => dirname(path))])) {
    mkdirSync(parent, { recursive: true });
  }
  const written: string[] = [];
  try {
    for (const [path, write] of files) {
      write(path);
      written.push(path);
    }
    finish();
  } catch (error) {
    const [next] = files[written.length] ?? [];
    if (next && (error as NodeJS.ErrnoException).code !== 'EEXIST') written.push(next);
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
          'Next, prepare an SD card for each member. This also sets the hostname that other members use to reach it:',
          `  roost flash r1 --sd /media/$USER/bootfs${config}`,
        ]
      : [
          board === 'virtual'
            ? 'Next, start the swarm:'
            : 'Next, start the members whose hardware is connected to this machine:',
          `  roost up${config}`,
        ];
  return withInvokedCommand(
    [
      ...(board === 'turtlebot4' ? turtlebotSteps(config, hasController(plan)) : start),
      ...(isSlow
        ? [
            'The simulated robots run in real time. To see them charge within seconds, create the swarm with --speed 600.',
          ]
        : []),
      'Validate the swarm file and diagnose setup problems:',
      `  roost check${config}`,
      `  roost doctor${config}`,
      ...simulationStep(config),
      '',
    ].join('\n'),
  );
}

function simulationStep(config: string): string[] {
  const file = config === '' ? ' -c swarm.yaml' : config;
  return ['Simulate a day of operation:', `  roost sim${file} --report day.html`];
}

function programSteps(
  swarmFile: string,
  own: OwnProgram,
  { radio, broker, robots, speed, ownSsh }: Plan,
): string {
  const config = onFile(swarmFile);
  const url = radio === 'udp' ? broker : radio === 'mqtt' ? (broker ?? LOCAL_BROKER) : null;
  const isLocal = url !== null && /^(?:localhost|127\.|\[::1\])/.test(new URL(url).hostname);
  const { main, hardware, isSimulated } = own;
  const hasSimulatedPeers = speed !== undefined && robots > 1;
  const edits = [
    ...(isLocal ? ['localhost in the swarm file with a broker that the robot can reach'] : []),
    ...(radio === 'udp' && isSimulated ? [`the UDP addresses with udp: "${BOARD_ADDRESS}"`] : []),
  ];
  return withInvokedCommand(
    [
      `${main} controls ${hasSimulatedPeers ? 'r1' : 'every robot'}. ${isSimulated ? `The hardware is simulated until you add your code to ${hardware}.` : roverNote(own)}`,
      ...(hasSimulatedPeers
        ? ['The other robots do not run the program, because --speed makes them simulated.']
        : []),
      'Next, validate the swarm file and test the program:',
      `  roost check${config}`,
      `  roost test${config}`,
      `  roost bench r1 --check${config}`,
      ...(isSimulated ? ['Run the swarm on this machine:', `  roost up${config}`] : []),
      ...simulationStep(config),
      edits.length > 0
        ? `To deploy to the robot, replace ${edits.join(', and ')}. Then run:`
        : "Deploy the program to the robot's board:",
      `  roost flash r1${ownSsh === undefined ? ' --ssh pi@r1.local' : ''}${config}`,
      '',
    ].join('\n'),
  );
}
