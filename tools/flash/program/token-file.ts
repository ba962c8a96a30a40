/**
 * Recognizes the monitor's token file (monitor/web/tokens.ts), which may have any name.
 *
 * Checksum lists, labels and calibration files can also consist of `NAME TOKEN` lines. So the shape
 * is not enough, and the file's name, its mode and the look of its lines decide.
 */

import { decodeText } from '../../../firmware/config/index.ts';
import {
  MAX_NAME_CHARACTERS,
  MIN_TOKEN_CHARACTERS,
  parseTokenLine,
} from '../../../monitor/web/tokens.ts';
import type { Secret } from './secret-search.ts';

interface TokenLine {
  readonly name: string;
  readonly token: string;
}

export interface TokenEvidence {
  /** The file's name, and that of its target if it is a link. */
  readonly names: readonly string[];
  /** The monitor accepts only a file that no other user can access. */
  readonly isPrivate: boolean;
  /** True if most of the user's files are private, so that the mode proves little. */
  readonly isPrivateUsual: boolean;
  readonly memberIds: ReadonlySet<string>;
  /** The tokens of the token files that were already found. */
  readonly known: ReadonlySet<string>;
}

export const ACCESS_TOKENS = "a monitor's access tokens";

const INSPECTED_BYTES = 64 * 1024;
/** The output of `openssl rand -hex 24`, as in the manual. No common checksum has this length. */
const GENERATED = /^\W?[0-9a-f]{48}\W?$/i;
const DIGEST = /^[0-9a-f]{32,}$/i;
/** Decimal numbers, a MAC address, a path or a URL. */
const DATA_VALUE =
  /^[-+[(]?\d+[.,;:][-+\d.,;:e)\]]+$|^\d[^,;]*[,;].*[,;]|^(\w\w:){5}\w\w$|^\.{1,2}\/|^(\/[a-z][\w.-]*){2,}$|^\w+:\/\//;
/** An index, a numbered label, an option, a file name, or a statement of a script. */
const DATA_NAME = /\d|^\P{L}|^[^@]+\.[a-z]{2,4}$|^(import|exec|export|source|include|echo|cd)$/u;
const RANDOM = /^(?=(?:[^A-Z]*[A-Z]){7})(?=(?:[^a-z]*[a-z]){7})(?=\D*\d)[\w+/=-]{22,}$/;

/** Null if the file holds no tokens. Only a certain token file is described as `ACCESS_TOKENS`. */
export function readTokenFile(
  content: Buffer,
  { names, isPrivate, isPrivateUsual, memberIds, known }: TokenEvidence,
): (Secret & { readonly tokens: readonly string[] }) | null {
  const lines = tokenLines(content);
  const tokens = lines.map(({ token }) => token);
  const unexplained = lines.filter(
    ({ name, token }) => !DIGEST.test(name) && !DATA_VALUE.test(token),
  );
  const personal = unexplained.filter(({ name }) => !DATA_NAME.test(name) && !memberIds.has(name));
  const isNamed = names.some((name) => /token/i.test(name));
  if (
    tokens.some((token) => GENERATED.test(token) || known.has(token)) ||
    (isNamed && isPrivate && lines.length > 0) ||
    ((isNamed || isPrivate) && personal.length > 0)
  )
    return { level: 'withheld', what: ACCESS_TOKENS, tokens };
  const what = 'an access token';
  if (isPrivate && !isPrivateUsual && unexplained.length > 0)
    return { level: 'withheld', what, tokens };
  return personal.some(({ token }) => RANDOM.test(token)) ? { level: 'own', what, tokens } : null;
}

/** Empty unless every line is blank, a comment or a token's line. */
function tokenLines(content: Buffer): TokenLine[] {
  const lines = decodeText(content.subarray(0, INSPECTED_BYTES)).split('\n');
  if (content.length > INSPECTED_BYTES) lines.pop();
  const found: TokenLine[] = [];
  for (const line of lines.map((each) => each.trim())) {
    if (line === '' || line.startsWith('#')) continue;
    const { name = '', token = '' } = parseTokenLine(line) ?? {};
    if (name.length > MAX_NAME_CHARACTERS || token.length < MIN_TOKEN_CHARACTERS) return [];
    found.push({ name, token: token.replace(/^(["'`])(.+)\1$/, '$2') });
  }
  return found;
}
