/**
 * Records updates, new cards, additions and removals, from what the members report. The rows are
 * spells without a length.
 */

import type { Software } from '../../src/runtime/software.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';
import type { MemberState, Message } from '../view/telemetry.ts';
import { RowWriter } from './clock.ts';
import type { Statements } from './rows.ts';

export const MAINTENANCE_TEXTS = {
  updated: 'updated',
  'rolled-back': 'rolled back',
  added: 'added to the swarm',
  removed: 'removed from the swarm',
  'new-card': 'returned with a new SD card or state directory',
} as const;
export type MaintenanceCode = keyof typeof MAINTENANCE_TEXTS;

/** Empty for a release that does not publish its software. */
type Installed = Partial<Software>;

interface Member extends Required<Pick<MemberState, 'zone' | 'boot' | 't' | 'mono'>> {
  readonly standing: MemberState['standing'];
  rosterVersion: number;
  /** An old retained state may belong to an earlier swarm of this name. */
  isCurrent: boolean;
  readonly joinEpoch: number | undefined;
  readonly retired: readonly string[] | undefined;
}

const LAST_SOFTWARE = `SELECT member, notes, max(id) FROM spells
  WHERE kind = 'software' AND json_valid(notes) GROUP BY member`;
const COMPARED = ['version', 'deployment', 'installedAtMs', 'program', 'settings'] as const;
/** Per member, because two boards with one ID would otherwise fill the history. */
const MAX_ROWS_AN_HOUR = 60;
const HOUR_MS = 3_600_000;

export class MaintenanceRecorder extends RowWriter {
  private readonly members = new Map<string, Member>();
  private readonly installed = new Map<string, Installed>();
  private readonly rowsThisHour = new Map<string, number>();
  private hour = 0;

  /** Loads each member's last software, because an update often restarts the monitor too. */
  begin(statements: Statements): void {
    for (const { member, notes } of statements.of(LAST_SOFTWARE).all())
      this.installed.set(String(member), JSON.parse(String(notes)));
  }

  state({ id, kind, state, retained }: Message<'state'>, atMs: number): void {
    const before = this.members.get(id);
    // A retained state may be older than what is already known.
    if (retained && before) return;
    const { zone = '', standing, boot = 0, t = 0, mono = 0, roster, software } = state;
    const [joinEpoch, retired] = [roster?.join?.epoch, roster?.retired];
    // A state can lag behind an event. Only a restart or a join really lowers the version.
    const isSameRun = before?.boot === boot && before.joinEpoch === joinEpoch;
    const rosterVersion = Math.max(roster?.version ?? 0, isSameRun ? before.rosterVersion : 0);
    const isCurrent = !retained || atMs - t < HOUR_MS;
    const reported = { zone, standing, boot, t, mono, joinEpoch, retired };
    this.members.set(id, { ...reported, isCurrent, rosterVersion });
    // A gateway forwards neither the software nor the member's clocks.
    if (state.via !== undefined) return;
    if (kind === 'pads' && before && hasLostState(before, state))
      this.insert(id, atMs, 'maintenance', 'new-card');
    if (software !== null && !(retained && this.installed.has(id)))
      this.compare(id, software ?? {}, atMs);
  }

  /** Every member reports each change, some of them days later. Only the first report counts. */
  event({ event, from, version, change, who }: EventRecord, atMs: number): void {
    if (event !== 'roster' || typeof version !== 'number' || typeof who !== 'string') return;
    const reporter = this.members.get(from);
    if (reporter === undefined) return;
    reporter.isCurrent = true;
    const isKnown = [...this.members.values()].some(
      ({ isCurrent, zone, rosterVersion }) =>
        isCurrent && zone === reporter.zone && rosterVersion >= version,
    );
    reporter.rosterVersion = version;
    const code = isKnown ? null : this.codeOf(change, who, reporter);
    if (code !== null) this.insert(who, atMs, 'maintenance', code);
  }

  private codeOf(change: unknown, who: string, reporter: Member): MaintenanceCode | null {
    if (change === 'add') return 'added';
    if (change === 'remove') return 'removed';
    if (change !== 'replace') return null;
    // This change also returns a retired pad, and reunites a split swarm.
    if (reporter.retired?.includes(who)) return 'added';
    return this.members.get(who)?.standing === 'member' ? null : 'new-card';
  }

  private compare(id: string, now: Installed, atMs: number): void {
    const before = this.installed.get(id);
    // A deployment that fails before it connects leaves only the reason for its rollback.
    if (before && !hasNewRollback(before, now) && COMPARED.every((key) => before[key] === now[key]))
      return;
    this.installed.set(id, now);
    if (before || now.version) this.insert(id, atMs, 'software', null, JSON.stringify(now));
    if (!before) return;
    const code = isRollback(before, now) ? 'rolled-back' : 'updated';
    this.insert(id, atMs, 'maintenance', code, detailsOf(before, now));
  }

  private insert(
    member: string,
    atMs: number,
    kind: 'maintenance' | 'software',
    code: MaintenanceCode | null,
    notes: string | null = null,
  ): void {
    const hour = Math.floor(this.clock.read() / HOUR_MS);
    if (hour !== this.hour) this.rowsThisHour.clear();
    this.hour = hour;
    const count = this.rowsThisHour.get(member) ?? 0;
    if (count >= MAX_ROWS_AN_HOUR) return;
    this.rowsThisHour.set(member, count + 1);
    this.rows.insertRow('spells', atMs, { until_ms: atMs, member, kind, reason: code, notes });
  }
}

/** A controller's new card needs no membership change. It shows as a start that was not counted. */
function hasLostState(before: Member, { boot, t = 0, mono = 0 }: MemberState): boolean {
  if (!boot || t <= before.t) return false;
  return boot < before.boot || (boot === before.boot && mono < before.mono);
}

function hasNewRollback(before: Installed, { rolledBack }: Installed): boolean {
  return rolledBack !== undefined && rolledBack !== before.rolledBack;
}

/** A new card also has a lower deployment number, but was installed later. */
function isRollback(before: Installed, now: Installed): boolean {
  const hasFallen = (key: 'deployment' | 'installedAtMs'): boolean =>
    (now[key] ?? Number.POSITIVE_INFINITY) < (before[key] ?? 0);
  return hasNewRollback(before, now) || (hasFallen('deployment') && hasFallen('installedAtMs'));
}

function detailsOf(before: Installed, now: Installed): string {
  if (before.version === undefined) return `Roost ${now.version}`;
  const isBack = isRollback(before, now);
  const age = isBack ? 'previous' : 'new';
  const parts = [
    now.version !== before.version && `Roost ${now.version} (was ${before.version})`,
    now.program !== before.program && `${now.program ? age : 'no'} program`,
    now.settings !== before.settings && `${age} settings`,
  ];
  return [parts.filter(Boolean).join(', '), isBack && now.rolledBack].filter(Boolean).join('; ');
}
