/**
 * Parses the simple command lines with which the systemd units start a member, without loading
 * commander. Anything unusual or invalid is left to the full parser (bin/program.ts).
 */

import { LOG_LEVELS, type LogLevel } from '../firmware/index.ts';
import type { MemberCommand } from '../tools/robot/runner.ts';

/** Returns null if the arguments need the full parser. */
export function parseMemberArgs(args: readonly string[]): MemberCommand | null {
  const [role, ...others] = args;
  const { id, rest } = splitId(others);
  if (role !== 'robot' && (role !== 'pad' || !id)) return null;
  let config = 'swarm.yaml';
  let logLevel: LogLevel = 'info';
  const set: string[] = [];
  for (let at = 0; at < rest.length; at += 2) {
    const value = rest[at + 1];
    if (value === undefined || value.startsWith('-')) return null;
    const option = rest[at];
    if (option === '-c' || option === '--config') config = value;
    else if (option === '--set') set.push(value);
    else if (option === '--log' && isLogLevel(value)) logLevel = value;
    else return null;
  }
  return { role, id, config, set, logLevel };
}

/** The id comes first, or last after `--`. Identical robots have none. */
function splitId(args: readonly string[]): { id: string | undefined; rest: readonly string[] } {
  if (args.at(-2) === '--') return { id: args.at(-1), rest: args.slice(0, -2) };
  const [first] = args;
  if (first === undefined || first.startsWith('-')) return { id: undefined, rest: args };
  return { id: first, rest: args.slice(1) };
}

function isLogLevel(word: string): word is LogLevel {
  return LOG_LEVELS.some((level) => level === word);
}
