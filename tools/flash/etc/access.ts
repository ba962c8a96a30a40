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
import type { EtcFile } from '../../shell/tar-stream.ts';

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
  const content = Buffer.from(lines.map((line) => `${line}\n`).join(''));
  return [{ path: 'roost-access.list', content, isSecret: false }];
}

/** Throws a ConfigError for what cannot work on any board. The guard checks the rest. */
export function assertDeployable(config: SwarmConfig, id: string): void {
  const board = boardOf(config, id);
  const refusal = (what: string, fix: string) => configError(shownPath(config.file), what, fix);
  if (board.kind === 'socket' && CONTROL_CHARACTER.test(board.written))
    throw refusal(`the socket path of ${id} contains a control character`, 'remove it');
}

function boardOf({ anonymous, boards, roster }: SwarmConfig, id: string): BoardConfig {
  return boards.get(anonymous && id === IDENTICAL_ID ? roster.robots[0]!.id : id)!;
}

function accessLines(board: BoardConfig): string[] {
  switch (board.kind) {
    case 'program':
      return ['body program', ...commandLines(board.program), ...grantLines(board.allow)];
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
