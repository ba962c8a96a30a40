/** What a member runs, whether that is outdated, and its program's last error. */
import { compareIds, formatList, plural } from '../../view/format.ts';
import { namesOf } from '../../view/members.ts';
import { outdatedMembers } from '../../view/outdated.ts';
import type { MemberView } from '../../view/view.ts';
import { Fix } from '../manual-link.tsx';
import type { Store } from '../store.ts';
import { useView } from '../use-view.ts';
import { Moment } from './ages.tsx';
import { Fact } from './facts.tsx';
import { DAY_MS } from './use-recent.ts';

interface Props {
  readonly member: MemberView;
  readonly store: Store;
}

const MAX_NOTICES = 4;

function useOutdated({ member: { id }, store }: Props, field: 'part' | 'runs' | 'fix') {
  return useView(store, (view) => view && outdatedMembers(view).get(id)?.[field], [id]);
}

/** `1.2.0, deployment 3` */
export function softwareText({ software }: MemberView): string {
  if (!software) return '';
  return software.version + (software.deployment ? `, deployment ${software.deployment}` : '');
}

export function SoftwareMarks(props: Props) {
  const { store, member } = props;
  const { software, programError: error, fault, alarms } = member;
  const part = useOutdated(props, 'part');
  // An error that lasts already has a mark.
  const isPast = error && fault === null && !alarms?.some(({ reason }) => reason === error.text);
  return (
    <>
      {part && <span class="mark warn">{`Outdated ${part}`}</span>}
      {software?.rolledBack && <span class="mark">Rolled back</span>}
      {isPast && store.nowMs.value - error.atMs < DAY_MS && (
        <span class="mark warn" title={error.text}>
          Program error at <Moment store={store} atMs={error.atMs} />
        </span>
      )}
    </>
  );
}

export function SoftwareFacts(props: Props) {
  const { store, member } = props;
  const { id, name = id, software, programError, via } = member;
  const [runs, fix] = [useOutdated(props, 'runs'), useOutdated(props, 'fix')];
  if (!software && !programError && via === null) return null;
  return (
    <dl class="panel-facts software">
      <Fact name="Roost version">
        {software ? software.version : `not reported${via === null ? '' : ' through a gateway'}`}
      </Fact>
      {software?.installedAtMs !== undefined && (
        <Fact name="Deployment">
          {software.deployment}, installed <Moment store={store} atMs={software.installedAtMs} />
        </Fact>
      )}
      {software?.program && <Fact name="Program">{software.program}</Fact>}
      {runs && (
        <Fact name="Outdated">
          <Fix text={`${name} runs ${runs}. ${fix}`} />
        </Fact>
      )}
      {!runs && software?.rolledBack && <Fact name="Rolled back">{software.rolledBack}</Fact>}
      {programError && (
        <Fact name="Last program error">
          {programError.text}
          <p class="muted">
            <Moment store={store} atMs={programError.atMs} />
          </p>
        </Fact>
      )}
    </dl>
  );
}

/** One line for all members that need the same update. */
export function OutdatedNotice({ store }: { readonly store: Store }) {
  // Re-render only once a second, because this lists all members.
  void store.nowMs.value;
  const view = store.view.peek();
  const groups = new Map<string, string[]>();
  for (const [id, { runs, fix }] of view ? outdatedMembers(view) : []) {
    const text = `${runs}. ${fix}`;
    if (!groups.has(text)) groups.set(text, []);
    groups.get(text)!.push(namesOf(view)(id));
  }
  if (groups.size === 0) return null;
  const omitted = [...groups.values()].slice(MAX_NOTICES).flat().length;
  return (
    <section class="outdated" aria-label="Outdated members">
      {[...groups].slice(0, MAX_NOTICES).map(([text, names]) => (
        <p key={text}>
          <strong>{formatList(names.sort(compareIds))}</strong>{' '}
          {names.length === 1 ? 'runs' : 'run'} <Fix text={text} />
        </p>
      ))}
      {omitted > 0 && <p class="muted">{plural(omitted, 'more outdated member')} not listed</p>}
    </section>
  );
}
