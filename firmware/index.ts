/**
 * The lightweight entry point of the firmware: errors, logging, clocks and the version. Every
 * command and every member loads this file at start-up, so it must not export anything that pulls
 * in a parser or a transport.
 */

export { monotonicClock } from './platform/clock.ts';
export {
  commandFor,
  type Invocation,
  idWithOptions,
  onFile,
  pathArgument,
  quoted,
  setFlashMethod,
  setInvocation,
  shellWord,
  swarmCommand,
} from './platform/command-line.ts';
export { nodeCrypto, nodeKeyWrap } from './platform/crypto.ts';
export { attempt, BoardError, realPath, UserError } from './platform/errors.ts';
export {
  createLog,
  journalText,
  LOG_LEVELS,
  type LogLevel,
  writesToJournal,
} from './platform/log.ts';
export { oldestNode, pinnedNode, version } from './platform/manifest.ts';
export { realTimeline } from './platform/timeline.ts';
export { clockTimer } from './platform/timer.ts';
export { ConfigError, configError, unlessInvalid } from './settings/config-error.ts';
export { StoreError } from './store/store-error.ts';
