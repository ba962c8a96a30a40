/**
 * Turns off V8's optimizing compilers. A member is idle nearly all the time, so they would only
 * cost memory (docs/inside/firmware.md). The flags are set at run time because any V8 flag on the
 * command line makes Node.js recompile its own modules at every start.
 *
 * Call this before loading a member's code, since loading alone triggers the optimizers. The
 * compile cache is valid only under the same flags, so the code that fills it calls this too.
 */

import { setFlagsFromString } from 'node:v8';

export function disableOptimizers(): void {
  for (const flag of ['--no-opt', '--no-maglev']) setFlagsFromString(flag);
  // Loading would also grow V8's young generation by 3 MB, which an idle member does not need.
  setFlagsFromString('--semi-space-growth-factor=1');
}
