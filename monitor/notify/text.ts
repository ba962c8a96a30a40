/** Cleans and shortens text without taking a visible character apart. */

import { withoutJoiners } from '../../src/common/display-name.ts';
import { plainLine } from '../../src/common/plain-text.ts';

/** Joiners within an emoji or a word that needs them, and the tags of a region's flag. */
const MEANINGFUL =
  /((?<=[^\p{ASCII}\p{C}\p{Z}])[\u200c\u200d](?=[^\p{ASCII}\p{C}\p{Z}])|(?<=\u{1f3f4})[\u{e0030}-\u{e007a}]{3,6}\u{e007f})/u;

/** Like `plainLine`, but keeps the invisible characters that shape their neighbors. */
export function visibleLine(text: string): string {
  return text
    .split(MEANINGFUL)
    .map((part, at) => (at % 2 === 1 ? part : plainLine(withoutJoiners(part))))
    .join('');
}

/** The whole characters within the first `length` UTF-16 units. */
export function prefixOf(text: string, length: number): string {
  return text.slice(0, new Intl.Segmenter().segment(text).containing(length)?.index);
}
