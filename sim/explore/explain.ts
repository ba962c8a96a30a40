/**
 * Describes a path through the model as text: each step, and the messages that it caused. Also
 * labels steps, so that they can be matched in a path from which other steps were removed.
 */
import { memberId } from '../../src/protocol/index.ts';
import {
  ACTION,
  ALL,
  kindOf,
  maskOfAction,
  messageOf,
  messageOfAction,
  messageText,
  NO_HISTORY,
  partOf,
  receiverOf,
  WITH_HUB,
} from './actions.ts';
import { changeOf, repairOf } from './roster-changes.ts';
import { AT, type SwarmModel } from './swarm-model.ts';

/** The state to which a choice leads, or null when it is not possible here. */
export function stepBy(model: SwarmModel, state: Int32Array, action: number): Int32Array | null {
  let found: Int32Array | null = null;
  model.successors(state, (candidate, next, length) => {
    if (candidate === action && found === null) found = next.slice(0, length);
  });
  return found;
}

/**
 * One line for each step of the path, followed by the violated guarantee.
 * @throws RangeError if the path is not valid in this model
 */
export function explain(model: SwarmModel, path: readonly number[]): string[] {
  const lines: string[] = [];
  let state: Int32Array = model.initial().slice();
  for (const action of path) {
    const next = stepBy(model, state, action);
    if (next === null)
      throw new RangeError(`step ${lines.length + 1} of the path is not valid in this model`);
    lines.push(`${describe(model, state, action)}${effect(model, state, next)}`);
    state = next;
  }
  const guarantee = model.violation(state);
  return guarantee === null ? lines : [...lines, guarantee];
}

/** Describes an action, such as `deliver TOKEN (1,3) for r2 from r1 to r2, r3`. */
function describe(model: SwarmModel, state: Int32Array, action: number): string {
  const kind = kindOf(action);
  if (kind === ACTION.pass) return describePass(model, state, partOf(action));
  if (kind in VERBS) return `${memberId(model.roster, partOf(action))} ${VERBS[kind]}`;
  if (kind > ACTION.late) return describeLongStep(model, state, action);
  const { from, message } = model.locals.said(messageOfAction(action));
  const mask = maskOfAction(action);
  const what = `${messageText(message, model.roster)} from ${memberId(model.roster, from)}`;
  if (kind === ACTION.late) return `deliver delayed ${what} to ${names(model, mask)}`;
  if (kind === ACTION.double) return `deliver ${what} to all, with a duplicate to follow`;
  return `deliver ${what} to all${mask === 0 ? '' : ` except ${names(model, mask)}`}`;
}

const VERBS: Readonly<Record<number, string>> = {
  [ACTION.tick]: 'handles an expired timer',
  [ACTION.want]: 'requests the pad',
  [ACTION.leave]: 'starts leaving the pad',
  [ACTION.offPad]: 'has left the pad',
  [ACTION.crash]: 'crashes',
  [ACTION.start]: 'restarts',
  [ACTION.release]: "receives an operator's release command",
  [ACTION.failDisk]: 'can no longer write its disk',
  [ACTION.dock]: 'docks',
  [ACTION.newDisk]: 'restarts with a new disk',
  [ACTION.otherGuard]: 'restarts with the other guard',
  [ACTION.hold]: "receives an operator's hold command",
  [ACTION.reopen]: "receives an operator's resume command",
};

const CHANGES = { add: 'adds', remove: 'removes', replace: 'replaces', rank: 'ranks' } as const;

/** Describes a join, a roster change or a wait. */
function describeLongStep(model: SwarmModel, state: Int32Array, action: number): string {
  const id = (member: number): string => memberId(model.roster, member);
  const part = partOf(action);
  if (kindOf(action) === ACTION.join) return `${id(part)} joins the fork`;
  if (kindOf(action) === ACTION.wait) {
    const away = part < WITH_HUB ? id(part) : `${id(part - WITH_HUB)} and ${id(model.members - 1)}`;
    const loss = part === NO_HISTORY ? 'every HISTORY lost' : `${away} out of range`;
    return `wait for over a docked lease${part === ALL ? '' : `, with ${loss}`}`;
  }
  const [by, robot] = [messageOfAction(action), maskOfAction(action)];
  const isForced = kindOf(action) === ACTION.repair;
  const member = model.locals.member(state[AT.members + by]!)!;
  const change = (isForced ? repairOf : changeOf)(member, robot);
  return `${id(by)} ${CHANGES[change.do]} ${id(robot)} by ${isForced ? 'force' : 'a vote'}`;
}

function describePass(model: SwarmModel, state: Int32Array, target: number): string {
  const nowMs = model.timeMs(state[AT.time]!);
  const atMs = model.timeMs(target);
  const waiting: string[] = [];
  const asleep: string[] = [];
  for (let member = 0; member < model.members; member += 1) {
    const local = state[AT.members + member]!;
    const due = model.locals.timerAt(local, atMs);
    const id = memberId(model.roster, member);
    if (due) waiting.push(`${id}'s ${due.replace(/\/\d+$/, '')} timer`);
    if (model.locals.earliestMs[local]! < atMs) asleep.push(id);
  }
  const sleep = asleep.length === 0 ? '' : ` (frozen: ${asleep.join(', ')})`;
  return `advance time by ${round(atMs - nowMs)} ms to ${waiting.join(', ')}${sleep}`;
}

/** Describes the frames that a step has sent. */
function effect(model: SwarmModel, before: Int32Array, after: Int32Array): string {
  const first = AT.members + model.members;
  const known = [...before.subarray(first)];
  const said: string[] = [];
  for (const copy of after.subarray(first)) {
    const at = known.indexOf(copy);
    if (at >= 0) known.splice(at, 1);
    else if (receiverOf(copy) === ALL) {
      const { from, message } = model.locals.said(messageOf(copy));
      said.push(`${memberId(model.roster, from)} sends ${messageText(message, model.roster)}`);
    }
  }
  return said.length === 0 ? '' : ` -> ${said.join('; ')}`;
}

/**
 * A label for an action, without the numbers that depend on earlier steps. Equal labels mean the
 * same action in another run of the model.
 */
export function labelOf(model: SwarmModel, state: Int32Array, action: number): string {
  const kind = kindOf(action);
  if (kind === ACTION.pass)
    return describePass(model, state, partOf(action)).replace(/.* ms to /, 'time-out ');
  if (kind in VERBS) return `${VERBS[kind]} ${partOf(action)}`;
  if (kind > ACTION.late) return describeLongStep(model, state, action);
  const { from, message } = model.locals.said(messageOfAction(action));
  return `${kind} ${message.kind} ${from} ${maskOfAction(action)}`;
}

function names(model: SwarmModel, mask: number): string {
  const ids: string[] = [];
  for (let member = 0; member < model.members; member += 1)
    if ((mask >> member) & 1) ids.push(memberId(model.roster, member));
  return ids.join(', ');
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}
