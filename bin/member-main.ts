/**
 * The entry point of a release. A member runs for months, so it starts without the option parser,
 * the YAML parser and configuration validation. Any other command loads the whole program.
 */

import { enableCompileCache } from 'node:module';
import { fail, guardOutput } from './errors.ts';
import { memberOf } from './member-words.ts';
import { restCompilers } from './rest-compilers.ts';

try {
  const command = memberOf(process.argv.slice(2));
  if (command === null) await import('./main.ts');
  else {
    guardOutput();
    process.on('uncaughtException', fail);
    restCompilers();
    // As in main.ts. On a board, the systemd unit has already set the cache folder.
    enableCompileCache();
    const member = await import('./commands/robot/action.ts');
    await member.run(command);
  }
} catch (error) {
  fail(error);
}
