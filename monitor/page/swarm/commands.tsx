/**
 * The command buttons of one member. Each explains its effect, asks for confirmation, and then
 * shows the outcome.
 */

import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isRemoved, namesOf } from '../../view/members.ts';
import type { PadView, RobotView } from '../../view/view.ts';
import { access } from '../access.ts';
import { TokenForm } from '../access-control.tsx';
import { store } from '../store.ts';
import {
  type CommandOption,
  type CommandText,
  commandsTo,
  LONGEST_REASON,
  type PageCommandName,
  SHORTEST_REASON,
} from './command-options.ts';

export { answersTo } from './command-options.ts';

export type Outcome = { readonly ok: boolean; readonly text: string } | null;

export function Commands({ member }: { readonly member: RobotView | PadView }) {
  const choices = commandsTo(member, namesOf(store.view.peek()));
  return (
    <section class="commands">
      <h3>Commands</h3>
      {!store.commands.value ? (
        <p class="muted">Read-only. Start the monitor with --tokens FILE to enable commands.</p>
      ) : !access.hasToken.value ? (
        <TokenPrompt />
      ) : (
        <>
          {choices.length === 0 && !isRemoved(member) && (
            <p class="muted">
              Commands are available when {member.name ?? member.id} reports again.
            </p>
          )}
          <CommandButtons member={member} choices={choices} />
        </>
      )}
    </section>
  );
}

export function TokenPrompt() {
  return (
    <details>
      <summary>Enter a token to send commands</summary>
      <TokenForm />
    </details>
  );
}

interface ButtonsProps {
  /** The recipient of the choices whose request names none. */
  readonly member?: RobotView | PadView;
  readonly choices: readonly CommandOption[];
}

/** An open form closes when its command comes to mean something else, such as another robot's turn. */
function keyOf([verb, { button, request }]: CommandOption): string {
  return JSON.stringify([verb, button, request]);
}

export function CommandButtons({ member, choices }: ButtonsProps) {
  const [asking, setAsking] = useState<string | null>(null);
  const [busy, setBusy] = useState(false);
  const [outcome, setOutcome] = useState<Outcome>(null);
  const buttons = useRef<HTMLParagraphElement>(null);
  const askedLast = useRef<string | null>(null);
  // When the form closes, return the focus to the button that opened it. A layout effect does so
  // before the next key press.
  useLayoutEffect(() => {
    if (asking !== null) askedLast.current = asking;
    else if (!busy && askedLast.current !== null) {
      const opener =
        buttons.current?.querySelectorAll<HTMLElement>('button')[
          choices.map(keyOf).indexOf(askedLast.current)
        ];
      // The button may be gone, as when a held pad now offers a different command.
      (opener ?? buttons.current?.querySelector<HTMLElement>('button'))?.focus();
      askedLast.current = null;
    }
  }, [asking, busy]);
  const chosen = choices.find((one) => keyOf(one) === asking) ?? null;

  // A command that has ceased to apply must not reopen its form when it applies again.
  useEffect(() => {
    if (asking !== null && chosen === null && !busy) setAsking(null);
  }, [asking, chosen === null, busy]);

  const send = async (verb: PageCommandName, commandText: CommandText, reason: string | null) => {
    setBusy(true);
    setOutcome({ ok: true, text: 'Sending...' });
    const { title, request, done = `${title}: accepted` } = commandText;
    const { ok, error, warning } = await access.command({
      verb,
      member: member?.id ?? '',
      reason,
      ...request,
    });
    setBusy(false);
    if (ok) setAsking(null);
    setOutcome({
      ok: ok && !warning,
      text: warning ? `Accepted. ${warning}` : ok ? done : `Error: ${error}`,
    });
  };

  return (
    <>
      <p class="buttons" ref={buttons}>
        {choices.map((choice) => (
          <button
            key={[choice[0], choice[1].request?.member, choice[1].request?.moved].join()}
            type="button"
            data-verb={choice[0]}
            aria-expanded={choice === chosen}
            disabled={busy}
            onClick={() => {
              setOutcome(null);
              setAsking(choice === chosen ? null : keyOf(choice));
            }}
          >
            {choice[1].title}
          </button>
        ))}
      </p>
      {chosen !== null && (
        <Confirm
          key={asking}
          commandText={chosen[1]}
          busy={busy}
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
  readonly confirm: (reason: string | null) => void;
  readonly cancel: () => void;
}

export function Confirm({ commandText, busy, confirm, cancel }: ConfirmProps) {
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
      {!store.live.value.up && (
        <p class="not-live">The page is not live. The state may have changed.</p>
      )}
      {!commandText.request?.reason && (
        <>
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
        </>
      )}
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
