/**
 * Parsers for argument values. Each returns the value, or throws an error that says what is valid.
 */

import { InvalidArgumentError } from 'commander';
import { MAX_BODY_SPEED, parseBrokerUrl } from '../../firmware/config/choices.ts';
import type { Shard } from '../../sim/campaign/index.ts';
import { durationAmbiguity, parseDuration, parseTime } from '../../src/common/duration.ts';
import { usageError } from './errors.ts';

/** Collects the values of a repeatable option. */
export function collect(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, text];
}

export function wholeNumber(from: number, to: number): (text: string) => number {
  return (text) => {
    const number = /^\d+$/.test(text) ? Number(text) : Number.NaN;
    if (number >= from && number <= to) return number;
    throw new InvalidArgumentError(`Use a whole number from ${from} to ${to}.`);
  };
}

export function positiveNumber(text: string): number {
  const number = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (number > 0) return number;
  throw new InvalidArgumentError('Use a number greater than 0.');
}

/** Accepts the range that swarm files allow for virtual bodies. */
export function bodySpeed(text: string): number {
  const speed = positiveNumber(text);
  if (speed <= MAX_BODY_SPEED) return speed;
  throw new InvalidArgumentError(`The maximum is ${MAX_BODY_SPEED}.`);
}

/** One part of a campaign, such as 2/5. */
export function shard(text: string): Shard {
  const match = /^(\d{1,6})\/(\d{1,6})$/.exec(text);
  const [index, count] = [Number(match?.[1]), Number(match?.[2])];
  if (match && index >= 1 && index <= count) return { index, count };
  throw new InvalidArgumentError('Use the form INDEX/COUNT, for example 1/4 or 4/4.');
}

/** `9464`, `0.0.0.0:9464` or `[::1]:9464`. */
export function listenAddress(text: string): { readonly host: string; readonly port: number } {
  const match = /^(?:(?:\[([\da-f:]+)\]|([^\s:[\]]+)):)?(\d{1,5})$/i.exec(text);
  const port = Number(match?.[3]);
  if (match && port <= 65_535) return { host: match[1] ?? match[2] ?? '127.0.0.1', port };
  throw new InvalidArgumentError('Use PORT or HOST:PORT, for example 9464 or 0.0.0.0:9464.');
}

const WEEK_MS = 7 * 86_400_000;

/** Like `parseDuration`, but also reads `1w` and `2 weeks 3 days`. */
export function parseWithWeeks(text: string): number | null {
  const [, weeks, rest] = /^\s*(\d{1,6}(?:[.,]\d\d?)?)\s*w(?:eeks?)?\s*(\d.*)?$/i.exec(text) ?? [];
  if (weeks === undefined) return parseDuration(text);
  const restMs = rest === undefined ? 0 : parseTime(rest);
  if (restMs === null) return null;
  const ms = Number(weeks.replace(',', '.')) * WEEK_MS + restMs;
  return ms > 0 ? ms : null;
}

/** Reads milliseconds. `examples` are typical values of the option, for the error message. */
export function duration(examples: string): (text: string) => number {
  return (text) => {
    const ms = parseWithWeeks(text);
    if (ms !== null) return ms;
    const ambiguity = durationAmbiguity(text);
    if (ambiguity !== null)
      throw new InvalidArgumentError(`The duration is ambiguous: ${ambiguity}.`);
    const lacking = parseTime(text) === null ? 'with a unit' : 'greater than 0';
    throw new InvalidArgumentError(`Use a duration ${lacking}, for example ${examples}.`);
  };
}

export interface Distance {
  readonly metres: number;
  readonly typed: string;
}

const UNITS_METRES = { m: 1, km: 1000, ft: 0.3048 } as const;

export function distance(text: string): Distance {
  const match = /^(\d+(?:\.\d+)?)(m|km|ft)$/.exec(text.trim());
  const metres =
    Number(match?.[1]) * UNITS_METRES[(match?.[2] ?? 'm') as keyof typeof UNITS_METRES];
  if (metres > 0 && Number.isFinite(metres)) return { metres, typed: text.trim() };
  throw new InvalidArgumentError('Use a distance with a unit, for example 120m, 0.5km or 400ft.');
}

export function brokerUrl(text: string): string {
  const address = parseBrokerUrl(text);
  if (typeof address !== 'string') return text;
  // Commander would repeat the argument in its message, including the password.
  if (text.includes('@')) throw usageError(`invalid --broker URL: ${address}`);
  throw new InvalidArgumentError(`${address}.`);
}

/** Collects ids from a comma-separated list. The option may be repeated. */
export function commaSeparated(text: string, earlier: readonly string[] = []): string[] {
  const ids = text.split(',').map((id) => id.trim());
  return [...earlier, ...ids.filter((id) => id !== '')];
}

/**
 * Word processors turn `--` into a single long dash. Reports such a pasted option, which would
 * otherwise be taken for a file name.
 */
export function rejectTypographicDashes(args: readonly string[]): void {
  const option = args.find((word) => /^[\u2012-\u2015\u2212][a-z-]/i.test(word));
  if (option === undefined) return;
  const name = option.slice(1).replace(/^-/, '');
  const meant = name.length === 1 ? `-${name}` : `--${name}`;
  throw usageError(`'${option}' starts with a typographic dash; use ${meant}`);
}

/** An id may start with a dash, and the parser then reports it as an unknown option. */
export function withDashHint(message: string): string {
  const word = /^error: unknown option '(-\w[\w-]+)'/.exec(message)?.[1];
  if (word === undefined) return message;
  return `${message.trimEnd()}\nIf ${word} is an ID, put it last, after two dashes: -- ${word}\n`;
}
