/** A site whose members and broker are real. */

import { copyFileSync, writeFileSync } from 'node:fs';
import { connectAsync } from 'mqtt';
import { onTestFinished } from 'vitest';
import { ROOST } from '../bin/run-roost.ts';
import { STEPPED_PROGRAM, steppedBoard } from '../integration/processes/stepped-robot.ts';
import { BOARDS, boardSite } from './board-site.ts';
import { makeRelease } from './fake-release.ts';
import { freePort } from './free-port.ts';
import { startMosquitto } from './mosquitto.ts';
import { until } from './until.ts';

const WITHIN_MS = 120_000;

/** What the unit does, with `program` as the release's `roost`. */
function memberScript(program: string): string {
  return `#!/bin/sh
case $1 in robot | pad) ;; *) exit 0 ;; esac
etc=$ROOST_ROOT/opt/roost/current/etc
set -a
. "$etc/member.env"
ROOST_STATE=$ROOST_ROOT/var/lib/roost ROOST_HEALTH=$ROOST_ROOT/run/roost/health
mkdir -p "$ROOST_ROOT/run/roost"
exec ${program} "$1" -c "$etc/swarm.yaml" "$ROOST_ID" >>"$ROOST_ROOT.log" 2>&1
`;
}

/** The robots r1 and r2 want to charge, and stay on their pads. */
export async function memberSite(scratch: string) {
  const site = boardSite(scratch, { stayS: 2 });
  const { path, read } = site;
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url);
  onTestFinished(async () => {
    BOARDS.forEach(site.switchOff);
    await client.endAsync(true);
    await broker.dispose();
  });
  writeFileSync(path('hold'), '');
  copyFileSync(STEPPED_PROGRAM, path('owner/robot.py'));
  makeRelease(path('new'), { version: '9.0.0', program: memberScript(ROOST) });
  const newest = new Map<string, string>();
  client.on('message', (topic, payload) => newest.set(topic, payload.toString()));
  await client.subscribeAsync('roost/site/#');
  const of = (id: string, leaf: string) =>
    newest.get(`roost/site/${id.startsWith('p') ? 'pads' : 'robots'}/${id}/${leaf}`);
  const isOnline = (id: string) => of(id, 'availability') === 'online';
  const state = (id: string) => JSON.parse((isOnline(id) && of(id, 'state')) || '{}');
  const port = await freePort();
  return {
    ...site,
    isOnline,
    state,
    flash: (options: string) => site.roost(`flash ${options} --image ../new`),
    /** Each of `pads` is the inside of a pad's line, without its board. */
    describe(pads: readonly string[], more = '') {
      const robot = (id: string) => {
        const files = { holdFile: path('hold'), dockedFile: path(`${id}.docked`) };
        return `  - { id: ${id}, board: ${steppedBoard({ battery: 30, ...files }, './robot.py')} }`;
      };
      // Only pads with a board of their own are listed.
      const hosts = { r1: '0.1', r2: '0.2', p1: '13.1' };
      const own = pads.some((line) => /^id: p2(?!.*ssh)/.test(line)) ? { p2: '13.2' } : {};
      const udp = Object.entries({ ...hosts, ...own }).map(
        ([id, host]) => `${id}: "127.0.${host}:${port}"`,
      );
      writeFileSync(
        path('owner/swarm.yaml'),
        `swarm: site
zone: main
key: { file: ./swarm.key }
ssh: "%id@127.0.0.1"
radio: [{ mqtt: "${broker.url}" }, { udp: { ${udp.join(', ')} } }]
telemetry: { mqtt: "${broker.url}" }
timing: { profile: wifi, leaseMs: 8000, dockedLeaseMs: 8000 }
charging: { settleMs: 0 }
robots:
${['r1', 'r2'].map(robot).join('\n')}
pads:
${pads.map((line) => `  - { ${line}, board: virtual }\n`).join('')}${more}`,
      );
    },
    wait: (what: string, holds: () => boolean) =>
      until(what, holds, WITHIN_MS).catch((error: Error) => {
        throw new Error([error.message, ...BOARDS.map((id) => read(`${id}.log`))].join('\n'));
      }),
    /** Changes when a board gets a deployment or restarts, or when the folder's records change. */
    fingerprint: () => [
      ...BOARDS.map((id) => [
        read(`${id}/opt/roost/result`),
        read(`${id}/run/roost/health`).split('\n')[0],
      ]),
      ...['members.lock', 'swarm.deployed'].map((name) => read(`owner/${name}`)),
    ],
  };
}
