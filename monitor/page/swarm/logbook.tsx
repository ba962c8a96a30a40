/** A member's logbook: what is going on now, and then the newest entries first. */
import { useSignal } from '@preact/signals';
import type { LogbookAnswer, LogbookEntry } from '../../view/logbook.ts';
import { AlarmHelp } from '../manual-link.tsx';
import { MemberLink } from '../member-name.tsx';
import type { Store } from '../store.ts';
import { Age, Moment } from './ages.tsx';

const SHOWN = 8;

interface Props {
  readonly store: Store;
  readonly answer: LogbookAnswer;
}

export function Logbook({ store, answer: { entries, truncated } }: Props) {
  const expanded = useSignal(false);
  if (entries.length === 0) return <p class="muted">Nothing was recorded in this period.</p>;
  const isWhole = expanded.value || entries.length <= SHOWN;
  return (
    <>
      <ul class="logbook" aria-label="Entries, newest first">
        {(isWhole ? entries : entries.slice(0, SHOWN)).map((entry) => (
          <Entry key={entry.id} store={store} entry={entry} />
        ))}
      </ul>
      {!isWhole && (
        <button
          type="button"
          onClick={() => {
            expanded.value = true;
          }}
        >
          Show {entries.length - SHOWN} more
        </button>
      )}
      {isWhole && truncated && <p class="muted">Only the newest {entries.length} are listed.</p>}
    </>
  );
}

function Entry({ store, entry }: { readonly store: Store; readonly entry: LogbookEntry }) {
  const { kind, severity, atMs, untilMs, text, code, other } = entry;
  return (
    <li data-kind={kind} data-level={severity} data-ongoing={untilMs === null ? 'yes' : 'no'}>
      <span class="logbook-time">
        {untilMs === null ? (
          <>
            Now, for {entry.isSinceUnknown && 'at least '}
            <Age store={store} sinceMs={atMs} />
          </>
        ) : (
          <Moment store={store} atMs={atMs} />
        )}
      </span>
      <span class="logbook-text">{text}</span>
      <span class="logbook-links">
        {other !== null && <MemberLink store={store} id={other} />}
        {kind === 'alarm' && code !== null && <AlarmHelp code={code} />}
      </span>
    </li>
  );
}
