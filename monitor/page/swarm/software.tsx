/** What a member runs, whether that is outdated, and its program's last error. */

import { compareIds, formatList, plural } from '../../view/format.ts';
import { namesOf } from '../../view/members.ts';
import { outdatedMembers } from '../../view/outdated.ts';
import type { MemberView } from '../../view/view.ts';
import { Fix } from '../manual-link.tsx';
import { store, useView, useViewEachSecond } from '../store.ts';
import { DAY_MS } from '../timeline/use-history-query.ts';
import { Moment } from './ages.tsx';
import { Fact } from './facts.tsx';

const MAX_NOTICES = 4;

function useOutdated({ id }: MemberView, field: 'part' | 'runs' | 'fix') {
  return useView((view) => view && outdatedMembers(view).get(id)?.[field], [id]);
}

/** `1.2.0, deployment 3` */
export function softwareText({ software }: MemberView): string {
  if (!software) return '';
  return software.version + (software.deployment ? `, deployment ${software.deployment}` : '');
}

export function SoftwareMarks({ member }: { readonly member: MemberView }) {
  const { software, programError: error, fault, alarms } = member;
  const part = useOutdated(member, 'part');
  // An error that lasts already has a mark.
  const isPast = error && fault === null && !alarms?.some(({ reason }) => reason === error.text);
  return (
    <>
      {part && <span class="mark warn">{`Outdated ${part}`}</span>}
      {software?.rolledBack && <span class="mark">Rolled back</span>}
      {isPast && store.nowMs.value - error.atMs < DAY_MS && (
        <span class="mark warn" title={error.text}>
          Program error at <Moment atMs={error.atMs} />
        </span>
      )}
    </>
  );
}

export function SoftwareFacts({ member }: { readonly member: MemberView }) {
  const { id, name = id, software, programError, via } = member;
  const [runs, fix] = [useOutdated(member, 'runs'), useOutdated(member, 'fix')];
  if (!software && !programError && via === null) return null;
  return (
    <dl class="panel-facts software">
      <Fact name="Roost version">
        {software ? software.version : `not reported${via === null ? '' : ' through a gateway'}`}
      </Fact>
      {software?.installedAtMs !== undefined && (
        <Fact name="Deployment">
          {software.deployment}, installed <Moment atMs={software.installedAtMs} />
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
            <Moment atMs={programError.atMs} />
          </p>
        </Fact>
      )}
    </dl>
  );
}

/** One line for all members that need the same update. */
export function OutdatedNotice() {
  const view = useViewEachSecond();
  const outdated = view ? outdatedMembers(view) : [];
  const groups = Map.groupBy(outdated, ([, { runs, fix }]) => `${runs}. ${fix}`);
  if (groups.size === 0) return null;
  const omitted = [...groups.values()].slice(MAX_NOTICES).flat().length;
  return (
    <section class="outdated" aria-label="Outdated members">
      {[...groups].slice(0, MAX_NOTICES).map(([text, members]) => (
        <p key={text}>
          <strong>{formatList(members.map(([id]) => namesOf(view)(id)).sort(compareIds))}</strong>{' '}
          {members.length === 1 ? 'runs' : 'run'} <Fix text={text} />
        </p>
      ))}
      {omitted > 0 && <p class="muted">{plural(omitted, 'more outdated member')} not listed</p>}
    </section>
  );
}
