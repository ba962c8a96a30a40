/**
 * What a board must set up so that the user's program can run in the member's service.
 *
 * The board receives a list of `KIND VALUE` lines, never unit directives. Its guard checks the list
 * against the board and writes the drop-in (firmware/system/guard/access.sh).
 */

import { posix } from 'node:path';
import type { AllowConfig, DeviceName } from '../../../firmware/body/index.ts';
import {
  type BoardConfig,
  configError,
  IDENTICAL_ID,
  type SwarmConfig,
  shownPath,
} from '../../../firmware/config/index.ts';
import { shellWord } from '../../../firmware/index.ts';
import type { EtcFile } from './named-files.ts';

/** The folder of the swarm file on a board. */
const ETC = '/etc/roost';
const CONTROL_CHARACTER = /\p{Cc}/u;

/**
 * Classes are given by major number where it is fixed, because systemd only resolves a name if the
 * driver is already loaded. A board need not have the groups.
 */
const DEVICE_GRANTS: Readonly<Record<DeviceName, readonly string[]>> = {
  audio: ['class 116', 'optional-group audio'],
  bluetooth: ['family AF_BLUETOOTH', 'optional-group bluetooth'],
  // libcamera finds its cameras through udev, which uses netlink.
  camera: [
    ...['class 81', 'class media', 'class dma_heap', 'class vchiq'],
    ...['family AF_NETLINK', 'optional-group video'],
  ],
  can: ['family AF_CAN', 'family AF_NETLINK'],
  gpiomem: ['class *gpiomem*', 'optional-group gpio'],
  gpu: ['class 226', 'optional-group video', 'optional-group render'],
  input: ['class 13', 'class hidraw', 'optional-group input'],
  netlink: ['family AF_NETLINK'],
  spi: ['class 153', 'optional-group spi'],
  usb: ['class 189', 'family AF_NETLINK', 'optional-group plugdev'],
  // Every member may use these.
  gpio: [],
  i2c: [],
  serial: [],
};

/** Extra files for the deployment's `etc/`. */
export function accessFiles(config: SwarmConfig, id: string): EtcFile[] {
  const board = boardOf(config, id);
  const lines = [...new Set(accessLines(board))];
  if (lines.length === 0) return [];
  const files = {
    'roost-access.list': lines.map((line) => `${line}\n`).join(''),
    ...(board.kind === 'own' && board.run ? launcherFiles(board.run) : {}),
  };
  return Object.entries(files).map(([path, text]) => {
    return { path, content: Buffer.from(text), isSecret: false };
  });
}

/** Extra variables for member.env. */
export function accessVariables(config: SwarmConfig, id: string): Record<string, string> {
  return boardOf(config, id).kind === 'own' ? { ROOST_CONFIG: `${ETC}/swarm.yaml` } : {};
}

/** Throws a ConfigError for what cannot work on any board. The guard checks the rest. */
export function assertDeployable(config: SwarmConfig, id: string): void {
  const board = boardOf(config, id);
  const refusal = (what: string, fix: string) => configError(shownPath(config.file), what, fix);
  if (board.kind === 'socket' && CONTROL_CHARACTER.test(board.written))
    throw refusal(`the socket path of ${id} contains a control character`, 'remove it');
  if (board.kind !== 'own') return;
  if (board.run === undefined)
    throw refusal(
      `${id} uses board: own without run, so the board would have no program to start`,
      'set run, for example board: { own: true, run: [node, ./rover.ts] }',
    );
  if (config.anonymous && id === IDENTICAL_ID)
    throw refusal(
      'identical robots cannot use board: own, because joinSwarm needs a fixed ID',
      'list the robots by ID, or use board: { program: [...] }',
    );
}

function boardOf({ anonymous, boards, roster }: SwarmConfig, id: string): BoardConfig {
  return boards.get(anonymous && id === IDENTICAL_ID ? roster.robots[0]!.id : id)!;
}

function accessLines(board: BoardConfig): string[] {
  switch (board.kind) {
    case 'program':
      return ['body program', ...commandLines(board.program), ...grantLines(board.allow)];
    case 'own':
      return ['body own', ...commandLines(board.run ?? []), ...grantLines(board.allow)];
    case 'socket':
      return [
        'body socket',
        `socket ${posix.resolve(ETC, board.written)}`,
        ...(board.group === undefined ? [] : [`socket-group ${board.group}`]),
      ];
    default:
      return [];
  }
}

/** What must exist on the board: the command, and a script that is named by its absolute path. */
function commandLines([command = '', ...args]: readonly string[]): string[] {
  const script = args.find((word) => !word.startsWith('-')) ?? '';
  const isScript = /^\/.*\.(?:py|[cm]?[jt]s|sh|rb|pl|jar)$/.test(script);
  const lines = [`command ${command}`, ...(isScript ? [`script ${script}`] : [])];
  return lines.filter((line) => !CONTROL_CHARACTER.test(line));
}

function grantLines(allow: AllowConfig | undefined): string[] {
  if (allow === undefined) return [];
  return [
    ...allow.groups.map((group) => `group ${group}`),
    ...allow.devices.flatMap((device) =>
      device.startsWith('/') ? `device ${device}` : DEVICE_GRANTS[device as DeviceName],
    ),
    ...allow.folders.map((folder) => `folder ${folder}`),
  ];
}

/** Starts `run` so that `node` and the package `roost` are those of the deployment's release. */
function launcherFiles(run: readonly string[]): Record<string, string> {
  return {
    'roost-run.sh': [
      'release=$(readlink -f /opt/roost/current/release)',
      'export ROOST_RELEASE="$(basename "$release")" PATH="$release/bin:$PATH"',
      `exec ${run.map(shellWord).join(' ')}\n`,
    ].join('\n'),
    'node_modules/roost/package.json': '{ "name": "roost", "exports": "./index.mjs" }\n',
    'node_modules/roost/index.mjs': "export * from '../../../release/lib/index.mjs';\n",
  };
}
