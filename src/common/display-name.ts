/** The rules for the display name of a robot or pad, shared by the swarm file and the monitor. */

import { plainLine } from './plain-text.ts';

/** In code points. */
export const MAX_NAME_LENGTH = 40;

/** Invisible, but some scripts and emoji cannot be written without them. */
const JOINERS = /\u200c|\u200d/g;

/** Whether the text is one short, visible line. */
export function isDisplayName(text: string): boolean {
  if ([...text].length > MAX_NAME_LENGTH || text !== text.trim()) return false;
  const visible = withoutJoiners(text);
  return plainLine(visible) === visible && nameKey(text) !== '';
}

export function withoutJoiners(text: string): string {
  return text.replace(JOINERS, '');
}

/** Equal for names that differ only in case, spacing or Unicode representation. */
export function nameKey(text: string): string {
  return text
    .replace(/\p{Default_Ignorable_Code_Point}/gu, '')
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .trim();
}
