/** Takes a member's software and its program's last error from its state. */
import { PROGRAM_CODES } from '../../../src/runtime/software.ts';
import { isProgramStarting } from '../released-alarms.ts';
import type { MemberState } from '../telemetry.ts';
import type { SoftwareView } from '../view.ts';
import type { MemberFacts } from './facts.ts';

const EARLY_RELEASE: SoftwareView = { version: null };

/** Call after the state's alarms have been taken. */
export function takeSoftware(
  member: MemberFacts,
  state: MemberState,
  retained: boolean,
  nowMs: number,
): void {
  const { software, programError: reported, via, t = nowMs } = state;
  member.software =
    software === undefined && via === undefined ? EARLY_RELEASE : (software ?? null);
  // Earlier releases and gateways report an error only while it lasts.
  const text =
    reported || software
      ? reported?.text
      : member.alarms.find(
          ({ code, reason, from }) =>
            (from === 'state' || from === 'fault') &&
            PROGRAM_CODES.has(code) &&
            !isProgramStarting(code, reason),
        )?.reason;
  const known = member.programError;
  if (text === undefined) {
    if (known) member.programError = { ...known, key: null };
    return;
  }
  const key = reported?.atMs ?? text;
  if (key === known?.key) return;
  // Only a live state reveals how wrong the member's clock is.
  const atMs = (reported?.atMs ?? t) + (retained ? 0 : nowMs - t);
  member.programError = {
    key,
    view: { text, atMs: Math.round(Math.max(0, Math.min(nowMs, atMs))) },
  };
}
