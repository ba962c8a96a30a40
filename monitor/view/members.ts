/** Looks up members and their display names in the view. */
import type { PadView, RobotView, SwarmView } from './view.ts';

/** Returns a member's display name, or its ID if it has none. */
export type NameOf = (id: string) => string;

type Members = Pick<SwarmView, 'robots' | 'pads'>;

export function memberOf(
  { robots, pads }: Members,
  id: string | null,
): RobotView | PadView | undefined {
  if (id === null) return undefined;
  return Object.hasOwn(robots, id) ? robots[id] : Object.hasOwn(pads, id) ? pads[id] : undefined;
}

/** Whether this is a retired pad, or a robot that was removed or has not been added yet. */
export function isRemoved(member: RobotView | PadView): boolean {
  return 'queue' in member ? member.retired === true : member.member === false;
}

export function namesOf(view: Members | null): NameOf {
  return (id) => (view && memberOf(view, id)?.name) ?? id;
}

/** A quotation, a roost command, or a word together with the path or address that it is part of. */
const TOKEN = /"[^"]*"|\broost (?:member )?[a-z]+ [\w-]+|\/?[\w-]+(?:[./:@=]+[\w-]+)*/g;

/**
 * Replaces the IDs in a sentence with names. Commands keep the ID, so they are safe to paste into a
 * shell. An ID such as `dock` or `2` may be an ordinary word of the sentence, so it is never
 * replaced: if it is one of `subjects`, the name is added once.
 */
export function withNames(
  text: string,
  nameOf: NameOf,
  subjects: readonly (string | null | undefined)[] = [],
): string {
  const pending = new Set(subjects);
  return text.replace(TOKEN, (token) => {
    const name = nameOf(token);
    if (name === token || !/^(?:[a-z]+|\d+)$/i.test(token)) return name;
    return pending.delete(token) ? `${token} (${name})` : token;
  });
}

interface ChargingReport extends Pick<RobotView, 'charging' | 'phase'> {
  readonly alarms?: readonly { readonly code: string }[];
}

/** Whether the robot stands still because it is being charged away from the pads. */
export function isOnCable({ phase, charging, alarms }: ChargingReport): boolean {
  return (
    phase === 'parked' &&
    charging !== false &&
    !!alarms?.some(({ code }) => code === 'charging-off-dock')
  );
}

/** With these alarms, a robot can neither drive to a pad nor leave one. */
export const STRANDED_CODES = ['navigation-unavailable', 'docking-unavailable'] as const;

export function isStranded({ alarms }: Pick<ChargingReport, 'alarms'>): boolean {
  return !!alarms?.some(({ code }) => STRANDED_CODES.includes(code as never));
}

/** Such a robot keeps its pad, although its phase is `parked`. */
export function isStrandedAtPad(
  robot: Pick<ChargingReport, 'alarms'> & { readonly place?: string | null },
): boolean {
  return (robot.place ?? 'away') !== 'away' && isStranded(robot);
}
