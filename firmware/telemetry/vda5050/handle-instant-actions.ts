/**
 * Handles a message of instant actions. Four action types become commands to the member, three
 * concern only this feed, and all others are refused in the state, as the standard requires.
 */

import { errorMessage } from '../../../src/common/format.ts';
import type { CommandOutcome } from '../command.ts';
import type { Dialect } from './dialect.ts';
import type { ActionVerb, InstantActionTracker } from './instant-action-tracker.ts';
import { type InstantAction, parseInstantActions } from './instant-actions.ts';
import type { MessageErrors } from './message-errors.ts';
import type { RobotFacts } from './robot-facts.ts';

/** The commands that instant actions become. */
export const VDA_COMMANDS = ['charge', 'cancel', 'release', 'park', 'resume'] as const;

export type CommandRunner = (
  verb: (typeof VDA_COMMANDS)[number],
) => CommandOutcome | Promise<CommandOutcome>;

interface InstantActionsOptions {
  readonly dialect: Dialect;
  readonly serialNumber: string;
  readonly tracker: InstantActionTracker;
  readonly errors: MessageErrors;
  readonly facts: () => RobotFacts | null;
  readonly onCommand: CommandRunner;
  /** The state message has changed. */
  readonly onChange: () => void;
  /** A state message was requested, even if unchanged. */
  readonly onStateRequest: () => void;
}

const VERBS = new Map<string, ActionVerb>([
  ['startCharging', 'charge'],
  ['stopCharging', 'release'],
  ['startParking', 'park'],
  ['stopParking', 'resume'],
]);
const SUPPORTED = [...VERBS.keys(), 'stateRequest', 'clearInstantActions'];

const NO_ORDER = 'there is no order to cancel: this robot does not accept orders';
const NEEDS_OPERATOR =
  'the robot is on hold, has a fault or has not reported yet; use roost resume';
const TOO_MANY = 'too many actions are in progress';
const RETAINED = 'retained messages are ignored; send the message without the retain flag';

/**
 * The returned handler gives null, or the reason why it refused the whole message. Never throws.
 */
export function instantActionsHandler(
  options: InstantActionsOptions,
): (payload: Uint8Array, retained: boolean) => string | null {
  const { dialect, serialNumber, tracker, errors } = options;

  /** Commands run in order: on a lossy radio, a retry could otherwise overtake its successor. */
  let lastCommand = Promise.resolve();

  /** Unlike `release`, `cancel` works in a queue, where it spares a turn that the battery needs. */
  const stop = async () => {
    const phase = options.facts()?.phase;
    const hasPad = phase === 'approaching' || phase === 'charging';
    if (hasPad || !tracker.awaitsCharge) return options.onCommand('release');
    return options.onCommand('cancel');
  };
  const execute = (verb: ActionVerb): ReturnType<CommandRunner> => {
    const facts = options.facts();
    // A robot on a workbench must not be started by a fleet manager.
    if (verb === 'resume' && (!facts || facts.held || facts.phase === 'fault'))
      return { status: 'error', error: NEEDS_OPERATOR };
    return verb === 'release' ? stop() : options.onCommand(verb);
  };
  const command = (action: InstantAction, verb: ActionVerb) => {
    if (tracker.begin(action, verb)) lastCommand = lastCommand.then(() => run(action, verb));
    else refuse(action, TOO_MANY);
  };
  const run = async (action: InstantAction, verb: ActionVerb) => {
    let outcome: CommandOutcome;
    try {
      outcome = await execute(verb);
    } catch (error) {
      outcome = { status: 'error', error: errorMessage(error) };
    }
    tracker.answered(action.actionId, outcome, options.facts());
    options.onChange();
  };
  const refuse = (action: InstantAction, reason: string) => {
    tracker.note(action, 'FAILED', reason);
    errors.addForAction('unsupportedAction', reason, action);
  };
  const take = (action: InstantAction) => {
    const { actionType } = action;
    const verb = VERBS.get(actionType);
    if (verb !== undefined) command(action, verb);
    else if (actionType === 'stateRequest') {
      tracker.note(action, 'FINISHED', null);
      options.onStateRequest();
    } else if (actionType === 'clearInstantActions') {
      tracker.clear();
      tracker.note(action, 'FINISHED', null);
    } else if (actionType === 'cancelOrder') {
      tracker.note(action, 'FAILED', NO_ORDER);
      errors.addForAction('noOrderToCancel', NO_ORDER, action);
    } else
      refuse(
        action,
        `${JSON.stringify(actionType)} is not supported; send ${SUPPORTED.join(', ')}`,
      );
  };

  return (payload, retained) => {
    // A retained message would run again after every reconnect.
    if (retained) return RETAINED;
    const parsed = parseInstantActions(payload, dialect, serialNumber);
    if ('error' in parsed) {
      const { headerId } = parsed;
      const references = headerId === null ? {} : { headerId: String(headerId) };
      errors.add('malformed', parsed.error, { topic: 'instantActions', ...references });
      return parsed.error;
    }
    const { actions } = parsed;
    const isNew = ({ actionId }: InstantAction) => !tracker.knows(actionId);
    if (actions.some((action) => isNew(action) && SUPPORTED.includes(action.actionType)))
      errors.clear();
    for (const action of actions) {
      // A duplicate action runs only once, but repeating a state is harmless.
      if (isNew(action)) take(action);
      else if (action.actionType === 'stateRequest') options.onStateRequest();
    }
    return null;
  };
}
