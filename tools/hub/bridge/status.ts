/** Reads the bridge's state from the hub's board. */

import { plainLines } from '../../../src/runtime/plain-text.ts';
import type { BoardShell } from '../../flash/shell/board-shell.ts';
import { runAsRoot } from '../survey.ts';
import { BRIDGE_FILE, STATUS_FILE } from './plan.ts';

/** Waits for the first attempt of a monitor that has just started. */
const BRIDGE_STATUS = `[ -f "$ROOST_ROOT/opt/roost/current/etc/${BRIDGE_FILE}" ] || exit 0
systemctl is-active -q roost-monitor.service || { echo the monitor is not running; exit 0; }
for second in $(seq 15); do
  ! grep -s . "$ROOST_ROOT/var/lib/roost/${STATUS_FILE}" || exit 0
  sleep 1
done
echo the other broker has not answered yet`;

/** `CONNECTED`, why the bridge is down, or null if the board has none. */
export async function bridgeStatus(shell: BoardShell): Promise<string | null> {
  return plainLines((await runAsRoot(shell, BRIDGE_STATUS)).stdout).trim() || null;
}
