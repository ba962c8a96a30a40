/**
 * Durations in options, scenario files and typed commands: `500ms`, `1.5h`, `1,5h`, `1h30m`,
 * `8 hours`. The parser and the patterns of the JSON schemas are built from one grammar.
 */

/** Largest first, the order in which a duration lists them. Names are regular expressions. */
const UNITS = [
  { ms: 86_400_000, names: 'd(?:ays?)?' },
  { ms: 3_600_000, names: 'h(?:(?:ou)?rs?)?' },
  { ms: 60_000, names: 'm(?:in(?:ute)?s?)?' },
  { ms: 1000, names: 's(?:ec(?:ond)?s?)?' },
  { ms: 1, names: 'm(?:s|(?:illi)?sec(?:ond)?s?)' },
] as const;

/** In 1,500 the comma may be a decimal mark or a thousands separator. */
const AMBIGUOUS_NUMBER = String.raw`[1-9]\d{0,2},\d{3}(?!\d)`;
/** With no other unit next to it, M may mean minutes or months. */
const AMBIGUOUS_UNIT = String.raw`[\d.,]+\s*M\s*(?:$|\.\.)`;

/** Captures one number for each unit. `digits` is the quantifier of its integer part. */
function grammar(digits: string): string {
  const number = String.raw`(?!${AMBIGUOUS_NUMBER})(\d${digits}(?:[.,]\d+)?)`;
  const parts = UNITS.map(({ names }) => String.raw`(?:${number}\s*${anyCase(names)}\s*)?`);
  return String.raw`(?=\d)(?!${AMBIGUOUS_UNIT})${parts.join('')}`;
}

/** A JSON schema has no flag for case-insensitive patterns. */
function anyCase(pattern: string): string {
  return pattern.replace(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`);
}

const TIME = new RegExp(String.raw`^\s*(-?)${grammar('+')}$`);

/** Files limit the number of digits, so that every match is a finite number. */
const IN_FILES = grammar('{1,15}');
const POSITIVE = String.raw`\s*(?=(?:(?!\.\.)[^1-9])*[1-9])${IN_FILES}`;

/** Patterns for schemas. `parseTime` accepts every match; split a range at `..` first. */
export const DURATION_PATTERNS = {
  signed: new RegExp(String.raw`^\s*-?${IN_FILES}$`),
  nonNegative: new RegExp(String.raw`^\s*${IN_FILES}$`),
  positive: new RegExp(`^${POSITIVE}$`),
  positiveRange: new RegExp(String.raw`^${POSITIVE}(?:\.\.${POSITIVE})?$`),
} as const;

/** Milliseconds, which may be zero or negative; null if the text is not a duration. */
export function parseTime(text: string): number | null {
  const match = TIME.exec(text);
  if (match === null) return null;
  const [, sign, ...numbers] = match;
  const ms = UNITS.reduce(
    (sum, unit, index) => sum + Number(numbers[index]?.replace(',', '.') ?? 0) * unit.ms,
    0,
  );
  if (!Number.isFinite(ms)) return null;
  return sign === '-' && ms !== 0 ? -ms : ms;
}

/** As `parseTime`, but null unless the duration is above 0. */
export function parseDuration(text: string): number | null {
  const ms = parseTime(text);
  return ms !== null && ms > 0 ? ms : null;
}

/** Explains why a duration or range is ambiguous and how to fix it; null if it is not ambiguous. */
export function durationAmbiguity(text: string): string | null {
  const comma = new RegExp(String.raw`(?<![\d,]|\d\.)${AMBIGUOUS_NUMBER}(?!,)`).exec(text)?.[0];
  if (comma !== undefined) {
    const readings = `${comma.replace(',', '')} or ${Number(comma.replace(',', '.'))}`;
    return `the comma in ${comma} could separate thousands or decimals; use ${readings}`;
  }
  const hasLoneM = new RegExp(String.raw`(?:^|\.\.)\s*-?${AMBIGUOUS_UNIT}`).test(text);
  return hasLoneM ? 'M could mean minutes or months; use min for minutes, or specify days' : null;
}
