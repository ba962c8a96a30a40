/**
 * The roost command of a release. A member that is to run for months starts without what other commands need: a parser
 * of options, of YAML, and the check of configurations. For anything else the whole program is loaded.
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
    // As in main.ts. On a board its unit has told Node.js already where to find it.
    enableCompileCache();
    const member = await import('./commands/robot/action.ts');
    await member.run(command);
  }
} catch (error) {
  fail(error);
}
