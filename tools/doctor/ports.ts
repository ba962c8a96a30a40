/** Lists the serial ports and checks that this user may open them. */

import { realPath } from '../swarm-file/attempt.ts';
import { join } from 'node:path';
import { namesIn } from './board/files.ts';
import { mayOpen as canOpen, type MayOpen } from './machine.ts';
import { ok, type Row, warn } from './row.ts';

/** USB adapters, USB boards and the Raspberry Pi's UART. */
const PORT = /^(ttyUSB|ttyACM|ttyAMA)\d+$|^serial\d$/;

/** Tests override `devices` and `mayOpen`. */
export function portsRow(devices = '/dev', mayOpen: MayOpen = canOpen): Row {
  const ports = portsIn(devices);
  if (ports.length === 0) return ok('ports', 'no serial ports');
  const shut = ports.filter((path) => !mayOpen(path));
  if (shut.length === 0) return ok('ports', ports.join(', '));
  return warn(
    'ports',
    `permission denied for ${shut.join(', ')}`,
    'run sudo usermod -aG dialout $USER, then log in again',
  );
}

/** Lists each port once, by its stable by-id name if it has one. */
function portsIn(devices: string): string[] {
  const byId = namesIn(devices, 'serial/by-id').map((name) => join(devices, 'serial/by-id', name));
  const plain = namesIn(devices, '.')
    .filter((name) => PORT.test(name))
    .map((name) => join(devices, name));
  return [...Map.groupBy([...byId, ...plain], realPath).values()].map((names) => names[0]!);
}

