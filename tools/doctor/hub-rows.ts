/** What `doctor` and `check` say about the hub: whether it is on, and who would report its failure. */

import { connect } from 'node:net';
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { swarmCommand, unlessInvalid } from '../../firmware/index.ts';
import type { BrokerAddress } from '../../firmware/mqtt/index.ts';
import { TCP_OPTIONS } from '../../firmware/mqtt/index.ts';
import { isLoopbackHost } from '../../firmware/radio/index.ts';
import { hubOutageEffect, onlyBrokerEffect } from '../../monitor/host/hub-role.ts';
import { openTargets } from '../../monitor/host/notify-targets.ts';
import { mainBroker, usesHub } from '../broker/hub-settings.ts';
import { installation, installedMember } from './board/installed.ts';
import { ok, type Row, warn } from './row.ts';

const CONNECT_MS = 3000;

/** Null without a hub, and on the other boards, whose swarm files omit the targets. */
export function hubAlarmRow(config: SwarmConfig): Row | null {
  const { hub, file } = config;
  const { root, swarmFile } = installation();
  if (hub === undefined || (file === swarmFile && installedMember(root)?.id !== hub)) return null;
  const check = 'hub alarm';
  const test = swarmCommand('monitor', '--notify-test');
  const targets = unlessInvalid(() => openTargets([config], []));
  if (targets === null)
    return warn(check, 'not checked, because a URL in notify cannot be read', `run: ${test}`);
  const isOnHub = (host: string): boolean =>
    isLoopbackHost(host) || (usesHub(config) && host === mainBroker(config)!.host);
  const target = targets.find(({ pingedBy, ntfy, host }) => (pingedBy || ntfy) && !isOnHub(host!));
  if (target === undefined)
    return warn(
      check,
      `nothing would tell you if ${hub} fails`,
      'set notify to an ntfy topic or a ping URL on another computer (docs/run/notifications.md)',
    );
  const condition = target.ntfy ? 'runs ntfy 2.16 or later' : 'expects a ping every minute';
  return ok(check, `${target.label} reports a failure of ${hub}, if it ${condition}`);
}

/** Tells a failed hub from a failed broker as far as possible. Null if the broker has passed `links`. */
export async function hubOutageRow(
  config: SwarmConfig,
  links: readonly Row[],
): Promise<Row | null> {
  const hasFailed = links.some(
    ({ check, status }) => status === 'fail' && check.split(', ').includes('telemetry'),
  );
  if (!hasFailed || !usesHub(config)) return null;
  const { hub } = config;
  if (await isHostUp(mainBroker(config)!))
    return warn(
      'hub',
      `${hub} is on, but its broker failed the test. ${onlyBrokerEffect([config])}`,
      'see the telemetry check above',
    );
  return warn(
    'hub',
    `${hub} does not answer, so it is off or unreachable from here. ${hubOutageEffect([config])}`,
    `check the power and network of ${hub}`,
  );
}

/** Only a running computer refuses a connection. */
function isHostUp({ host, port }: BrokerAddress): Promise<boolean> {
  const socket = connect({ ...TCP_OPTIONS, host, port, signal: AbortSignal.timeout(CONNECT_MS) });
  return new Promise<boolean>((resolve) => {
    socket.on('connect', () => resolve(true));
    socket.on('error', (error) => {
      // A name with several addresses has an error for each.
      const errors: NodeJS.ErrnoException[] =
        error instanceof AggregateError ? error.errors : [error];
      resolve(errors.some(({ code }) => code === 'ECONNREFUSED'));
    });
  }).finally(() => socket.destroy());
}
