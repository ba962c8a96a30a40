/** Formats alarms: each cause on one line, and beneath it as much detail as there is room for. */

import { type AlarmGroup, groupAlarms } from '../view/alarm-groups.ts';
import { formatWholeSeconds, plural } from '../view/format.ts';
import type { AlarmView } from '../view/view.ts';
import { type Paint, type Part, truncate, widthOf } from './fit.ts';

const INDENT = '   ';

interface AlarmFrame {
  readonly nowMs: number;
  readonly width: number;
  /** The maximum number of lines. */
  readonly room: number;
  /** The number of alarms that the view omits. */
  readonly omitted: number;
}

export function alarmLines(
  alarms: readonly AlarmView[],
  frame: AlarmFrame,
  paint: Paint,
): string[] {
  const { nowMs, width, room, omitted } = frame;
  const groups = groupAlarms(alarms);
  const fits = omitted === 0 && groups.length <= room;
  // The first cause is shown even if that leaves no line for the count of the others.
  const shown = fits ? groups : groups.slice(0, Math.max(1, room - 1));
  let spare = room - shown.length - (fits ? 0 : 1);
  const lines = shown.flatMap((group, at): Part[] => {
    const { severity, text, sinceMs, isSinceUnknown } = group.cause;
    const details = detailsOf(group, Math.ceil(spare / (shown.length - at)), width - INDENT.length);
    spare -= details.length;
    const mark = severity === 'critical' ? '!!' : ' !';
    const age = `${isSinceUnknown ? 'at least ' : ''}${formatWholeSeconds(nowMs - sinceMs)}`;
    return [
      ['bad', `${mark} ${text} (for ${age})`],
      ...details.map(([tone, detail]): Part => [tone, `${INDENT}${detail}`]),
    ];
  });
  const rest = groups
    .slice(shown.length)
    .reduce((sum, { consequences }) => sum + 1 + consequences.length, omitted);
  if (rest > 0) lines.push(['bad', `${INDENT}and ${plural(rest, 'more alarm')}`]);
  return lines.slice(0, room).map(([tone, text]) => paint(tone, truncate(text, width)));
}

/** The consequences, then the fix. If they do not fit when wrapped, each gets one line. */
function detailsOf({ cause, consequences }: AlarmGroup, room: number, width: number): Part[] {
  if (room <= 0) return [];
  const effects: Part[] = [
    ...(cause.effects ?? []).map((effect): Part => ['plain', `- ${effect}`]),
    ...consequences.map(({ text }): Part => ['waits', `- ${text}`]),
  ];
  const fix: Part = ['faint', cause.mend];
  const wrapped = [...effects, fix].flatMap(([tone, text]) =>
    wrap(text, width).map((line): Part => [tone, line]),
  );
  if (wrapped.length <= room) return wrapped;
  if (effects.length < room) return [...effects, fix];
  if (room === 1) return [fix];
  const kept = effects.slice(0, room - 2);
  const count = plural(
    effects.length - kept.length,
    kept.length > 0 ? 'more consequence' : 'consequence',
  );
  return [...kept, ['plain', `- ${count}`], fix];
}

function wrap(text: string, width: number): string[] {
  const hanging = text.startsWith('- ') ? '  ' : '';
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(word);
    else if (widthOf(last) + 1 + widthOf(word) <= width)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`${hanging}${word}`);
  }
  return lines;
}
