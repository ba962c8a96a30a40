/**
 * An owner's folder, and boards that are folders. The guard, the members and the broker are real,
 * while ssh and systemd are stand-ins. The user in an SSH address selects the board.
 */

import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { connectAsync } from 'mqtt';
import { onTestFinished } from 'vitest';
import { newKeyText, writeNewSecret } from '../../firmware/settings/key.ts';
import { newMasterText } from '../../tools/keys/master.ts';
import { ROOST, roost, run } from '../bin/run-roost.ts';
import { STEPPED_PROGRAM, steppedBoard } from '../integration/processes/stepped-robot.ts';
import { makeRelease } from './fake-release.ts';
import { freePort } from './free-port.ts';
import { startMosquitto } from './mosquitto.ts';
import { until } from './until.ts';

const BOARDS = ['r1', 'r2', 'p1', 'p2'];
const SYSTEMCTL = join(import.meta.dirname, 'fake-systemctl');
const WITHIN_MS = 120_000;

const CLIENT = `#!/bin/sh
site=$(dirname "$0")/..
while [ "$1" != -- ]; do shift; done
[ $# = 3 ] || exit 0
export ROOST_ROOT=$site/\${2%@*} ROOST_SYSTEMCTL=${SYSTEMCTL} ROOST_STAY_S=2
export PATH="$site/bin:${join(import.meta.dirname, 'no-sync')}:$PATH"
exec /bin/sh -c "$3"
`;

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
  const site = mkdtempSync(join(scratch, 'site-'));
  const path = (...parts: string[]) => join(site, ...parts);
  const read = (name: string) => (existsSync(path(name)) ? readFileSync(path(name), 'utf8') : '');
  const broker = await startMosquitto();
  const client = await connectAsync(broker.url);
  const switchOff = async (id: string): Promise<void> => {
    await run(SYSTEMCTL, ['power-cut'], { env: { ROOST_ROOT: path(id) } });
    rmSync(path(id, 'run'), { recursive: true, force: true });
  };
  onTestFinished(async () => {
    for (const id of BOARDS) await switchOff(id);
    await client.endAsync(true);
    await broker.dispose();
  });
  for (const folder of ['owner', 'bin', ...BOARDS]) mkdirSync(path(folder));
  writeFileSync(path('bin/ssh'), CLIENT, { mode: 0o755 });
  writeFileSync(path('bin/sudo'), '#!/bin/sh\nshift\nexec "$@"\n', { mode: 0o755 });
  writeFileSync(path('hold'), '');
  copyFileSync(STEPPED_PROGRAM, path('owner/robot.py'));
  writeNewSecret(path('owner/swarm.key'), newKeyText());
  writeNewSecret(path('owner/swarm.master'), newMasterText());
  makeRelease(path('new'), { version: '9.0.0', program: memberScript(ROOST) });
  const newest = new Map<string, string>();
  client.on('message', (topic, payload) => newest.set(topic, payload.toString()));
  await client.subscribeAsync('roost/site/#');
  const of = (id: string, leaf: string) =>
    newest.get(`roost/site/${id.startsWith('p') ? 'pads' : 'robots'}/${id}/${leaf}`);
  const isOnline = (id: string) => of(id, 'availability') === 'online';
  const state = (id: string) => JSON.parse((isOnline(id) && of(id, 'state')) || '{}');
  const port = await freePort();
  const command = (line: string) =>
    roost(line.split(' '), { cwd: path('owner'), env: { ROOST_SSH: path('bin/ssh') } });
  return {
    ...{ path, read, switchOff, isOnline, state, roost: command },
    flash: (options: string) => command(`flash ${options} --image ../new`),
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
