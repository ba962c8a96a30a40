/** Entry point for starting a member. A member loads everything exported here. */

export { findMember } from '../config/find-member.ts';
export { saveLock } from '../config/members-lock.ts';
export { memberWarnings } from '../config/secret-warnings.ts';
export { storedStates } from '../config/stored-numbering.ts';
export { zoneIn } from '../config/zone-setting.ts';
export { shownPath } from '../platform/command-line.ts';
export { openNotifier } from '../service/notify.ts';
export { configError } from '../settings/config-error.ts';
export { checkScope, type KeyScope, loadKeyFile } from '../settings/key.ts';
export { IDENTICAL_ID } from '../settings/shared-id.ts';
export { PADS_VARIABLE, padsHostedBy } from '../settings/swarm-config.ts';
export { acquireIdentity, IdentityTaken } from '../store/identity-lock.ts';
export { loadIntegrations } from '../telemetry/integrations.ts';
export {
  askNumbering,
  damagedLockError,
  missingLockHint,
  NO_ANSWER,
  type SwarmAnswer,
  silentSwarmError,
} from './ask-numbering.ts';
export { type MemberEnd, type RunningMember, startMember } from './member.ts';
export { MemberGroup } from './member-group.ts';
export { systemPlatform } from './platform.ts';
export { loadStartConfig } from './start-config.ts';
export { loadStartKeys, memberMismatch } from './start-keys.ts';
export { checkStoredMembers, knownMembers } from './stored-members.ts';
export { Travel, type ZoneMembership } from './travel.ts';
