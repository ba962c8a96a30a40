/**
 * The members' display names. A published name overrides the swarm file, because a member can be
 * renamed while the monitor runs. The file covers members that publish none.
 */

import { nameKey } from '../../../src/common/display-name.ts';
import { type Fix, partsOf } from '../../../src/protocol/fix.ts';
import { fixFields } from '../alarm-records.ts';
import { type NameOf, withNames } from '../members.ts';
import type { AlarmView } from '../view.ts';
import type { Member } from './facts.ts';

export class Names {
  private readonly given: Map<string, string>;
  private readonly published = new Set<string>();
  private shown: ReadonlyMap<string, string> = new Map();
  private isDirty = true;

  constructor(listed: Iterable<readonly [id: string, name: string]> = []) {
    this.given = new Map(listed);
  }

  readonly of: NameOf = (id) => this.shown.get(id) ?? id;

  /** Takes the name in a member's state. */
  take(id: string, name: string | null): void {
    if (name === null && !this.published.delete(id)) return;
    this.isDirty ||= this.given.get(id) !== name;
    if (name === null) this.given.delete(id);
    else {
      this.given.set(id, name);
      this.published.add(id);
    }
  }

  /** Applies pending changes, and returns whether there were any. */
  settle(robots: Iterable<Member>, pads: Iterable<Member>): boolean {
    if (!this.isDirty) return false;
    this.isDirty = false;
    // Members with different files may publish the same name, or another member's ID.
    const members = [...robots, ...pads];
    const gone = new Set(members.filter(({ isGone }) => isGone).map(({ id }) => id));
    const claims = [...this.given, ...members.map(({ id }) => [id, id] as const)];
    const byKey = Map.groupBy(
      claims.filter(([id]) => !gone.has(id)),
      ([, name]) => nameKey(name),
    );
    this.shown = new Map(
      [...this.given].map(([id, name]) => {
        const isAmbiguous = byKey.get(nameKey(name))?.some(([other]) => other !== id);
        return [id, isAmbiguous ? `${name} (${id})` : name];
      }),
    );
    return true;
  }

  /** Call when a member has left the view or has returned, which frees or claims its name. */
  markDirty(): void {
    this.isDirty = true;
  }

  inFix(fix: Fix): Fix {
    return partsOf(fix).map((part) => (typeof part === 'string' ? withNames(part, this.of) : part));
  }

  inAlarm(alarm: AlarmView): AlarmView {
    if (this.shown.size === 0) return alarm;
    const { text, mend, fix = mend, effects, member, pad } = alarm;
    return {
      ...alarm,
      text: withNames(text, this.of, [member, pad]),
      ...fixFields(this.inFix(fix)),
      ...(effects && { effects: effects.map((effect) => withNames(effect, this.of)) }),
    };
  }
}
