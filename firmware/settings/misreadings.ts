/**
 * Finds valid YAML that its author probably meant otherwise: text that a `#` cuts short, and a list
 * that a decimal comma lengthens. The messages never quote text, which may be a secret.
 */

import { type Document, isPair, isScalar, type Scalar, visit, type YAMLSeq } from 'yaml';
import type { Cause } from './yaml-causes.ts';

/** The settings whose values can contain a `#`. After any other, it can only start a comment. */
const FREE_TEXT =
  /^(?:name|user|password|command|program|run|notify|url|mqtt|broker|ssh|topic|battery|log|state|socket|path|port|files?|\w+File|folders|devices|requirements|vda5050SerialNumber)$/;
const COMMAND = /^(?:command|program|run)$/;
const QUOTE = 'if the # belongs to the value, put the whole value in quotes';

/** With `isOption`, the text comes from the command line, where no comment is expected. */
export function misreadings(document: Document, text: string, { isOption = false } = {}): Cause[] {
  const causes: Cause[] = [];
  if (isOption && /^\s*#/.test(text)) return [cutAt(0, 'the value', QUOTE)];
  if (!/#|\d,\d/.test(text)) return causes;
  visit(document, {
    Seq(_, list) {
      if (list.flow) causes.push(...splitNumber(list, text));
    },
    Scalar(role, scalar, parents) {
      const comment = role === 'key' ? null : commentAfter(scalar, text);
      if (comment === null) return;
      const key = String(parents.findLast(isPair)?.key);
      if (isOption) causes.push(cutAt(comment.offset, 'the value', QUOTE));
      else if (FREE_TEXT.test(key) && continuesValue(key, comment.text))
        causes.push(
          cutAt(
            comment.offset,
            key,
            `${QUOTE}; otherwise, put two spaces before the # and one after it`,
          ),
        );
    },
  });
  return causes;
}

/** Explains the syntax error in `{ name: Robot #1 }`, where the comment hides the bracket. */
export function hiddenBracket(text: string, errorOffset: number): Cause | null {
  const before = text.slice(0, errorOffset).trimEnd();
  const start = before.lastIndexOf('\n') + 1;
  const line = text.slice(start, start + 1000).split('\n', 1)[0]!;
  const unquoted = line.replace(/"[^"]*"|'[^']*'/g, (quoted) => '_'.repeat(quoted.length));
  const at = unquoted.indexOf(' #') + 1;
  const depth = (part: string): number => part.split(/[[{]/).length - part.split(/[\]}]/).length;
  if (depth(unquoted.slice(0, at)) <= 0 || depth(unquoted.slice(at)) >= 0) return null;
  const what = 'this # starts a comment, which hides the closing bracket';
  return { offset: start + at, what, fix: QUOTE };
}

function cutAt(offset: number, subject: string, fix: string): Cause {
  return { offset, what: `${subject} ends before the #, which starts a comment`, fix };
}

/** The comment on the line of an unquoted value. Its text includes the spaces before the `#`. */
function commentAfter(
  { type, range }: Scalar,
  text: string,
): { offset: number; text: string } | null {
  if (type !== 'PLAIN' || !range) return null;
  const pattern = /[ \t]*#.*/y;
  pattern.lastIndex = range[1];
  const [found] = pattern.exec(text) ?? [];
  return found ? { offset: range[1] + found.indexOf('#'), text: found.trimEnd() } : null;
}

/** An ordinary comment is set off by spaces, is a phrase, or is a disabled value or setting. */
function continuesValue(key: string, comment: string): boolean {
  if (/^\s*#\d/.test(comment)) return true;
  if (key === 'name' && /^ # \d+\w?(?:$|\s+[#(])/.test(comment)) return true;
  if (!/^ ?#[^\s#]/.test(comment) || /^ ?#(?:todo|fixme|\w+:|\.*\/)/i.test(comment)) return false;
  return COMMAND.test(key) || !/^ ?#\p{L}+,? \p{L}+,? \p{L}/u.test(comment);
}

/** `[1,5, 2]` has three entries. A list without any spaces, such as `[1,5]`, is taken at its word. */
function splitNumber({ items }: YAMLSeq, text: string): Cause[] {
  const neighbors = items.slice(1).flatMap((item, index) => {
    const previous = items[index];
    if (!isScalar(previous) || !isScalar(item) || !previous.range || !item.range) return [];
    return [{ offset: previous.range[0], typed: text.slice(previous.range[0], item.range[1]) }];
  });
  if (!neighbors.some(({ typed }) => /,\s/.test(typed))) return [];
  for (const { offset, typed } of neighbors) {
    const number = /(?:^|^[\w:-]+=)(-?\d+,\d+)[a-z%]{0,3}$/i.exec(typed)?.[1];
    if (number === undefined) continue;
    const what = `the comma in ${number} separates two entries of the list`;
    const fix = `for one number, use ${number.replace(',', '.')}; for two, put a space after the comma`;
    return [{ offset, what, fix }];
  }
  return [];
}
