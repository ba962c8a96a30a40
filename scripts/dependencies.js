/**
 * npm runs this whenever it has installed the packages of this checkout. There is nothing to do then, unless somebody
 * installs Roost from a git URL: npm makes a checkout for that, and packs it without another word.
 */

import { spawnSync } from 'node:child_process';

if (process.env._PACOTE_NO_PREPARE_) {
  const args = [`${process.env.npm_execpath}`, 'run', 'prepack'];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
}
