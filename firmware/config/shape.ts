/**
 * Checks a value against a zod schema, and turns zod's issues into findings.
 *
 * The schema knows more than zod's messages show: the valid keys, and a description and an example
 * for each setting. The messages are therefore built here, from the schema and the value.
 */

import * as z from 'zod';
import { MAX_PROBLEMS } from '../settings/config-error.ts';
import { type Finding, hasSmallUnit, readingsOf } from '../settings/finding.ts';
import { nearest, suggestion } from '../settings/nearest.ts';
import {
  describe,
  inline,
  invalidValue,
  isMapping,
  type Path,
  pathText,
  valueAt,
  withoutSecrets,
} from '../settings/path.ts';
import { timeHint } from './charging-entry.ts';
import { swarmSchema, type WrittenSwarm } from './schema.ts';

type Issue = z.core.$ZodIssue;

/** A misspelled key has two findings, which count as one problem. */
const MAX_FINDINGS = 2 * MAX_PROBLEMS + 1;

/** A schema, the whole document, and the path of the part that the schema describes. */
interface SchemaContext {
  readonly schema: z.core.$ZodType;
  readonly root: unknown;
  readonly at: Path;
}

/** The part of the document that an issue is about. */
interface Place {
  readonly path: Path;
  readonly value: unknown;
  /** Undefined if the schema has no such part. */
  readonly schema: z.core.$ZodType | undefined;
}

interface ShapeFinding extends Finding {
  readonly isMissing?: boolean;
  /** For an unknown key, the path that was probably meant. */
  readonly meant?: string;
}

/** Returns the typed swarm file, or all schema violations. */
export function checkShape(value: unknown): WrittenSwarm | Finding[] {
  return checkAgainst(swarmSchema, value);
}

/** Returns the typed value at `at` in `root`, or all schema violations. */
export function checkAgainst<Schema extends z.ZodType>(
  schema: Schema,
  root: unknown,
  at: Path = [],
): z.output<Schema> | Finding[] {
  const result = schema.safeParse(valueAt(root, at));
  if (result.success) return result.data;
  const context = { schema, root, at };
  return withoutMisspelt(findingsOfAll(result.error.issues, at, context));
}

/** Stops early, because each finding searches the schema and the file. */
function findingsOfAll(
  issues: readonly Issue[],
  base: Path,
  context: SchemaContext,
): ShapeFinding[] {
  const findings = issues.values().flatMap((issue) => findingsOf(issue, base, context));
  return findings.take(MAX_FINDINGS).toArray();
}

/** A misspelled key is reported once, as unknown, and not also as missing. */
function withoutMisspelt(findings: readonly ShapeFinding[]): Finding[] {
  const meant = new Set(findings.map((finding) => finding.meant));
  return findings.filter(({ isMissing, path }) => !(isMissing && meant.has(pathText(path))));
}

function findingsOf(issue: Issue, base: Path, context: SchemaContext): ShapeFinding[] {
  const path = [...base, ...issue.path.map((part) => (typeof part === 'symbol' ? '' : part))];
  const value = valueAt(context.root, path);
  const place: Place = { path, value, schema: schemaAt(path, context) };
  const text = pathText(path);
  const invalid = invalidValue(path, value);
  const report = (what: string, fix = exampleOf(place)): ShapeFinding[] => [{ path, what, fix }];
  if (['invalid_type', 'invalid_union', 'invalid_value'].includes(issue.code)) {
    if (value === undefined) return [missing(place)];
    if (meansNone(value) && isSwitchedOn(place, issue))
      return report(invalid, `to turn ${path.at(-1)} off, remove the setting`);
  }
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.slice(0, MAX_FINDINGS).map((key) => unknownKey(place, key));
    case 'invalid_type':
      return [typeMismatch(place, issue.expected)];
    case 'invalid_union': {
      const branch = issue.errors.find((issues) => fits(issues, value));
      if (branch !== undefined) return findingsOfAll(branch, path, context);
      const takesNumber = issue.errors.some(([first]) => isNumberExpected(first));
      const hint = (takesNumber && rewriteHint(place, 'number')) || exampleOf(place);
      return report(mustBe(place, kindsAt(place)), hint);
    }
    case 'invalid_value':
      if (typeof value === 'string')
        return report(invalid, suggestion(value, issue.values.map(String)));
      return report(invalid, `use one of: ${issue.values.map(asWritten).join(', ')}`);
    case 'too_small': {
      if (Array.isArray(value) && value.length > 0)
        return report(
          `${text} must have at least ${issue.minimum} entries, but has ${value.length}`,
        );
      if (value === '' || Array.isArray(value)) return report(`${text} must not be empty`);
      const limit = `${issue.inclusive ? 'at least' : 'greater than'} ${issue.minimum}`;
      return report(`${text} must be ${limit}, but is ${value}`, 'use a higher value');
    }
    case 'too_big':
      return report(...tooBig(place, issue.maximum));
    case 'custom':
      return [ownCheck(place, issue.message)];
    default:
      return report(invalid, issue.message);
  }
}

function tooBig({ path, value }: Place, maximum: number | bigint): [what: string, fix: string] {
  const text = pathText(path);
  if (!Array.isArray(value))
    return [`${text} must be at most ${maximum}, but is ${value}`, 'use a lower value'];
  if (text === 'robots') {
    const what = `a zone can have at most ${maximum} robots, but this one has ${value.length}`;
    return [what, 'split it into several zones'];
  }
  const count = `${maximum} entries, but has ${value.length}`;
  return path.at(-1) === 'place'
    ? [`${text} must have ${count}`, 'use a decimal point instead of a comma, as in [4, 2.5]']
    : [`${text} can have at most ${count}`, 'remove the extra entries'];
}

function isNumberExpected(issue: Issue | undefined): boolean {
  return issue?.code === 'invalid_type' && issue.expected === 'number' && issue.path.length === 0;
}

/** A string that looks like a number needs quotes. */
function asWritten(value: unknown): string {
  const looksOdd = typeof value === 'string' && /^[\d.+-]/.test(value);
  return looksOdd ? JSON.stringify(value) : String(value);
}

/** The message of a custom check is either `fix` or `problem; fix`. */
function ownCheck({ path, value }: Place, message: string): ShapeFinding {
  const text = pathText(path);
  const [what, ...hint] = message.split('; ');
  if (hint.length > 0) return { path, what: `${text}: ${what}`, fix: hint.join('; ') };
  if (!isMapping(value)) return { path, what: invalidValue(path, value), fix: message };
  const also = Object.keys(value).map((key) => [...path, key]);
  return { path, also, what: `invalid value for ${text}: ${inline(value)}`, fix: message };
}

const OFF = ['off', 'no', 'none', 'false', 'disabled', 'never'];
const ON = ['on', 'yes', 'true', 'enabled'];

function meansNone(value: unknown): boolean {
  return value === false || (typeof value === 'string' && OFF.includes(value.toLowerCase()));
}

/** Whether the setting is an optional feature that is turned off by omitting it. */
function isSwitchedOn({ schema }: Place, issue: Issue): boolean {
  const isSwitch = issue.code === 'invalid_type' && ['boolean', 'number'].includes(issue.expected);
  return !isSwitch && schema instanceof z.ZodOptional;
}

/** The fix for a text such as `35 %`, `120,000` or `yes` that stands for a number or a boolean. */
function rewriteHint(place: Place, expected: string): string | null {
  const { path, value } = place;
  if (typeof value !== 'string') return null;
  const word = value.trim().toLowerCase();
  const use = `use ${keyPrefix(path)}`;
  if (expected === 'boolean')
    return ON.includes(word) || OFF.includes(word) ? `${use}${ON.includes(word)}` : null;
  if (expected !== 'number' && expected !== 'int') return null;
  const [first, decimal] = readingsOf(word.replace(/ ?%$/, ''));
  if (first === undefined) return null;
  const takesFractions = !hasSmallUnit(path) && accepts(place, Math.trunc(Number(decimal)) + 0.5);
  if (decimal === undefined || !takesFractions) return `${use}${first}`;
  if (!accepts(place, Number(first))) return `${use}${decimal}`;
  return `${use}${first} if the separator marks thousands, or ${decimal} if it marks decimals`;
}

/** `rank: `, or nothing for an entry of a list. */
function keyPrefix(path: Path): string {
  const key = path.at(-1);
  return typeof key === 'string' ? `${key}: ` : '';
}

function typeMismatch(place: Place, expected: string): ShapeFinding {
  const { path, value } = place;
  const [example] = metaOf(place).examples;
  const isNumberFor = (text: RegExp): boolean =>
    typeof value === 'number' && typeof example === 'string' && text.test(example);
  const what = mustBe(place, TYPE_LABELS[expected] ?? expected);
  const finding = { path, what, fix: rewriteHint(place, expected) ?? exampleOf(place) };
  // An example that starts with a number is an amount such as 30s, unless it is a time of day.
  if (isNumberFor(/^\d+(?![\d:])/))
    return { ...finding, what: `${pathText(path)} needs a unit, but is ${describe(value)}` };
  if (isNumberFor(/^(?:[a-z]{3} )?\d\d:\d\d$/))
    return {
      ...finding,
      withTyped: (typed) => ({ what: invalidValue(path, typed), fix: timeHint(typed) }),
    };
  if (Array.isArray(value) && path[0] === 'radio' && path.at(-1) === 'mqtt') {
    const fix = 'use a separate link for each broker: radio: [{ mqtt: URL }, { mqtt: URL }]';
    return { path, what, fix };
  }
  const isWord = typeof value === 'number' || typeof value === 'boolean';
  // For a setting that accepts any text, such as a path, adding quotes is not the fix.
  if (expected !== 'string' || !isWord || !accepts(place, String(value)) || accepts(place, ' '))
    return finding;
  const quote = `put the value in quotes: ${keyPrefix(path)}`;
  return { ...finding, withTyped: (typed) => ({ what, fix: `${quote}"${typed}"` }) };
}

function mustBe({ path, value }: Place, expected: string): string {
  return `${pathText(path)} must be ${expected}, but is ${describe(value)}`;
}

const TYPE_LABELS: Readonly<Record<string, string>> = {
  string: 'a string',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  tuple: 'a list',
  object: 'a mapping',
  record: 'a mapping',
};

function unknownKey({ path, schema }: Place, key: string): ShapeFinding {
  const keys = branchesOf(schema).flatMap((one) => (isObject(one) ? Object.keys(one.shape) : []));
  const near = nearest(key, keys);
  // A URL that was pasted into a mapping becomes a key.
  const shown = path[0] === 'notify' ? key.replace(/^.*[/@].*$/s, '...') : withoutSecrets(key);
  return {
    path: shown === key ? [...path, key] : path,
    atKey: true,
    what: `unknown setting '${shown}'${path.length === 0 ? '' : ` in ${pathText(path)}`}`,
    fix: suggestion(key, keys),
    ...(near === null ? {} : { meant: pathText([...path, near]) }),
  };
}

function missing(place: Place): ShapeFinding {
  const { path } = place;
  const { description } = metaOf(place);
  const why = description === undefined ? '' : ` (${summaryOf(description)})`;
  const what = `${pathText(path)} is required${why}`;
  return { path, isMissing: true, what, fix: exampleOf(place, 'add') };
}

/** The first sentence of a description, as a phrase. An acronym keeps its capital. */
function summaryOf(description: string): string {
  const sentence = description.split(/\.(?: |$)/)[0]!;
  return sentence.replace(/^[A-Z](?![A-Z\d])/, (letter) => letter.toLowerCase());
}

/** `for example, use rank: 1`. */
function exampleOf(place: Place, verb = 'use'): string {
  // Ranks must differ, so each robot gets a different example.
  const [robots, index, key] = place.path;
  const isRank = robots === 'robots' && key === 'rank' && typeof index === 'number';
  const example = isRank ? index + 1 : metaOf(place).examples[0];
  if (example === undefined) return `${verb} a valid value`;
  return `for example, ${verb} ${keyPrefix(place.path)}${inline(example)}`;
}

interface SettingMeta {
  readonly description: string | undefined;
  readonly examples: readonly unknown[];
}

/** A setting's description and examples, from its schema or from one that it wraps. */
function metaOf({ schema }: Place): SettingMeta {
  const candidates = schema === undefined ? [] : [schema, ...branchesOf(schema)];
  const metas = candidates.map((candidate) => z.globalRegistry.get(candidate) ?? {});
  const description = metas.find((word) => word.description !== undefined)?.description;
  const examples = metas.map((word) => word.examples).find(Array.isArray) ?? [];
  return { description, examples };
}

/** Whether the value's type matches the union branch that produced `issues`. */
function fits(issues: readonly Issue[], value: unknown): boolean {
  const [first] = issues;
  const isRoot = first !== undefined && first.path.length === 0;
  if (isMapping(value) || Array.isArray(value)) {
    return !(isRoot && ['invalid_type', 'invalid_value'].includes(first.code));
  }
  // A number that is out of range was meant for the branch that has the range.
  if (typeof value === 'number') return isRoot && ['too_small', 'too_big'].includes(first.code);
  return typeof value === 'string' && isRoot && first.code !== 'invalid_type';
}

/** Describes the types that `path` accepts: `a string or a mapping`. */
function kindsAt({ schema }: Place): string {
  const kinds = branchesOf(schema).map((branch) => {
    if (branch instanceof z.ZodArray) return TYPE_LABELS.array;
    if (branch instanceof z.ZodNumber) return TYPE_LABELS[branch.isInt ? 'int' : 'number'];
    return isObject(branch) ? TYPE_LABELS.object : TYPE_LABELS.string;
  });
  return [...new Set(kinds)].join(', ').replace(/, (?!.*, )/, ' or ');
}

function accepts({ schema }: Place, value: unknown): boolean {
  return schema !== undefined && z.safeParse(schema, value).success;
}

/** The part of the schema that describes `path`. */
function schemaAt(path: Path, { schema, at: base }: SchemaContext): z.core.$ZodType | undefined {
  let at: z.core.$ZodType | undefined = schema;
  for (const part of path.slice(base.length)) {
    at = branchesOf(at)
      .map((branch) => {
        if (branch instanceof z.ZodArray)
          return typeof part === 'number' ? branch.element : undefined;
        if (branch instanceof z.ZodRecord) return branch.valueType;
        return isObject(branch) ? branch.shape[part] : undefined;
      })
      .find((next) => next !== undefined);
  }
  return at;
}

function isObject(schema: z.core.$ZodType): schema is z.ZodObject {
  return schema instanceof z.ZodObject;
}

/** Unwraps optional and nullable schemas, and flattens unions. */
function branchesOf(schema: z.core.$ZodType | undefined): z.core.$ZodType[] {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodNullable) {
    return branchesOf(schema.unwrap());
  }
  if (schema instanceof z.ZodUnion) return schema.options.flatMap(branchesOf);
  return schema === undefined ? [] : [schema];
}
