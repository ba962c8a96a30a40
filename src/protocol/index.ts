/**
 * The public API of the protocol. Code outside this folder imports only this file.
 *
 * A `Member` is the state machine of one robot or pad controller. It performs no I/O: the caller
 * passes it inputs and the time, and executes the outputs. Start reading at member.ts, alongside
 * docs/protocol.md, which defines the properties S1-S7 and L1-L4 that comments cite.
 *
 * Terms used throughout:
 *
 * - incarnation: one run of a member, identified by its boot number.
 * - disk: a member's durable state, identified by a random disk number.
 * - promise: a message that is sent only after the state that it depends on is on disk.
 * - entry: one use of a pad under one fence, from ENTER to exit.
 * - passive pad: a pad without a controller, guarded by a majority of the robots.
 * - role, body: the code that drives a member (src/roles), and the hardware that it controls.
 */
export {
  ALARM_CODES,
  ALARM_GROUPS,
  type Alarm,
  type AlarmCode,
  alarmFix,
  alarmRecord,
  alarmText,
  type CodeWith,
  codesWith,
  withBystanders,
} from './alarm.ts';
export { type Attempt, type PadUse, packAttempt, unpackAttempt } from './attempt.ts';
export {
  applyChange,
  type CommittedChange,
  isQuorum,
  type RosterChange,
  rosterAfter,
} from './changes.ts';
export * from './charge-request.ts';
export type { MemberConfig } from './context.ts';
export { noteSign, startWatch, suspectAtMs } from './detector.ts';
export type { Standing } from './durable.ts';
export {
  atNewSlot,
  type Durable,
  dockingsOf,
  freshDurable,
  type KeptCharge,
  type ListedMember,
  type Notes,
  notesOf,
} from './durable.ts';
export { compareFences, type Fence, isControllerFence, isSame, NO_FENCE } from './fence.ts';
export { type History, historyName, isJoin, isRepaired, joinEpochOf } from './history.ts';
export { lastResortMs } from './last-resort.ts';
export { Member } from './member.ts';
export {
  type Admit,
  type BlockedPads,
  type Change,
  CONFLICTS,
  DEADLINE_STAGES,
  type Deadline,
  type Enter,
  type Forecast,
  type Have,
  type Hello,
  type Hold,
  hasAgreed,
  isPadMessage,
  type LeaseReport,
  type Message,
  type MessageKind,
  type PadKnowledge,
  type PadMessage,
  type Refuse,
  type RefuseReason,
  type Request,
  type RosterState,
  STATEMENT_AGES,
  type TokenPass,
  type WelcomeAnswer,
  WHEREABOUTS,
  type Whereabouts,
} from './message.ts';
export { BODY_ANSWER_MS } from './own-stay.ts';
export type { PadFacts } from './pad.ts';
export {
  canAdmit,
  GUARD_NAMES,
  hasController,
  isAcceptor,
  isJoint,
  isPassive,
  robotsAccept,
  smallestQuorum,
} from './pad-guards.ts';
export { isMarkedNonce } from './peers.ts';
export { isSameBlock, MARKS, NOT_BLOCKING } from './presence.ts';
export {
  bootOf,
  enqueue,
  incarnationOf,
  isQueued,
  MAX_OVERTAKES,
  nOf,
  type Queue,
  type QueueEntry,
  type RequestNumber,
  requestNumber,
  type Urgency,
} from './queue.ts';
export { nextFraction, nextUint32, type RandomState } from './random.ts';
export { rollCallMs } from './roll-call.ts';
export {
  allRobots,
  controllerOf,
  corridorsTo,
  type Group,
  type GuardName,
  isCorridor,
  isMajority,
  isMember,
  isRetired,
  isRobot,
  isRobotMember,
  listedPads,
  listedRobots,
  MAX_PADS,
  MAX_ROBOTS,
  type MemberIndex,
  majority,
  memberCount,
  memberId,
  memberIds,
  memberOf,
  NAME_PATTERN,
  type PadEntry,
  type PadIndex,
  padOf,
  padsInUse,
  type RobotEntry,
  type Roster,
  robotAt,
  robotCount,
  robotMembers,
} from './roster.ts';
export type { DiskReport } from './saves.ts';
export { serviceOn } from './service.ts';
export {
  SlotAllocator,
  type SlotAllocatorConfig,
  type SlotAllocatorInput,
} from './slots/allocator.ts';
export {
  MAX_GRANTS,
  newLedger,
  type SlotClaim,
  type SlotLedger,
  type SlotMessage,
  withNewDisk,
} from './slots/ledger.ts';
export type {
  ExitReason,
  LeaveReason,
  MemberEvent,
  MemberInput,
  Output,
  RecallEnded,
  ReleaseReason,
  RemovalEnded,
  Service,
} from './step.ts';
export {
  beliefMs,
  dockedLeaseOf,
  quarantineMs,
  RECONNECT_BEATS,
  renewAfterMs,
  type Timing,
} from './timing.ts';
