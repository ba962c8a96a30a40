/**
 * The entry point of a release. A member runs for months, so it starts without the option parser,
 * the YAML parser and configuration validation. Any other command loads the whole program.
 */

import { enableCompileCache } from 'node:module';
import { disableOptimizers } from '../tools/cli/disable-optimizers.ts';
import { fail, guardOutput } from '../tools/cli/errors.ts';
import { parseMemberArgs } from './member-args.ts';

try {
  const command = parseMemberArgs(process.argv.slice(2));
  if (command === null) await import('./main.ts');
  else {
    guardOutput();
    process.on('uncaughtException', fail);
    disableOptimizers();
    // As in main.ts. On a board, the systemd unit has already set the cache folder.
    enableCompileCache();
    const member = await import('../tools/robot/action.ts');
    await member.run(command);
  }
} catch (error) {
  fail(error);
}
