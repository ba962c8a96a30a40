/** A swarm folder whose ssh client records each address and reports a refused connection. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeNewSecret } from '../../firmware/settings/key.ts';
import { newMasterText } from '../../tools/keys/master.ts';
import { roostHere } from '../bin/roost-here.ts';
import { absentBroker, linkSwarm } from '../tools/link-swarm.ts';

const CLIENT = `#!/bin/sh
while [ "$1" != -- ]; do shift; done
echo "$2" >> "$0.log"
echo 'Connection refused' >&2
exit 255
`;

export async function addressedSwarm(scratch: string, settings: object = {}) {
  const { folder, file } = linkSwarm(scratch, { mqtt: await absentBroker() }, settings);
  const client = join(folder, 'ssh');
  writeFileSync(client, CLIENT, { mode: 0o755 });
  writeNewSecret(join(folder, 'swarm.master'), newMasterText());
  const env = { ROOST_SSH: client, ROOST_ROOT: join(folder, 'root') };
  async function roost(...args: string[]) {
    writeFileSync(`${client}.log`, '');
    const outcome = await roostHere(args, { cwd: folder, env });
    return { ...outcome, reached: readFileSync(`${client}.log`, 'utf8').trim() };
  }
  return { folder, file, roost };
}
