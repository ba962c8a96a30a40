/** Combines the options, the hub's role and a board's own settings into a member's configuration. */

import type { SwarmConfig } from '../../../firmware/config/index.ts';
import { UserError } from '../../../firmware/index.ts';
import { LOCAL_BROKER_VARIABLE } from '../../../firmware/mqtt/index.ts';
import { isLoopbackHost } from '../../../firmware/radio/index.ts';
import { mainBroker, usesHub } from '../../broker/hub-settings.ts';
import { namedHub, selectedZone } from '../../swarm-file/swarm-file.ts';
import type { PreservedSettings } from '../board/facts.ts';
import type { FlashOptions } from '../context.ts';
import { type Etc, etcFilesOf } from '../etc/etc-files.ts';
import { hubMonitor, NEW_MONITOR_OPTIONS } from '../hub/monitor.ts';
import type { Program } from '../program/program-files.ts';

export function isHub(config: SwarmConfig, id: string): boolean {
  return config.hub === id && usesHub(config);
}

/** Builds the board's configuration from local files only. Throws a ConfigError. */
export function etcOf(
  options: FlashOptions,
  id: string,
  onBoard?: PreservedSettings,
  program?: Program,
): Etc {
  const { config, set, text, plannedLock, status, rollback, wifiPasswordFile } = options;
  const home = namedHub(options) === id ? selectedZone(options, { member: id }) : null;
  const runsHub = home !== null && isHub(home, id);
  if (runsHub && options.monitor === false)
    throw new UserError(
      `${id} is the hub, which always runs the monitor; remove --no-monitor`,
      'usage',
    );
  const kept = runsHub ? hubMonitor(onBoard) : onBoard;
  const { monitor = kept?.monitor } = options;
  const isInspection = status === true || rollback === true;
  return etcFilesOf({
    config,
    set,
    text,
    plannedLock,
    id,
    monitor,
    hasOldGuard: options.oldGuard?.includes(id),
    settings: {
      // A monitor that already runs is never opened to the network unasked.
      ...(monitor && !kept?.monitor && { ROOST_MONITOR_OPTIONS: NEW_MONITOR_OPTIONS }),
      ...kept?.settings,
      ...(runsHub && localBroker(home)),
    },
    isInspection,
    wifiPasswordFile,
    program,
  });
}

function localBroker(config: SwarmConfig): Record<string, string> {
  const { host, port } = mainBroker(config)!;
  return isLoopbackHost(host) ? {} : { [LOCAL_BROKER_VARIABLE]: `${host}:${port}` };
}
