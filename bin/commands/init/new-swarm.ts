/** Generates the commented swarm.yaml that `roost init` writes. */

import {
  DEFAULT_PROFILE,
  defaultTimingOf,
  inline,
  isTransparent,
  MODULE_NAMES,
  type ModuleName,
  scaledTimingText,
  selectorOf,
} from '../../../firmware/config/choices.ts';
import { TIMING_PROFILES, type TimingProfile } from '../../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/levels.ts';
import { flowText } from '../../../tools/members/append-entry.ts';
import { ownProgramOf } from './own-program.ts';

export interface NewSwarm {
  readonly swarm: string;
  readonly robots: number;
  readonly pads: number;
  readonly guard: 'controller' | 'robots';
  /** URL of the broker. Null if none was asked for. */
  readonly broker: string | null;
  /** The `broker:` line with the members' credentials, or null. */
  readonly access: string | null;
  /** MQTT, UDP, or the kind of serial radio module. */
  readonly radio: NewRadio;
  /** What robots and pads run on. */
  readonly board: NewBoard;
  /** The speed of virtual robots. Defaults to real time. */
  readonly speed?: number | undefined;
}

export const NEW_BOARDS = ['virtual', 'uno', 'uno-ina219', 'pi', 'program', 'typescript'] as const;
type NewBoard = (typeof NEW_BOARDS)[number];

type NewRadio = 'mqtt' | 'udp' | ModuleName;
/** In the order of the help text: `plain` is the last resort among the transparent modules. */
export const NEW_RADIOS: readonly NewRadio[] = [
  'mqtt',
  'udp',
  ...MODULE_NAMES.filter((name) => isTransparent(name) && name !== 'plain'),
  'plain',
  ...MODULE_NAMES.filter((name) => !isTransparent(name)),
];

export const LOCAL_BROKER = 'mqtt://localhost:1883';
const UDP_PORT = 7440;
/** The UDP address of members that each have a board of their own. */
export const BOARD_ADDRESS = `%id.local:${UDP_PORT}`;

export function swarmFileText(plan: NewSwarm): string {
  const { swarm, robots, pads, guard, access, board, speed } = plan;
  const computed = (factor: number) => `{ virtual: { speed: ${factor} } }`;
  const own = ownProgramOf(board);
  const robotBoard = (number: number): string => {
    if (own && number === 1) return `{ ${own.board}, leaveMs: ${PROGRAM_LEAVE_MS} }`;
    if (own) return computed(speed ?? DEMO_SPEED);
    return speed === undefined ? boardText(board) : computed(speed);
  };
  // Bare contacts have no board, and a program applies only to a robot.
  const padBoard = boardText(guard === 'robots' || own ? 'virtual' : board);
  const list = (count: number, line: (number: number) => string) =>
    Array.from({ length: count }, (_, index) => `  - { ${line(index + 1)} }`).join('\n');
  return `# yaml-language-server: $schema=./swarm.schema.json
#
# The swarm: every robot and every pad is given this same file and the same key.
# What is wrong with it is told by: roost check

swarm: ${inline(swarm)}
zone: main

# 32 bytes that make a member one, in a file of mode 0600; or { env: ROOST_KEY }.
# Whoever has it can speak as any member.
key: { file: ./swarm.key }

${linkLines(plan)}${accessText(access)}

# One of ${TIMING_PROFILES.join(', ')};
# or numbers in place of some of a profile's: { profile: lan, leaseMs: 3000 }.
${timingLines(plan)}

# The highest rank leads.
${boardsNote(board, speed)}
robots:
${list(robots, (number) => `id: r${number}, rank: ${number}, board: ${robotBoard(number)}`)}

# Who admits robots to a pad: its controller, or the robots among themselves (bare contacts).
pads:
${list(pads, (number) => `id: p${number}, board: ${padBoard}, guard: ${guard}`)}

# Battery levels in percent. At topUpBelow a robot may use a free pad, but gives way to a robot at requestBelow.
charging: ${flowText(RECOMMENDED_CHARGING)}

# How often a waiting robot may be overtaken by more urgent ones.
queue: { maxOvertakes: 4 }

# Folder for what members must remember when they restart; one file per member.
state: ./state
`;
}

/** The speed of the robots in `roost demo`. */
const DEMO_SPEED = 600;
/**
 * The time in which the example's robot clears a pad. The file must state it, because leases depend
 * on it.
 */
const PROGRAM_LEAVE_MS = 900;

function timingLines({ radio, board, speed, robots, guard }: NewSwarm): string {
  if (ownProgramOf(board) && speed !== undefined) {
    const sharers = { robots, passive: guard === 'robots', relayed: false };
    const pace = { speed, programLeaveMs: PROGRAM_LEAVE_MS };
    return `${SCALED}\ntiming: ${scaledTimingText(profileOf(radio), sharers, pace)}`;
  }
  if (isNetwork(radio) && board !== 'virtual') return `${WIFI}\ntiming: wifi`;
  return `timing: ${profileOf(radio)}`;
}

const SCALED =
  '# The docked lease is scaled to the simulated robots. Remove dockedLeaseMs for real ones.';
const WIFI =
  '# wifi has a lease of 30 s, so a stall of the network does not turn a robot back on its way to the pad.';

function boardsNote(board: NewBoard, speed: number | undefined): string {
  const own = ownProgramOf(board);
  if (own) return programNote(own.main);
  if (board !== 'virtual') return REAL;
  return speed === undefined ? VIRTUAL : FAST;
}

function programNote(main: string): string {
  return `# r1 is driven by your program, ${main}. leaveMs is the longest time that its robot needs to clear a pad.
# The other robots are simulated, and run faster than real time.`;
}

const VIRTUAL = `# A virtual body is only computed, in real time; for one that lives faster write
# board: { virtual: { speed: 600 } }, for an Arduino board: { johnny-five: firmata, port: /dev/ttyACM0 }.`;

const FAST = `# A virtual body is only computed, and lives so many times faster than a real one; in real time write
# board: virtual, for an Arduino board: { johnny-five: firmata, port: /dev/ttyACM0 }.`;

const REAL = `# What leads to which pin stands in the board files; %id is the id of the member.
# For a body that is only computed write board: virtual.`;

function boardText(board: NewBoard): string {
  if (board === 'virtual') return 'virtual';
  const link = board === 'pi' ? 'gpio' : 'firmata, port: /dev/ttyACM0';
  return `{ johnny-five: ${link}, file: ./boards/%id.yaml }`;
}

function isNetwork(radio: NewRadio): radio is 'mqtt' | 'udp' {
  return radio === 'mqtt' || radio === 'udp';
}

/** The settings `radio` and `telemetry`. */
function linkLines(plan: NewSwarm): string {
  const { radio, broker, access, guard } = plan;
  const url = JSON.stringify(broker ?? LOCAL_BROKER);
  if (radio === 'mqtt')
    return `# How the members hear each other.\nradio: { mqtt: ${url} }\n\n${telemetryLines(url)}`;
  if (radio === 'udp') return broker === null ? overUdp(plan, url) : overBrokerAndUdp(plan, url);
  const gateway = guard === 'robots' ? 'r1' : 'p1';
  return overModules(radio, url, access === null ? null : gateway);
}

function telemetryLines(url: string): string {
  return `# Where states and events are published; nowhere without this line. With homeAssistant: true the members announce
# themselves to Home Assistant, with vda5050: "3.0" robots keep a fleet tool informed.
telemetry: { mqtt: ${url} }`;
}

function overUdp(plan: NewSwarm, url: string): string {
  return `# Members send their frames directly to each other, without a broker.
${udpNote(plan)}
radio:
  ${udpEntry(plan, '    ')}

# Charging needs no broker. roost monitor, roost top and commands such as roost hold need this line.
# telemetry: { mqtt: ${url} }`;
}

function overBrokerAndUdp(plan: NewSwarm, url: string): string {
  return `# Members send every frame both through the broker and directly, so charging continues if either link fails.
${udpNote(plan)}
radio:
  - mqtt: ${url}
  - ${udpEntry(plan, '      ')}

${telemetryLines(url)}`;
}

/** Simulated robots run on one machine, where each member needs its own port. */
export function isOnOneMachine({ board }: Pick<NewSwarm, 'board'>): boolean {
  return board === 'virtual' || ownProgramOf(board) !== null;
}

function udpNote(plan: NewSwarm): string {
  return isOnOneMachine(plan)
    ? `# These addresses are for one machine. For boards named after their members, write udp: "${BOARD_ADDRESS}".`
    : "# %id is the member's id, so each board must have that id as its hostname. roost flash --sd sets it.";
}

function udpEntry(plan: NewSwarm, indent: string): string {
  if (!isOnOneMachine(plan)) return `udp: "${BOARD_ADDRESS}"`;
  const ids = (letter: string, length: number) =>
    Array.from({ length }, (_, index) => `${letter}${index + 1}`);
  const members = [...ids('r', plan.robots), ...ids('p', plan.guard === 'robots' ? 0 : plan.pads)];
  const lines = members.map((id, index) => `${indent}${id}: "127.0.0.1:${UDP_PORT + 1 + index}"`);
  return ['udp:', ...lines].join('\n');
}

/** `gateway` is the member with a network. If it is null, the telemetry line is commented out. */
function overModules(radio: ModuleName, url: string, gateway: string | null): string {
  const { driver, module } = selectorOf(radio);
  const kind = module === undefined ? '' : `, module: ${module}`;
  return `# How the members hear each other: a radio module at this port, the same kind for all. %id in the path stands
# for the member's id. Without modules write /tmp/roost/%id, and start: roost ether
radio: { serial: { driver: ${driver}${kind}, path: /dev/ttyUSB0 } }

# Where states and events are published, by the one member that has a network.
${gateway === null ? '# ' : ''}telemetry: { mqtt: ${url}, gateway: ${gateway ?? 'p1'} }`;
}

function accessText(access: string | null): string {
  if (access === null) return '';
  return `

# Who the members are to the broker: %id stands for the member's own id.
${access}`;
}

function profileOf(radio: NewRadio): TimingProfile {
  if (isNetwork(radio)) return DEFAULT_PROFILE;
  return defaultTimingOf(selectorOf(radio))!;
}
