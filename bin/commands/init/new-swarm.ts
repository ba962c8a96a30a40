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
import { type GuardName, isPassive, robotsAccept } from '../../../src/protocol/index.ts';
import { TIMING_PROFILES, type TimingProfile } from '../../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';
import {
  ADMINISTRATIVE_COMMANDS,
  DERIVED_UDP,
  UDP_PORT,
} from '../../../tools/broker/hub-settings.ts';
import { flowText } from '../../../tools/members/append-entry.ts';
import { ownProgramOf } from './own-program.ts';
import { TURTLEBOT_CHARGING, TURTLEBOT_NOTE, turtlebotEntry } from './turtlebot4.ts';

export interface NewSwarm {
  readonly swarm: string;
  readonly robots: number;
  readonly pads: number;
  readonly guard: GuardName;
  /** URL of the broker. Null if none was asked for. */
  readonly broker: string | null;
  /** The `broker:` line with the members' credentials, or null. */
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
  const { swarm, robots, pads, guard, access, board, speed, ownSsh } = plan;
  const named = (id: string): string =>
    `id: ${id}${ownSsh?.has(id) ? `, ssh: ${JSON.stringify(ownSsh.get(id))}` : ''}`;
  const computed = (factor: number) => `{ virtual: { speed: ${factor} } }`;
  const own = ownProgramOf(plan);
  const robotBoard = (number: number): string => {
    if (own && (number === 1 || speed === undefined))
      return `{ ${own.board}, leaveMs: ${PROGRAM_LEAVE_MS[speed === undefined ? 'real' : 'sample']} }`;
    return speed === undefined ? boardText(board) : computed(speed);
  };
  const padBoard = boardText(hasWiredPads(plan) ? board : 'virtual');
  const list = (count: number, line: (number: number) => string) =>
    Array.from({ length: count }, (_, index) => `  - { ${line(index + 1)} }`).join('\n');
  const isTurtleBot = board === 'turtlebot4';
  const robotLines = isTurtleBot
    ? Array.from({ length: robots }, (_, index) =>
        turtlebotEntry(index + 1, pads, ownSsh?.get(`r${index + 1}`)),
      ).join('\n')
    : list(
        robots,
        (number) => `${named(`r${number}`)}, rank: ${number}, board: ${robotBoard(number)}`,
      );
  return `# yaml-language-server: $schema=./swarm.schema.json
#
# Roost swarm file. Every member (robot or pad controller) uses the same file and the same key.
# After you edit this file, validate it with: roost check

swarm: ${inline(swarm)}
zone: main
${installationLines(plan)}
# The 32-byte shared key. Keep it secret (mode 0600): anyone who has it can impersonate any member.
# To read it from an environment variable instead, use { env: ROOST_KEY }.
key: { file: ./swarm.key }

${linkLines(plan)}${accessText(access)}

# The commands that members accept only if they are signed with the key, as Roost's tools do.
${signatureLines(plan)}

# The timing profile of the link: ${TIMING_PROFILES.join(', ')}.
# To override individual values, use a mapping such as { profile: lan, leaseMs: 3000 }.
${timingLines(plan)}

# The robots. The running robot with the highest rank becomes the leader.
# To give a robot or pad a display name, add for example name: Rosie. Do not change its ID.
${boardsNote(plan)}
robots:
${robotLines}

# The charging pads. The guard admits one robot at a time:
#   hub         the hub and one robot, or all robots if the hub is off; for a pad without hardware
#   controller  only the pad's controller
#   robots      a majority of the robots, for a pad that has no controller
# If a robot stops responding on a pad or on its way there, waitUntilClear
# keeps the others away until that robot reports or you run: roost release p1
pads:
${list(pads, (number) => `${named(`p${number}`)}, board: ${padBoard}, guard: ${guard}, waitUntilClear: true`)}

# Battery levels, in percent:
#   requestBelow   the robot stops working and requests a pad
#   topUpBelow     the robot may use a pad that no other robot needs
#   chargeTo       the robot leaves the pad
#   criticalBelow  the robot parks until its turn and raises an alarm${isTurtleBot ? '\n#   emptyAt        the robot switches itself off' : ''}
# With offDock: cable, a robot that charges away from the pads stops until you unplug it.
# Use offDock: onboard for a source such as a solar panel.
charging: ${flowText({ ...(isTurtleBot ? TURTLEBOT_CHARGING : RECOMMENDED_CHARGING), offDock: 'cable' })}
${isTurtleBot ? TURTLEBOT_BATTERY : MEASURED_BATTERY}
# The maximum number of times that a waiting robot can be overtaken by more urgent robots.
queue: { maxOvertakes: 4 }

# The directory in which members store the state that must survive a restart.
state: ./state
`;
}

const MEASURED_BATTERY = `
# Your real battery. gauge is voltage if the level is computed from a voltage, and otherwise fuel.
# charge is the capacity divided by the charger's current: 3 Ah at 2 A is 90m.
# battery: { gauge: voltage, charge: 90m, measured: true }
`;

const TURTLEBOT_BATTERY = `
# The battery that roost sim, plan and check assume: a preset, or the path of a CSV log.
battery: turtlebot4
# To give the robots their gauge and their time from empty to full, use this line instead:
# battery: { preset: turtlebot4, gauge: fuel, charge: 132m, measured: true }
`;

function installationLines({ ssh, hub }: NewSwarm): string {
  const login = `
# The login and address of each board. %id is replaced with the member's ID. To give one board a
# different address, add for example ssh: pi@192.168.1.21 to its line.
ssh: ${JSON.stringify(ssh)}
`;
  const services = `
# The board on which roost flash --all installs the broker and the monitor. Keep it switched on.
# In the broker's URL, %hub stands for the host in that board's ssh address.
hub: ${hub}

# To appear in Home Assistant, or to use a smart plug on your existing broker, name that broker:
#bridge: { mqtt: "mqtt://homeassistant.local", user: roost, passwordFile: ./bridge.password }

# To send alarms to the URL in notify.url, remove the # from the next line.
#notify: { urlFile: ./notify.url }
`;
  return (ssh === undefined ? '' : login) + (hub === undefined ? '' : services);
}

function signatureLines({ publicKey }: NewSwarm): string {
  if (publicKey === undefined)
    return `# A repair changes the members without a vote. You can add other commands, such as member or stop.
signedCommands: [repair]`;
  return `signedCommands: ${flowText(ADMINISTRATIVE_COMMANDS)}

# Boards accept an update over MQTT only if release.key has signed it.
update: ${flowText({ publicKey })}`;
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
  if (isNetwork(radio) && board === 'turtlebot4') return 'timing: wifi';
  if (isNetwork(radio) && (board !== 'virtual' || hub !== undefined))
    return `${WIFI}\ntiming: wifi`;
  return `timing: ${profileOf(radio)}`;
}

const SCALED =
  '# dockedLeaseMs is scaled to the speed of the simulated robots. Remove it for real robots.';
const WIFI =
  '# The wifi profile has a 30 s lease, so a brief network stall does not interrupt docking.';

function boardsNote(plan: NewSwarm): string {
  const { board, speed } = plan;
  const own = ownProgramOf(plan);
  if (own) return programNote(own.main, speed);
  if (board === 'turtlebot4') return TURTLEBOT_NOTE;
  if (board !== 'virtual') return REAL;
  return speed === undefined ? VIRTUAL : FAST;
}

function programNote(main: string, speed: number | undefined): string {
  if (speed === undefined)
    return `# Every robot runs your program, ${main}. leaveMs is the longest time that it needs to clear a pad.`;
  return `# Your program, ${main}, controls r1. leaveMs is the longest time that r1 needs to clear a pad.
# Any other robots are simulated, and run faster than real time.`;
}

const ARDUINO = '# For a robot with an Arduino, start from roost init --board johnny-five.';

const VIRTUAL = `# These robots are simulated in real time. To speed one up, use board: { virtual: { speed: 600 } }.
${ARDUINO}`;

const FAST = `# These robots are simulated, and speed is a multiple of real time. For real time, use board: virtual.
${ARDUINO}`;

const REAL = `# The files in ./boards describe each member's wiring. %id is replaced with the member's ID.
# For a simulated robot, use board: virtual.`;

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

/** The settings `radio` and `telemetry`. */
function linkLines(plan: NewSwarm): string {
  const { radio, broker, access, guard } = plan;
  const url = JSON.stringify(broker ?? LOCAL_BROKER);
  if (plan.hub !== undefined && isNetwork(radio)) return overBrokerAndUdp(plan, url);
  if (radio === 'mqtt')
    return `# The MQTT broker through which members communicate.\nradio: { mqtt: ${url} }\n\n${telemetryLines(url)}`;
  if (radio === 'udp') return broker === null ? overUdp(plan, url) : overBrokerAndUdp(plan, url);
  const gateway = plan.hub ?? (isPassive({ guard }) ? 'r1' : 'p1');
  return overModules(radio, url, gateway, broker !== null || access !== null);
}

function telemetryLines(url: string): string {
  return `# The MQTT broker for status, events and commands. roost monitor and roost top need it.
# Add homeAssistant: true for Home Assistant discovery, or vda5050: "3.0" for a VDA 5050 feed.
telemetry: { mqtt: ${url} }`;
}

function overUdp(plan: NewSwarm, url: string): string {
  return `# Members communicate directly over UDP, without a broker.
${udpNote(plan)}
radio:
  ${udpEntry(plan, '    ')}

# Charging works without a broker. Uncomment the telemetry line to use roost monitor, roost top and
# operator commands such as roost hold.
# telemetry: { mqtt: ${url} }`;
}

function overBrokerAndUdp(plan: NewSwarm, url: string): string {
  return `# Members send every message over both MQTT and UDP, so charging continues if either link fails.
${udpNote(plan)}
radio:
  - mqtt: ${url}
  - ${udpEntry(plan, '      ')}

${telemetryLines(url)}`;
}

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
    ? `# These addresses work on one machine. If each member has its own board, with its ID as the\n# hostname, use udp: "${BOARD_ADDRESS}".`
    : "# %id is replaced with the member's ID, which must be its hostname. roost flash --sd sets this up.";
}

function udpEntry(plan: NewSwarm, indent: string): string {
  if (!isOnOneMachine(plan)) return `udp: "${followsSsh(plan) ? DERIVED_UDP : BOARD_ADDRESS}"`;
  const lines = boardIds(plan).map(
    (id, index) => `${indent}${id}: "127.0.0.1:${UDP_PORT + 1 + index}"`,
  );
  return ['udp:', ...lines].join('\n');
}

/** `gateway` is the member with a network. Without a broker, the telemetry line is commented out. */
function overModules(radio: ModuleName, url: string, gateway: string, hasBroker: boolean): string {
  const { driver, module } = selectorOf(radio);
  const kind = module === undefined ? '' : `, module: ${module}`;
  return `# The serial radio module through which members communicate. All members need the same type.
# %id in the path is replaced with the member's ID. To try it without radio modules, set the path
# to /tmp/roost/%id and run: roost ether
radio: { serial: { driver: ${driver}${kind}, path: /dev/ttyUSB0 } }

# The MQTT broker for status, events and commands. Only the gateway member needs a network
# connection, and it forwards telemetry for the others.${hasBroker ? '' : ' Uncomment the next line to enable it.'}
${hasBroker ? '' : '# '}telemetry: { mqtt: ${url}, gateway: ${gateway} }`;
}

function accessText(access: string | null): string {
  if (access === null) return '';
  return `

# The credentials for the broker. %id is replaced with the member's ID.
${access}`;
}

function profileOf(radio: NewRadio): TimingProfile {
  if (isNetwork(radio)) return DEFAULT_PROFILE;
  return defaultTimingOf(selectorOf(radio))!;
}
