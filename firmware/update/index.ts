/** Entry point for the release and update formats that boards and `roost flash` share. */

export { readUpdateBoard, type UpdateBoard } from './board-info.ts';
export { commandChecksum } from './board-program.ts';
export {
  CHUNK_BYTES,
  CHUNK_OVERHEAD_BYTES,
  type Range,
  readWant,
  sealChunk,
  WINDOW_BYTES,
} from './chunk.ts';
export { BoardInstallation } from './installation.ts';
export {
  type LiveSettings,
  liveSettingsOf,
  settingsDigest,
  withoutLiveSettings,
} from './live-settings.ts';
export {
  type FileList,
  isFileList,
  MAX_FILES,
  MAX_RELEASE_BYTES,
  type Order,
  type SignedText,
  signAbort,
  signOrder,
  signSettings,
} from './order.ts';
export { FINAL_PHASES, type Phase, type Progress, readProgress } from './progress.ts';
export {
  archOf,
  MANIFEST_FILE,
  type Manifest,
  type ReleaseFile,
  SUMS_FILE,
  sha256,
  sha256OfFile,
} from './release.ts';
export {
  newReleaseKeyText,
  publicKeyOf,
  publicKeyText,
  RELEASE_KEY_FILE,
  readReleaseKey,
} from './signature.ts';
export { takeProgram, takeUpdate, UpdateRefused } from './take.ts';
export {
  MEMBER_PUBLISHES,
  MEMBER_SUBSCRIBES,
  RETAINED_UPDATE_TOPICS,
  UPDATE_TOPICS,
  updateTopic,
} from './topics.ts';
