/**
 * The command buttons of one member. Each explains its effect, asks for confirmation, and then
 * shows the outcome.
 */
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isRemoved, namesOf } from '../../view/members.ts';
import type { PadView, RobotView } from '../../view/view.ts';
import type { Access } from '../access.ts';
import { TokenForm } from '../access-control.tsx';
import type { Store } from '../store.ts';
import {
  type CommandOption,
  type CommandText,
  commandsTo,
  LONGEST_REASON,
  SHORTEST_REASON,
  type Verb,
} from './command-options.ts';

interface Props {
  readonly member: RobotView | PadView;
  readonly store: Store;
  readonly access: Access;
}

export type Outcome = { readonly ok: boolean; readonly text: string } | null;

export function Commands({ member, store, access }: Props) {
  const choices = commandsTo(member, namesOf(store.view.peek()));
  if (!store.commands.value) {
    return (
      <section class="commands">
        <h3>Commands</h3>
        <p class="muted">Read-only. Start the monitor with --tokens FILE to enable commands.</p>
      </section>
    );
  }
  if (access.token.value === null) {
    return (
      <section class="commands">
        <h3>Commands</h3>
        <TokenPrompt access={access} />
      </section>
    );
  }
  return (
    <section class="commands">
      <h3>Commands</h3>
      {choices.length === 0 && !isRemoved(member) && (
        <p class="muted">Commands are available when {member.name ?? member.id} reports again.</p>
      )}
      <CommandButtons member={member} store={store} access={access} choices={choices} />
    </section>
  );
}

export function TokenPrompt({ access }: Pick<Props, 'access'>) {
  return (
    <details>
      <summary>Enter a token to send commands</summary>
      <TokenForm access={access} onDone={() => {}} />
    </details>
  );
}

export function CommandButtons({
  member,
  store,
  access,
  choices,
}: Props & { readonly choices: readonly CommandOption[] }) {
  const { id } = member;
  const [asking, setAsking] = useState<Verb | null>(null);
  const [busy, setBusy] = useState(false);
  const [outcome, setOutcome] = useState<Outcome>(null);
  const buttons = useRef<HTMLParagraphElement>(null);
  const askedLast = useRef<Verb | null>(null);
  // When the form closes, return the focus to the button that opened it. A layout effect does so
  // before the next key press.
  useLayoutEffect(() => {
    if (asking !== null) askedLast.current = asking;
    else if (!busy && askedLast.current !== null) {
      const opener = buttons.current?.querySelector<HTMLElement>(
        `[data-verb="${askedLast.current}"]`,
      );
      // The button may be gone, as when a held pad now offers a different command.
      (opener ?? buttons.current?.querySelector<HTMLElement>('button'))?.focus();
      askedLast.current = null;
    }
  }, [asking, busy]);
  const chosen = choices.find(([verb]) => verb === asking) ?? null;

  // A command that has ceased to apply must not reopen its form when it applies again.
  useEffect(() => {
    if (asking !== null && chosen === null && !busy) setAsking(null);
  }, [asking, chosen === null, busy]);

  const send = async (verb: Verb, commandText: CommandText, reason: string | null) => {
    setBusy(true);
    setOutcome({ ok: true, text: 'Sending...' });
    const { ok, error } = await access.command({ verb, member: id, reason });
    setBusy(false);
    if (ok) setAsking(null);
    setOutcome({
      ok,
      text: ok ? `${commandText.title}: accepted` : `Error: ${error}`,
    });
  };

  return (
    <>
      <p class="buttons" ref={buttons}>
        {choices.map(([verb, commandText]) => (
          <button
            key={verb}
            type="button"
            data-verb={verb}
            aria-expanded={asking === verb}
            disabled={busy}
            onClick={() => {
              setOutcome(null);
              setAsking(asking === verb ? null : verb);
            }}
          >
            {commandText.title}
          </button>
        ))}
      </p>
      {chosen !== null && (
        <Confirm
          key={chosen[0]}
          commandText={chosen[1]}
          busy={busy}
          live={store.live.value.up}
          confirm={(reason) => void send(chosen[0], chosen[1], reason)}
          cancel={() => setAsking(null)}
        />
      )}
      <p role="status" class="outcome" data-ok={outcome?.ok === false ? 'no' : 'yes'}>
        {outcome?.text}
      </p>
    </>
  );
}

interface ConfirmProps {
  readonly commandText: CommandText;
  readonly busy: boolean;
  readonly live: boolean;
  readonly confirm: (reason: string | null) => void;
  readonly cancel: () => void;
}

export function Confirm({ commandText, busy, live, confirm, cancel }: ConfirmProps) {
  const [reason, setReason] = useState('');
  const field = useId();
  const does = useId();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current?.focus(), []);
  return (
    <form
      class="confirm"
      aria-describedby={does}
      onSubmit={(event) => {
        event.preventDefault();
        const text = reason.trim();
        confirm(text === '' ? null : text);
      }}
    >
      <p id={does}>{commandText.does}</p>
      {!live && <p class="not-live">The page is not live. The state may have changed.</p>}
      <label for={field}>Reason {commandText.needsReason ? '(required)' : '(optional)'}</label>
      <input
        id={field}
        ref={input}
        type="text"
        autocomplete="off"
        required={commandText.needsReason}
        minLength={SHORTEST_REASON}
        maxLength={LONGEST_REASON}
        // A reason must not be only spaces.
        {...(commandText.needsReason && { pattern: '.*\\S.*\\S.*\\S.*' })}
        title={`At least ${SHORTEST_REASON} characters`}
        value={reason}
        onInput={(event) => setReason(event.currentTarget.value)}
      />
      <p class="buttons">
        <button
          type="submit"
          class={commandText.needsReason ? 'danger' : 'primary'}
          disabled={busy}
        >
          {commandText.button}
        </button>
        <button type="button" disabled={busy} onClick={cancel}>
          Cancel
        </button>
      </p>
    </form>
  );
}
