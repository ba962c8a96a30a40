import type { MemberState } from '../telemetry.ts';
import type { Member, ZoneFacts } from './facts.ts';
import type { Registry } from './registry.ts';
import { NEW_CARD_CODES } from './take-alarms.ts';

/** Enough to flash one board, or to wait for a docked lease between two changes of the roster. */
export const STEP_MS = 5 * 60_000;
const MAX_MS = 30 * 60_000;
/** The reason with which a member stops for a new deployment. */
export const UPDATE_REASON = 'update';

export function noteMaintenance(registry: Registry, member: Member, atMs: number): void {
  const zone = registry.zones.get(member.zone ?? '');
  if (!zone) return;
  const { maintenance } = zone;
  const sinceMs = maintenance && atMs - maintenance.stepAtMs < STEP_MS ? maintenance.sinceMs : atMs;
  zone.maintenance = { sinceMs, stepAtMs: atMs };
}

/** Call before the state is applied. */
export function isMaintenanceStep(member: Member, state: MemberState): boolean {
  if (state.software?.trial && !member.software?.trial) return true;
  if (
    state.member === false &&
    member.claimsMembership &&
    !state.roster?.removed?.includes(member.id)
  )
    return true;
  if (member.boot !== null && (state.roster?.version ?? 0) > (member.roster?.version ?? 0))
    return true;
  return state.alarms?.some(({ code }) => isNewCard(member, code)) ?? false;
}

/** Call before the member's alarm with this code is listed. */
export function isNewCard({ alarms }: Member, code: string): boolean {
  return NEW_CARD_CODES.includes(code as never) && !alarms.some((alarm) => alarm.code === code);
}

export function isInMaintenance({ maintenance }: ZoneFacts, nowMs: number): boolean {
  if (!maintenance) return false;
  return nowMs < Math.min(maintenance.stepAtMs + STEP_MS, maintenance.sinceMs + MAX_MS);
}
