/**
 * Entry point for reading and validating swarm, board and key files. It loads the YAML parser and
 * zod, so a member imports firmware/member/index.ts instead.
 */

export { shownPath } from '../platform/command-line.ts';
export { udpAddressesOf } from '../radio/udp/validation.ts';
export { configError, problemText } from '../settings/config-error.ts';
export { type BoardRole, isShippedBoard, shippedBoardFile } from '../settings/default-boards.ts';
export {
  chargingOf,
  robotCharging,
  slowestSpeed,
  timingWith,
} from '../settings/defaults.ts';
export {
  type Finding,
  locate,
  type Setting,
  withCause,
  withoutReported,
} from '../settings/finding.ts';
export {
  ADMINISTRATOR_ID,
  hostedKeyPath,
  keyPath,
  newKeyText,
  readSecret,
  requireKeyFile,
  secretText,
  writeNewKey,
  writeNewSecret,
} from '../settings/key.ts';
export { formatKeyFile, type KeyFile, parseKeyFile, withSum } from '../settings/key-text.ts';
export {
  agreed,
  extended,
  isCompatible,
  isPassiveMember,
  type KnownNumbering,
  type Numbering,
  numberingOf,
  type Obstacle,
  obstacleTo,
  renumber,
} from '../settings/numbering.ts';
export {
  describe,
  isMapping,
  linkHint,
  type Path,
  pathText,
  startsWith,
  valueAt,
  withoutSecrets,
} from '../settings/path.ts';
export { IDENTICAL_ID } from '../settings/shared-id.ts';
export {
  type FileHints,
  parseSource,
  readSettings,
  readSource,
  type Source,
} from '../settings/source.ts';
export {
  asListed,
  type BatterySetting,
  type BoardConfig,
  boardOf,
  type ChargingConfig,
  isWired,
  type LinkConfig,
  membersOnBoard,
  type NotifyTarget,
  PADS_VARIABLE,
  type PlugBoardConfig,
  type ProgramBoardConfig,
  padsHostedBy,
  type SocketBoardConfig,
  type SwarmConfig,
  serialLink,
  VDA_VERSIONS,
  type WiredBoardConfig,
} from '../settings/swarm-config.ts';
export {
  decodeText,
  describeOddCharacter,
  oddCharacters,
} from '../settings/text/decode.ts';
export {
  MAX_CERTIFICATES_BYTES,
  MAX_SECRET_BYTES,
  MAX_SETTINGS_BYTES,
  PLAIN,
  parsePastedText,
  readBytes,
  textOf,
} from '../settings/text/read-file.ts';
export { type NotifyFormat, parseWebhookUrl } from '../settings/webhook-url.ts';
export { writtenGuard } from '../settings/written-members.ts';
export {
  batteryPaths,
  GAUGE_NAMES,
  hasBatteryWarning,
  measuredEntry,
  unmeasuredBatteryHints,
} from './battery-entry.ts';
export {
  type BatteryField,
  batteryEntries,
  chemistryNamed,
  isWholeBattery,
} from './battery-list.ts';
export { parseBoard, readBoardFile } from './board-file.ts';
export { levelSchema, robotChargingSchema, scheduleSchema } from './charging-entry.ts';
export { compileSwarm } from './compile.ts';
export { deriveSettings, isDerivedAddress } from './derived-settings.ts';
export { boardSchemaJson, jsonSchemaText, schemaJson } from './file-schema.ts';
export { findMember } from './find-member.ts';
export { isWiredBoard } from './hosted-pads.ts';
export {
  ADMINISTRATIVE_COMMANDS,
  BROKER_PORT,
  DERIVED_UDP,
  HUB_CREDENTIALS,
  withHubDefaults,
} from './hub-defaults.ts';
export { completeHubPads } from './hub-guard.ts';
export { expandIds } from './id-range.ts';
export {
  hubGuardedInText,
  identicalMembersInText,
  numberingInText,
} from './installed-numbering.ts';
export { type LoadOptions, loadSwarm, loadZones, resolveMemberId } from './load.ts';
export { namesIn } from './locations.ts';
export {
  lockKey,
  lockPath,
  lockText,
  MEMBERS_LOCK,
  originOf,
  parseLock,
  readLocks,
  type ZoneLock,
  zoneLocks,
} from './members-lock.ts';
export { notifyPaths } from './notify-entry.ts';
export { zoneSharers } from './radio-entry.ts';
export { derivedRank } from './roster.ts';
export { swarmSchema } from './schema.ts';
export { secretWarnings } from './secret-warnings.ts';
export { applySettings } from './settings.ts';
export { checkAgainst } from './shape.ts';
export {
  isSshTemplate,
  parseSshAddress,
  SSH_FORMS,
  sshAddressOf,
  sshDestination,
} from './ssh-entry.ts';
export { numberingOfStates, type StoredNumbering, statesOf } from './stored-numbering.ts';
export { validateTimes } from './validate.ts';
export { validateCharging } from './validate-charging.ts';
export { misleadingValues, simulatedAmongReal } from './warnings.ts';
export { combinedNumbering } from './zone-numbers.ts';
export { withoutZone } from './zone-setting.ts';
export { NOT_OF_ZONES, readZones } from './zones.ts';
