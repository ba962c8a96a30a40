/**
 * An owner's folder, and boards that are folders with the real guard. The ssh client runs each command
 * locally and records it. The hub's programs are stubs, and its broker closes every connection.
 */

import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { newKeyText, writeNewSecret } from '../../firmware/settings/key.ts';
import { newMasterText } from '../../tools/keys/master.ts';
import { makeRelease } from './fake-release.ts';
import { BOARD_SYSTEMCTL, endUnits } from './ssh-board-units.ts';

const BOARDS = ['r1', 'r2', 'r3', 'p1', 'p2'];

/** The user in the address selects the board. */
const CLIENT = `site=$(dirname "$0")/..
while [ "$1" != -- ]; do shift; done
[ $# = 3 ] || exit 0
id=\${2%@*}
export ROOST_ROOT=$site/$id ROOST_SYSTEMCTL=$site/bin/systemctl ROOST_STAY_S=1 SSH_CONNECTION=
export PATH="$site/bin:${join(import.meta.dirname, 'no-sync')}:$PATH"
[ ! -e "$ROOST_ROOT/offline" ] || { echo 'Connection refused' >&2; exit 255; }
exec /bin/sh -c "$3"`;

/** Every script passes here, also those that share one command. */
const SHELL = `[ "$1 $3" = '-c roost' ] || exec /bin/sh "$@"
printf '%s %s\\0' "\${ROOST_ROOT##*/}" "$*" >> "$ROOST_ROOT/../commands"
# The ports of this machine are not the board's.
script=$(printf %s "$2" | sed 's,/proc/net/tcp6*,/dev/null,g; s,/run/avahi-daemon,/dev/null,')
shift 2
exec /bin/sh -c "$script" "$@"`;

const PROGRAMS = {
  ssh: CLIENT,
  sh: SHELL,
  systemctl: BOARD_SYSTEMCTL,
  'apt-get': 'touch "$ROOST_ROOT/mosquitto"',
  id: '[ "$1" != mosquitto ] || exec test -e "$ROOST_ROOT/mosquitto"\necho 0',
  getent: '[ "$1" != ahosts ] || [ -e "$ROOST_ROOT/firewall" ] || echo 127.0.0.1',
  df: 'echo; [ -e "$ROOST_ROOT/full" ] && echo x 9 9 1000 9 / || echo x 9 9 9000000 9 /',
  chown: '',
  hostname: '',
  journalctl: '',
};

/** The part of a command that changes a board. */
const CHANGE =
  /(?<= )(?:bootstrap|receive|deploy|try|apply|rollback)\b.*$|install -y .*? mosquitto|systemctl (?:start \S+service|\$action \$unit|disable -q --now \$unit)|date -u -s/;

/** `swarm` holds the members and further settings, in which BROKER stands for the broker's URL. */
export async function recordedSite(scratch: string, swarm: string) {
  const site = mkdtempSync(join(scratch, 'site-'));
  const folder = join(site, 'owner');
  const file = join(folder, 'swarm.yaml');
  const log = join(site, 'commands');
  const broker = createServer((socket) => socket.resetAndDestroy()).listen(0, '127.0.0.1');
  await once(broker, 'listening');
  const { port } = broker.address() as AddressInfo;
  onTestFinished(() => {
    broker.close();
    for (const id of BOARDS) endUnits(join(site, id));
  });
  for (const path of ['owner', 'bin', ...BOARDS.map((id) => `${id}/etc/systemd/system`)])
    mkdirSync(join(site, path), { recursive: true });
  for (const [name, body] of Object.entries(PROGRAMS))
    writeFileSync(join(site, 'bin', name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  const text = `swarm: farm\nkey: { file: ./swarm.key }\nssh: "%id@127.0.0.1"\nradio: { mqtt: BROKER }\n${swarm}`;
  writeFileSync(file, text.replaceAll('BROKER', `"mqtts://127.0.0.1:${port}"`));
  writeNewSecret(join(folder, 'swarm.key'), newKeyText());
  writeNewSecret(join(folder, 'swarm.master'), newMasterText());
  makeRelease(join(site, 'one'));
  makeRelease(join(site, 'two'), { version: '1.2.0' });
  makeRelease(join(site, 'bad'), { version: '1.3.0', behaviour: '[ "$2" != r2 ] || exit 7' });
  return {
    folder,
    file,
    port,
    client: join(site, 'bin/ssh'),
    path: (...parts: string[]) => join(site, ...parts),
    edit: (from: string | RegExp, to: string) =>
      writeFileSync(file, readFileSync(file, 'utf8').replace(from, to)),
    /** The commands that have changed a board since the last call. */
    takeChanges(): string[] {
      const commands = existsSync(log) ? readFileSync(log, 'utf8').split('\0') : [];
      writeFileSync(log, '');
      return commands.flatMap((command) => {
        const change = CHANGE.exec(command.replaceAll("'", ''))?.[0];
        return change === undefined ? [] : `${command.split(' ')[0]}: ${change}`;
      });
    },
  };
}
