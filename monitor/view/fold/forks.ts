/** Recognizes a zone whose members have conflicting histories (docs/protocol.md, "Forks"). */
import { isUnconfirmed, type MemberFacts, type ZoneFacts } from './facts.ts';
import { alarmOf, FORK_CODE } from './take-alarms.ts';

/** `witnesses` are the running members, or all of them if none runs. */
export function forkAmong(witnesses: readonly MemberFacts[]): ZoneFacts['fork'] {
  if (witnesses.some((one) => alarmOf(one, FORK_CODE))) return 'heard';
  const names = new Map<number | undefined, string>();
  for (const one of witnesses) {
    const { history } = one;
    const version = one.roster?.version;
    if (history === null || isUnconfirmed(one)) continue;
    if ((names.get(version) ?? history) !== history) return 'unheard';
    names.set(version, history);
  }
  return null;
}
