/**
 * The named bearer tokens that authorize requests. Every check compares digests against all tokens,
 * so its timing reveals nothing.
 */

import { createHash, createHmac, timingSafeEqual } from 'node:crypto';

/** The message is for the user at the terminal. */
export class TokensError extends Error {}

export const MIN_TOKEN_CHARACTERS = 16;
export const MAX_NAME_CHARACTERS = 64;
const COMMENT = /\s#/;
const NOT_ASCII =
  'the token contains a character that is not ASCII, such as a curly quote; remove it';

/** The word after a token that cannot command. One with `charging` sends only `SOFTWARE_VERBS`. */
const READ_ONLY = 'read-only';
const LINE = /^([^#\s]\S*)\s+([\x21-\x7e]+)(?:\s+(read-only|charging))?$/;

export interface TokenHolder {
  readonly name: string;
  /** Defaults to `command`. */
  readonly access?: 'read' | 'charging' | undefined;
}

export interface TokenLine extends TokenHolder {
  readonly token: string;
}

interface Known extends TokenHolder {
  /** Digests of the token as written and without its quotes. */
  readonly digest: Buffer;
  readonly unquotedDigest: Buffer;
}

export class Tokens {
  /** About tokens that work, but probably not as their owner expects. */
  readonly warnings: readonly string[];
  private readonly known: readonly Known[];

  constructor(tokens: readonly TokenLine[], warnings: readonly string[] = []) {
    this.warnings = warnings;
    this.known = tokens.map(({ token, ...holder }) => ({
      ...holder,
      digest: digestOf(token),
      unquotedDigest: digestOf(unquoted(token)),
    }));
  }

  /**
   * Returns the holder of the token in an `Authorization` header, or null. Quotes around a token are
   * optional on both sides, unless they are all that distinguishes two tokens.
   */
  holderOf(header: string | undefined): TokenHolder | null {
    const token = /^Bearer +([\x21-\x7e]{1,512})$/i.exec(header ?? '')?.[1];
    if (token === undefined) return null;
    const [digest, unquotedDigest] = [digestOf(token), digestOf(unquoted(token))];
    const exact = this.known.filter((known) => timingSafeEqual(known.digest, digest));
    const loose = this.known.filter((known) =>
      timingSafeEqual(known.unquotedDigest, unquotedDigest),
    );
    return exact[0] ?? (loose.length === 1 ? loose[0]! : null);
  }

  /** A value that stands for the token `name` within `scope`. It ends with that token. */
  sessionOf(name: string, scope: string): string {
    const { digest } = this.known.find((known) => known.name === name)!;
    return createHmac('sha256', digest).update(`roost session ${scope}`).digest('base64url');
  }

  /** Returns the holder of the token for which one of `values` stands, or null. */
  holderOfSession(values: readonly string[], scope: string): TokenHolder | null {
    const digests = values.map(digestOf);
    const matching = this.known.filter(({ name }) => {
      const expected = digestOf(this.sessionOf(name, scope));
      return digests.some((digest) => timingSafeEqual(digest, expected));
    });
    return matching[0] ?? null;
  }
}

/**
 * The likely mistake in an `Authorization` header that was refused, or null. It depends on the
 * header only, so it reveals nothing about valid tokens.
 */
export function headerMistake(header: string | undefined): string | null {
  if (header === undefined) return null;
  const token = /^Bearer +(.*)$/i.exec(header)?.[1];
  if (token === undefined) return 'send it as Authorization: Bearer TOKEN';
  if (COMMENT.test(token)) return 'a comment follows the token; remove the # and the text after it';
  if (/[^\x20-\x7e]/.test(token)) return NOT_ASCII;
  if (token.includes(' ')) return 'it contains a space; give only the token, without a name';
  const stray = strayPunctuation(token);
  return stray === null ? null : `it ${stray}; remove that character`;
}

function unquoted(token: string): string {
  return /^(["'`])(.+)\1$/.exec(token)?.[2] ?? token;
}

/** Typically copied along with a token from a sentence, a list or source code. */
function strayPunctuation(token: string): string | null {
  const bare = unquoted(token);
  const last = /[,;.:]$/.exec(bare)?.[0];
  if (last !== undefined) return `ends with '${last}'`;
  return /^["'`]|["'`]$/.test(bare) ? 'has an unmatched quote' : null;
}

/** Parses `NAME TOKEN [read-only | charging]`. Null for any other line, such as a comment. */
export function parseTokenLine(line: string): TokenLine | null {
  const [, name, token, word] = LINE.exec(line.trim()) ?? [];
  if (name === undefined || token === undefined) return null;
  return { name, token, access: word === READ_ONLY ? 'read' : (word as 'charging' | undefined) };
}

/**
 * Parses a file of tokens, skipping blank lines and comments. A TokensError never quotes a line,
 * because a token may have been written where the name belongs.
 */
export function parseTokens(text: string, where: string): Tokens {
  const found: TokenLine[] = [];
  const warnings: string[] = [];
  for (const [index, line] of text.split('\n').entries()) {
    const trimmed = line.trim();
    if (trimmed === '' || trimmed.startsWith('#')) continue;
    const parsed = parseTokenLine(trimmed);
    const at = `${where}:${index + 1}`;
    if (!parsed) throw new TokensError(`${at}: ${lineMistake(trimmed)}`);
    const { name, token } = parsed;
    if (name.length > MAX_NAME_CHARACTERS) {
      throw new TokensError(`${at}: the name is longer than ${MAX_NAME_CHARACTERS} characters`);
    }
    if (token.length < MIN_TOKEN_CHARACTERS) {
      throw new TokensError(
        token === READ_ONLY
          ? `${at}: the name or the token is missing; write NAME TOKEN ${READ_ONLY}`
          : name.length >= MIN_TOKEN_CHARACTERS
            ? `${at}: the name and the token are swapped; use the order NAME TOKEN`
            : `${at}: the token is shorter than ${MIN_TOKEN_CHARACTERS} characters; ` +
              'generate one with: openssl rand -hex 24',
      );
    }
    if (found.some((other) => other.name === name || other.token === token)) {
      throw new TokensError(`${at}: duplicate name or token; remove one of the lines`);
    }
    const stray = strayPunctuation(token);
    if (stray !== null)
      warnings.push(
        `${at}: the token ${stray}, which clients must send too; remove it if that is unintended`,
      );
    found.push(parsed);
  }
  if (found.length === 0)
    throw new TokensError(`${where} contains no tokens; add a line NAME TOKEN`);
  return new Tokens(found, warnings);
}

function lineMistake(line: string): string {
  if (/^\S+\s+\S+\s+(?:(?:read-only|charging)\s+)?(?:#|\/\/|;\s*\w)/.test(line))
    return 'a comment follows the token; move it to a separate line that starts with #';
  if (/^\S+\s+\S+\s+[,;.:]$/.test(line)) return 'punctuation follows the token; remove it';
  if (/^\S+\s+\S+(?:\s+(?:read-only|charging))?$/.test(line)) return NOT_ASCII;
  return `expected NAME TOKEN or NAME TOKEN ${READ_ONLY} (or charging), separated by spaces`;
}

function digestOf(token: string): Buffer {
  return createHash('sha256').update(token).digest();
}
