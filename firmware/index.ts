/**
 * The lightweight entry point of the firmware: errors, logging, clocks and the version. Every
 * command and every member loads this file at start-up, so it must not export anything that pulls
 * in a parser or a transport.
 */

export { BoardError } from './platform/board-error.ts';
export { monotonicClock } from './platform/clock.ts';
export {
  commandFor,
  type Invocation,
  idWithOptions,
  pathArgument,
  setFlashMethod,
  setInvocation,
  swarmCommand,
} from './platform/command-line.ts';
export { nodeCrypto, nodeKeyWrap } from './platform/crypto.ts';
export { journalText, writesToJournal } from './platform/journal.ts';
export { createLog, LOG_LEVELS, type LogLevel } from './platform/log.ts';
export { oldestNode, pinnedNode, version } from './platform/manifest.ts';
export { onFile, quoted, shellWord } from './platform/shell-word.ts';
export { realTimeline } from './platform/timeline.ts';
export { clockTimer } from './platform/timer.ts';
export { UserError } from './platform/user-error.ts';
export { ConfigError, configError } from './settings/config-error.ts';
export { StoreError } from './store/store-error.ts';
