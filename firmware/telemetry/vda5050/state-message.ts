/**
 * Builds the VDA 5050 state message of a robot, and the header of each message.
 *
 * Required fields that Roost does not know get the least harmful value: no orders, nodes or
 * position, a battery of 0 with an error, and `driving` unless the robot is known to stand still.
 */

import { waitSentence } from '../../../src/runtime/reason-text.ts';
import type { Dialect } from './dialect.ts';
import type { ActionState } from './instant-action-tracker.ts';
import { referencesOf, type VdaError } from './message-errors.ts';
import type { RobotFacts } from './robot-facts.ts';
import { MANUFACTURER } from './topics.ts';

export interface StateInput {
  readonly facts: RobotFacts;
  readonly actions: readonly ActionState[];
  /** Ended actions were dropped before they were cleared. */
  readonly actionsFull: boolean;
  readonly messageErrors: readonly VdaError[];
}

export function stateMessage(dialect: Dialect, input: StateInput): object {
  const { facts } = input;
  const [supply, level] = dialect.battery;
  const actions = input.actions.map(({ actionId, actionType, status, result }) => ({
    actionId,
    actionType,
    actionStatus: status,
    ...(result !== null && { [dialect.actionResult]: result }),
  }));
  return {
    orderId: '',
    orderUpdateId: 0,
    lastNodeId: '',
    lastNodeSequenceId: 0,
    nodeStates: [],
    edgeStates: [],
    driving: mayDrive(facts),
    actionStates: [],
    [dialect.instantActionStates]: actions,
    // Whole percent, because every change costs a message.
    [supply]: { [level]: Math.round(facts.battery ?? 0), charging: facts.charging },
    operatingMode: facts.standing === 'joining' ? dialect.startupMode : 'AUTOMATIC',
    errors: [...robotErrors(dialect, input), ...input.messageErrors],
    information: information(dialect, facts),
    // Required, but constant: Roost has no part in driving safety.
    safetyState: { [dialect.emergencyStop]: 'NONE', fieldViolation: false },
  };
}

/** Roost cannot tell whether a working or waiting robot moves, so it assumes that it does. */
function mayDrive({ phase, place }: RobotFacts): boolean {
  if (phase === 'fault' || phase === 'parked') return false;
  return place !== 'docked';
}

function robotErrors(dialect: Dialect, { facts, actionsFull }: StateInput): VdaError[] {
  const { errors, urgent } = dialect;
  const { fault, alarms, battery, phase, standing } = facts;
  const found: VdaError[] = [];
  const add = (errorType: string, errorDescription: string, errorHint: string) =>
    found.push({ errorType, errorLevel: urgent, errorDescription, errorHint });
  const addCoded = (
    errorType: string,
    errorLevel: string,
    errorDescription: string,
    code: string,
  ) =>
    found.push({
      errorType,
      errorLevel,
      errorDescription,
      errorReferences: referencesOf({ code }),
    });

  if (fault !== null) addCoded(errors.fault, 'FATAL', fault, facts.faultCode ?? 'other-fault');
  else if (facts.isStarting)
    addCoded(errors.alarm, 'WARNING', 'the robot is starting', 'program-unavailable');
  else if (phase === 'fault')
    addCoded(errors.fault, 'FATAL', 'the robot cannot drive', 'other-fault');
  for (const { code, reason } of alarms) addCoded(errors.alarm, urgent, reason, code);
  if (battery === null) {
    const hint = 'Check the battery gauge. The level of 0 in this state is a placeholder.';
    add(errors.batteryUnknown, 'the battery level is unknown', hint);
  }
  if (standing === 'outsider') {
    const hint =
      'The robot has lost its stored state. See "A lost disk" in docs/run/troubleshooting.md.';
    add(errors.outsider, 'this robot is a non-voting member of the swarm', hint);
  }
  if (actionsFull && dialect.actionStatesFull !== null) {
    const hint = 'Send clearInstantActions.';
    add(dialect.actionStatesFull, 'the states of old instant actions were dropped', hint);
  }
  return found;
}

/** For display only. The standard forbids basing decisions on it. */
function information({ infoDescription }: Dialect, facts: RobotFacts): object[] {
  const { phase, queued, waiting, pad, held, parkedBy, leader, epoch, via } = facts;
  const found: object[] = [];
  const add = (infoType: string, infoLevel: 'INFO' | 'DEBUG', text: string, references = {}) => {
    const infoReferences = referencesOf(references);
    found.push({ infoType, infoLevel, [infoDescription]: text, infoReferences });
  };

  const onPad = phase === 'approaching' || phase === 'charging' || phase === 'leaving';
  if (phase !== null) add('phase', 'INFO', phase, onPad && pad !== null ? { pad } : {});
  if (queued !== null) {
    const { place, length } = queued;
    const references = { pad: queued.pad, place: String(place), length: String(length) };
    const text = `position ${place} of ${length} in the queue for ${queued.pad}`;
    add('queue', 'INFO', text, references);
  }
  if (waiting !== null)
    add('waiting', 'INFO', waitSentence(waiting), { pad: waiting.pad, reason: waiting.reason });
  const { available, unavailableReason = 'available' } = facts.availability;
  if (available) add('availability', 'INFO', unavailableReason, facts.availability);
  if (held) add('hold', 'INFO', 'on hold: the robot does not request a pad automatically');
  if (parkedBy !== null)
    add('parked', 'INFO', 'parked: the robot does not work until it is resumed', { by: parkedBy });
  if (leader !== null) add('leader', 'DEBUG', leader, { epoch: String(epoch ?? 0) });
  if (via !== null) add('gateway', 'DEBUG', via);
  return found;
}

interface Header {
  readonly headerId: number;
  /** UTC, with milliseconds. */
  readonly timestamp: string;
  readonly version: string;
  readonly manufacturer: string;
  readonly serialNumber: string;
}

/** The standard's uint32. */
const HEADER_IDS = 2 ** 32;

type HeaderOptions = Pick<Header, 'version' | 'serialNumber'> & { readonly wallMs: () => number };

/** Returns a function that builds the header of the next message on one topic. */
export function headerSource({ version, serialNumber, wallMs }: HeaderOptions): () => Header {
  let next = 0;
  return () => {
    const headerId = next;
    next = (next + 1) % HEADER_IDS;
    const timestamp = new Date(wallMs()).toISOString();
    return { headerId, timestamp, version, manufacturer: MANUFACTURER, serialNumber };
  };
}
