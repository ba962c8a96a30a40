/** What a user's program gets for `johnny-five` if its project has no copy (program/node-runtime.ts). */

import imported from 'johnny-five';

// esbuild writes invalid code for a quoted name that re-exports an import.
const five: typeof imported = imported;

export { five as default, five as 'module.exports' };
