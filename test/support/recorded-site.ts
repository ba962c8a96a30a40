/** A site whose boards record their commands. The hub's programs are stubs, and its broker closes every connection. */

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { onTestFinished } from 'vitest';
import { boardSite } from './board-site.ts';
import { makeRelease } from './fake-release.ts';
import { BOARD_SYSTEMCTL } from './ssh-board-units.ts';

/** Every script passes here, also those that share one command. */
const SHELL = `[ "$1 $3" = '-c roost' ] || exec /bin/sh "$@"
printf '%s %s\\0' "\${ROOST_ROOT##*/}" "$*" >> "$ROOST_ROOT/../commands"
# The ports of this machine are not the board's.
script=$(printf %s "$2" | sed 's,/proc/net/tcp6*,/dev/null,g; s,/run/avahi-daemon,/dev/null,')
shift 2
exec /bin/sh -c "$script" "$@"`;

const PROGRAMS = {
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
  const site = boardSite(scratch, { systemctl: '$site/bin/systemctl', stayS: 1 });
  const broker = createServer((socket) => socket.resetAndDestroy()).listen(0, '127.0.0.1');
  await once(broker, 'listening');
  const { port } = broker.address() as AddressInfo;
  onTestFinished(() => void broker.close());

  for (const [name, body] of Object.entries(PROGRAMS)) site.program(name, body);
  const text = `swarm: farm\nkey: { file: ./swarm.key }\nssh: "%id@127.0.0.1"\nradio: { mqtt: BROKER }\n${swarm}`;
  writeFileSync(site.file, text.replaceAll('BROKER', `"mqtts://127.0.0.1:${port}"`));
  makeRelease(site.path('one'));
  makeRelease(site.path('two'), { version: '1.2.0' });
  makeRelease(site.path('bad'), { version: '1.3.0', behaviour: '[ "$2" != r2 ] || exit 7' });
  return {
    ...site,
    port,
    /** The commands that have changed a board since the last call. */
    takeChanges(): string[] {
      const commands = site.read('commands').split('\0');
      writeFileSync(site.path('commands'), '');
      return commands.flatMap((command) => {
        const change = CHANGE.exec(command.replaceAll("'", ''))?.[0];
        return change === undefined ? [] : `${command.split(' ')[0]}: ${change}`;
      });
    },
  };
}
