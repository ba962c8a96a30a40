/** For `node --import`: supplies the package `roost` to a project that has not installed it. */

import { resolverUrl } from '../hardware/program/node-runtime.ts';

await import(resolverUrl());
