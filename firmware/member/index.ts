/** Entry point for starting a member. A member loads everything exported here. */

export { PADS_VARIABLE, padsHostedBy } from '../config/board-of.ts';
export { configError } from '../config/config-error.ts';
export { findMember } from '../config/find-member.ts';
export { memberWarnings } from '../config/secret-warnings.ts';
export { IDENTICAL_ID } from '../config/shared-id.ts';
export { shownPath } from '../config/shown-path.ts';
export { zoneIn } from '../config/zone-setting.ts';
export { openNotifier } from '../service/notify.ts';
export { acquireIdentity, IdentityTaken } from '../store/identity-lock.ts';
export { loadIntegrations } from '../telemetry/integrations.ts';
export { askNumbering, NO_ANSWER, type SwarmAnswer } from './ask-numbering.ts';
export { type MemberEnd, type RunningMember, startMember } from './member.ts';
export { MemberGroup } from './member-group.ts';
export { systemPlatform } from './platform.ts';
export { saveLock } from './save-lock.ts';
export { loadStartConfig } from './start-config.ts';
export {
  checkScope,
  type KeyScope,
  loadKeyFile,
  loadStartKeys,
  memberMismatch,
} from './start-keys.ts';
export { checkStoredMembers, knownMembers, storedStates } from './stored-members.ts';
export { Travel, type ZoneMembership } from './travel.ts';
export { damagedLockError, missingLockHint, silentSwarmError } from './unknown-numbers.ts';
