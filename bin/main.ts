/** Starts the roost command (cli.ts) with the compile cache on, which halves later start times. */

import { enableCompileCache } from 'node:module';

enableCompileCache();
await import('./cli.ts');
