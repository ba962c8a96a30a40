/**
 * Generates the swarm.yaml that `roost init` writes. It has only what an owner may want to change.
 * A disabled setting follows its `#` without a space, so that removing that character enables it.
 */

import {
  DEFAULT_PROFILE,
  DERIVED_UDP,
  defaultTimingOf,
  HUB_URL,
  inline,
  isTransparent,
  MODULE_NAMES,
  type ModuleName,
  scaledTimingText,
  selectorOf,
  UDP_PORT,
} from '../../firmware/config/choices.ts';
import { type GuardName, isPassive, robotsAccept } from '../../src/protocol/index.ts';
import type { TimingProfile } from '../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../src/roles/charging/index.ts';
import { flowText } from '../swarm-file/yaml-text.ts';
import { ownProgramOf } from './own-program.ts';
import { TURTLEBOT_CHARGING, TURTLEBOT_NOTE, turtlebotEntry } from './turtlebot4.ts';

export interface NewSwarm {
  readonly swarm: string;
  readonly robots: number;
  readonly pads: number;
  readonly guard: GuardName;
  /** URL of the broker. Null if none was asked for, and there is no hub. */
  readonly broker: string | null;
  /** With --mosquitto: the `broker:` line with the members' credentials. */
  readonly access: string | null;
  /** MQTT, UDP, or the kind of serial radio module. */
  readonly radio: NewRadio;
  /** What robots and pads run on. */
  readonly board: NewBoard;
  /** The folder is a CommonJS project. */
  readonly isCommonJs?: boolean | undefined;
  /** The speed of virtual robots. Defaults to real time. With a program, it asks for simulated peers. */
  readonly speed?: number | undefined;
  /** The boards' SSH address, with `%id`. */
  readonly ssh?: string | undefined;
  /** By ID, the addresses that differ from `ssh`. Absent without --ssh. */
  readonly ownSsh?: ReadonlyMap<string, string> | undefined;
  /** The member whose board runs the broker and the monitor. */
  readonly hub?: string | undefined;
  /** With a hub: the public release key. */
  readonly publicKey?: string | undefined;
}

export const NEW_BOARDS = [
  'virtual',
  'uno',
  'uno-ina219',
  'pi',
  'program',
  'typescript',
  'johnny-five',
  'turtlebot4',
] as const;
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
/** The UDP address of members that each have a board of their own. */
export const BOARD_ADDRESS = `%id.local:${UDP_PORT}`;

export function swarmFileText(plan: NewSwarm): string {
  const { swarm, hub, board } = plan;
  const levels = board === 'turtlebot4' ? TURTLEBOT_CHARGING : RECOMMENDED_CHARGING;
  const sections = [
    `# yaml-language-server: $schema=./swarm.schema.json
# To see all settings, run: roost check --settings

swarm: ${inline(swarm)}
zone: main`,
    ...addressSections(plan),
    `# ${boardsNote(plan)}\nrobots:\n${robotLines(plan)}`,
    `# A failed robot closes its pad.\npads:\n${padLines(plan)}`,
    `# Battery levels in percent. A robot tops up at a free pad, requests one, or parks when critical.
charging: ${flowText({ ...levels, offDock: 'cable' })}`,
    board === 'turtlebot4' ? TURTLEBOT_BATTERY : MEASURED_BATTERY,
    ...(hub === undefined ? [] : HUB_SERVICES),
    ...linkSections(plan),
    fixedLines(plan),
  ];
  return `${sections.join('\n\n')}\n`;
}

const MEASURED_BATTERY = `# Your battery's gauge (voltage or fuel), and its time from empty to full.
#battery: { gauge: voltage, charge: 90m, measured: true }`;

const TURTLEBOT_BATTERY = `# With measured: true, the robots use these values too.
battery: { preset: turtlebot4, gauge: fuel, charge: 132m, measured: false }`;

const HUB_SERVICES = [
  `# Alarms on your phone.
#notify: { urlFile: ./notify.url }`,
  `# Your Home Assistant's or smart plug's broker.
#bridge: { mqtt: "mqtt://homeassistant.local", user: roost, passwordFile: ./bridge.password }`,
];

function addressSections({ ssh, hub }: NewSwarm): string[] {
  return [
    ...(ssh === undefined
      ? []
      : [`# The boards' address. %id stands for each ID.\nssh: ${JSON.stringify(ssh)}`]),
    ...(hub === undefined ? [] : [`# This board runs the broker and the monitor.\nhub: ${hub}`]),
  ];
}

function memberLines(
  { ownSsh }: NewSwarm,
  letter: string,
  count: number,
  rest: (number: number) => string,
): string {
  const lineOf = (number: number): string => {
    const ssh = ownSsh?.get(`${letter}${number}`);
    const address = ssh === undefined ? '' : `, ssh: ${JSON.stringify(ssh)}`;
    return `  - { id: ${letter}${number}${address}, ${rest(number)} }`;
  };
  return Array.from({ length: count }, (_, index) => lineOf(index + 1)).join('\n');
}

function robotLines(plan: NewSwarm): string {
  const { robots, pads, board, speed, ownSsh } = plan;
  if (board === 'turtlebot4')
    return Array.from({ length: robots }, (_, index) =>
      turtlebotEntry(index + 1, pads, ownSsh?.get(`r${index + 1}`)),
    ).join('\n');
  const own = ownProgramOf(plan);
  return memberLines(plan, 'r', robots, (number) => {
    if (own && (number === 1 || speed === undefined))
      return `board: { ${own.board}, leaveMs: ${PROGRAM_LEAVE_MS[speed === undefined ? 'real' : 'sample']} }`;
    if (hasBoardFiles(board)) return `pads: [p${number}], board: ${boardText(board)}`;
    return `board: ${speed === undefined ? boardText(board) : `{ virtual: { speed: ${speed} } }`}`;
  });
}

function padLines(plan: NewSwarm): string {
  const board = boardText(hasWiredPads(plan) ? plan.board : 'virtual');
  const rest = `board: ${board}, guard: ${plan.guard}`;
  return memberLines(plan, 'p', plan.pads, () => rest);
}

/** A hub implies the key, the credentials and the signed commands. */
function fixedLines(plan: NewSwarm): string {
  const { publicKey, access } = plan;
  if (publicKey !== undefined)
    return `# These two rarely change.\n${timingLines(plan)}\nupdate: ${flowText({ publicKey })}`;
  return `${timingLines(plan)}

# Keep the key secret. Anyone who has it can act as any member.
key: { file: ./swarm.key }${access === null ? '' : `\n\n# The members' accounts at the broker.\n${access}`}`;
}

/** The members that run on a board. */
export function boardIds({
  robots,
  pads,
  guard,
}: Pick<NewSwarm, 'robots' | 'pads' | 'guard'>): string[] {
  const ids = (letter: string, length: number): string[] =>
    Array.from({ length }, (_, index) => `${letter}${index + 1}`);
  return [...ids('r', robots), ...ids('p', isPassive({ guard }) ? 0 : pads)];
}

/**
 * The time in which a robot clears a pad. The file must state it, because leases depend on it. Fast
 * simulated robots would run empty during the lease that a real one needs.
 */
export const PROGRAM_LEAVE_MS = { real: 10_000, sample: 900 };

function timingLines({ radio, board, speed, robots, guard, hub }: NewSwarm): string {
  if (ownProgramOf({ board }) && speed !== undefined) {
    const sharers = { robots, passive: robotsAccept({ guard }), relayed: false };
    const pace = { speed, programLeaveMs: PROGRAM_LEAVE_MS.sample };
    return `${SCALED}\ntiming: ${scaledTimingText(profileOf(radio), sharers, pace)}`;
  }
  if (isNetwork(radio) && (board !== 'virtual' || hub !== undefined)) return 'timing: wifi';
  return `timing: ${profileOf(radio)}`;
}

const SCALED =
  '# dockedLeaseMs is scaled to the speed of the simulated robots. Remove it for real robots.';

function boardsNote(plan: NewSwarm): string {
  const { board, speed } = plan;
  const own = ownProgramOf(plan);
  if (board === 'turtlebot4') return TURTLEBOT_NOTE;
  const adding = 'To add a robot, copy a line and change its ID.';
  if (own && speed !== undefined)
    return `${own.main} controls r1, which clears a pad within leaveMs. Any other robots are simulated.`;
  if (own) return `${adding} A robot must clear a pad within leaveMs.`;
  if (board !== 'virtual')
    return 'Each shuttle needs its own pad. Its file in ./boards describes its wiring.';
  return speed === undefined
    ? `${adding} To speed one up, use board: { virtual: { speed: 600 } }.`
    : `${adding} For real time, use board: virtual.`;
}

/** Roost drives the pins of these boards. */
export function hasBoardFiles(board: NewBoard): boolean {
  return board !== 'virtual' && board !== 'turtlebot4' && ownProgramOf({ board }) === null;
}

/** Robots can guard only bare contacts, and a program or ROS 2 applies only to a robot. */
export function hasWiredPads(plan: Pick<NewSwarm, 'board' | 'guard'>): boolean {
  return hasBoardFiles(plan.board) && !robotsAccept(plan);
}

/** Whether the hub is a pad, and the pads are unwired. */
export function suitsHubGuard(plan: Omit<NewSwarm, 'swarm'>): boolean {
  return (
    !hasWiredPads(plan) &&
    boardIds(plan)
      .slice(plan.robots)
      .includes(plan.hub ?? '')
  );
}

function boardText(board: NewBoard): string {
  if (board === 'virtual') return 'virtual';
  const link = board === 'pi' ? 'gpio' : 'firmata, port: /dev/ttyACM0';
  return `{ johnny-five: ${link}, file: ./boards/%id.yaml }`;
}

function isNetwork(radio: NewRadio): radio is 'mqtt' | 'udp' {
  return radio === 'mqtt' || radio === 'udp';
}

/** The settings `radio` and `telemetry`, unless the hub implies them. */
function linkSections(plan: NewSwarm): string[] {
  const { radio, broker, access, guard, hub } = plan;
  const url = JSON.stringify(broker ?? LOCAL_BROKER);
  if (!isNetwork(radio)) {
    const gateway = hub ?? (isPassive({ guard }) ? 'r1' : 'p1');
    const telemetry = `telemetry: { mqtt: ${url}, gateway: ${gateway} }`;
    const prefix = broker !== null || access !== null ? '' : '#';
    if (broker === HUB_URL) return [`${overModules(radio)}\ntelemetry: { gateway: ${gateway} }`];
    return [overModules(radio), `${GATEWAY_NOTE}\n${prefix}${telemetry}`];
  }
  if (broker === HUB_URL) return [];
  const telemetry = `telemetry: { mqtt: ${url} }`;
  if (radio === 'mqtt' && hub === undefined)
    return [
      `# Members communicate through this broker.\nradio: { mqtt: ${url} }`,
      `${TELEMETRY_NOTE}\n${telemetry}`,
    ];
  if (broker === null)
    return [
      `${udpNote(plan)}\nradio:\n  ${udpEntry(plan, '    ')}`,
      `${TELEMETRY_NOTE}\n#${telemetry}`,
    ];
  const links = `radio:\n  - mqtt: ${url}\n  - ${udpEntry(plan, '      ')}`;
  if (hub !== undefined) return [`${links}\n${telemetry}`];
  return [
    `# Charging continues if either link fails.\n${udpNote(plan)}\n${links}`,
    `${TELEMETRY_NOTE}\n${telemetry}`,
  ];
}

const TELEMETRY_NOTE = '# The broker for roost monitor, roost top and commands such as roost hold.';
const GATEWAY_NOTE = `${TELEMETRY_NOTE} Only the gateway needs a network.`;

/** Simulated robots run on one machine, where each member needs its own port. */
export function isOnOneMachine({ board, hub }: Pick<NewSwarm, 'board' | 'hub'>): boolean {
  if (hub !== undefined) return false;
  return board === 'virtual' || ownProgramOf({ board })?.isSimulated === true;
}

function followsSsh(plan: NewSwarm): boolean {
  return !isOnOneMachine(plan) && (plan.hub ?? plan.ownSsh) !== undefined;
}

function udpNote(plan: NewSwarm): string {
  if (followsSsh(plan))
    return "# %host stands for the host in each member's ssh address, or for ID.local without one.";
  return isOnOneMachine(plan)
    ? `# On one machine, each member needs its own port. If each has its own board, with its ID as the\n# hostname, use udp: "${BOARD_ADDRESS}".`
    : "# %id is replaced with the member's ID, which must be its hostname. roost flash --sd sets this up.";
}

function udpEntry(plan: NewSwarm, indent: string): string {
  if (!isOnOneMachine(plan)) return `udp: "${followsSsh(plan) ? DERIVED_UDP : BOARD_ADDRESS}"`;
  const lines = boardIds(plan).map(
    (id, index) => `${indent}${id}: "127.0.0.1:${UDP_PORT + 1 + index}"`,
  );
  return ['udp:', ...lines].join('\n');
}

function overModules(radio: ModuleName): string {
  const { driver, module } = selectorOf(radio);
  const kind = module === undefined ? '' : `, module: ${module}`;
  return `# Without modules, use the path /tmp/roost/%id and run roost ether.
radio: { serial: { driver: ${driver}${kind}, path: /dev/ttyUSB0 } }`;
}

function profileOf(radio: NewRadio): TimingProfile {
  if (isNetwork(radio)) return DEFAULT_PROFILE;
  return defaultTimingOf(selectorOf(radio))!;
}
