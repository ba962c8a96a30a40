/** Parses YAML from settings files and --set values, and explains why a text is invalid. */

import { type Document, parseDocument } from 'yaml';
import { hiddenBracket } from './misreadings.ts';
import {
  type Cause,
  knownSyntaxCause,
  lookalike,
  normalizeKeys,
  tooComplex,
} from './yaml-causes.ts';

interface Yaml {
  /** Shared between callers, so they must not modify it. */
  readonly document: Document;
  /** The caller may modify it. No object in it appears twice. */
  readonly value: unknown;
  /** A character outside of comments that looks like another one. It may be meant, or cause an error later. */
  readonly suspect: Cause | null;
}

/** Deeper than any settings file. Also stops an anchor that contains itself. */
const MAX_DEPTH = 16;
/** More values than the largest file has. Nested anchors can expand to billions. */
const MAX_VALUES = 250_000;

/** One command may load the same swarm file dozens of times. */
let last: { readonly text: string; readonly yaml: Yaml } | null = null;

/** Never throws. Returns several causes only if each needs its own fix. */
export function readYaml(text: string, { allowsUnknownTags = false } = {}): Yaml | Cause[] {
  if (allowsUnknownTags) return parse(text, allowsUnknownTags);
  const yaml = last?.text === text ? last.yaml : parse(text, allowsUnknownTags);
  if (Array.isArray(yaml)) return yaml;
  last = { text, yaml };
  return { ...yaml, value: unshared(yaml.value, MAX_DEPTH, { left: MAX_VALUES }) };
}

function parse(text: string, allowsUnknownTags: boolean): Yaml | Cause[] {
  const unfit = tooComplex(text);
  if (unfit !== null) return [unfit];
  const suspect = lookalike(text);
  const document: Document = parseDocument(text, {
    prettyErrors: false,
    strict: true,
    // Duplicates are checked below, in linear time.
    uniqueKeys: false,
    merge: true,
  });
  // Report only the first error, since the others usually follow from it.
  const [syntax] = [...document.errors, ...(allowsUnknownTags ? [] : document.warnings)];
  if (syntax !== undefined) {
    const fix = SYNTAX_FIXES[syntax.code] ?? 'put values that contain special characters in quotes';
    const what =
      syntax.code === 'MULTIPLE_DOCS'
        ? 'a second YAML document starts here'
        : `invalid YAML: ${firstLine(syntax.message)}`;
    const [offset] = syntax.pos;
    const cause = suspect ?? knownSyntaxCause(text) ?? hiddenBracket(text, offset);
    return [cause ?? { offset, what, fix }];
  }
  const keyCauses = normalizeKeys(document, text);
  if (keyCauses.length > 0) return keyCauses;
  try {
    // Aliases need no limit, because the size of the result is limited.
    const shared = document.toJS({ maxAliasCount: -1 });
    return { document, value: unshared(shared, MAX_DEPTH, { left: MAX_VALUES }), suspect };
  } catch (error) {
    const what = `cannot load the YAML: ${firstLine((error as Error).message)}`;
    return [{ offset: 0, what, fix: 'replace the anchors (&) and aliases (*) with plain values' }];
  }
}

/** By the parser's error code. */
const SYNTAX_FIXES: Readonly<Record<string, string>> = {
  MULTIPLE_DOCS: 'remove the --- separator',
  TAB_AS_INDENT: 'indent with spaces',
  BAD_INDENT: 'indent all entries of a mapping or list by the same amount',
  MULTILINE_IMPLICIT_KEY: 'check for a missing colon, quote or bracket near this line',
  MISSING_CHAR: 'check for a missing colon, quote, bracket or comma near this line',
  TAG_RESOLVE_FAILED: 'remove the tag that starts with !',
};

function firstLine(message: string): string {
  return message.split('\n')[0]!.replace(/[:.]$/, '');
}

/** Copies the value so that each alias is a separate object, and --set changes only one. */
function unshared(value: unknown, depth: number, values: { left: number }): unknown {
  values.left -= 1;
  if (values.left < 0) throw new Error('it expands to too many values');
  if (typeof value !== 'object' || value === null) return value;
  if (depth === 0) throw new Error('it is nested too deeply, or an anchor contains itself');
  if (Array.isArray(value)) return value.map((item) => unshared(item, depth - 1, values));
  const pairs = Object.entries(value).map(([key, item]) => [
    key,
    unshared(item, depth - 1, values),
  ]);
  return Object.fromEntries(pairs);
}
