/** Shows the access that the monitor grants this page, with a form for entering a token. */

import { useId, useRef, useState } from 'preact/hooks';
import { access } from './access.ts';
import { store } from './store.ts';

export function AccessControl() {
  const dialog = useRef<HTMLDialogElement>(null);
  const [openings, setOpenings] = useState(0);
  const title = useId();
  const session = access.session.value;
  if (session === null) return null;
  if (!store.commands.value && session.name === null) {
    return (
      <p class="access" title={session.tokenHelp}>
        Read-only
      </p>
    );
  }
  const close = () => dialog.current?.close();
  return (
    <>
      <button type="button" class="quiet" onClick={() => dialog.current?.showModal()}>
        {access.hasToken.value ? 'Token set' : 'Read-only'}
      </button>
      <dialog
        ref={dialog}
        class="small-dialog"
        aria-labelledby={title}
        onClose={() => setOpenings(openings + 1)}
      >
        <h2 id={title}>Access token</h2>
        {/* The key discards the text and the error of an earlier attempt. */}
        <TokenForm key={openings} onClose={close} />
      </dialog>
    </>
  );
}

/** Replaces the whole page while the monitor shows it nothing. */
export function SignIn() {
  return (
    <main class="sign-in">
      <h1>Roost needs an access token</h1>
      <AccessNotice />
      <TokenForm />
    </main>
  );
}

export function AccessNotice() {
  const problem = access.problem.value;
  if (problem === null) return null;
  return (
    <p role="alert" class="access-problem">
      {problem}
    </p>
  );
}

export function TokenForm({ onClose }: { readonly onClose?: () => void }) {
  const [text, setText] = useState('');
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const field = useId();
  const { name = null, access: level, tokenHelp } = access.session.value ?? {};
  const attempt = async (outcome: Promise<string | null>, failure: string) => {
    setBusy(true);
    setProblem(null);
    const why = await outcome;
    setBusy(false);
    if (why !== null) return setProblem(`${failure}: ${why}.`);
    setText('');
    onClose?.();
  };
  return (
    <form
      class="token-form"
      onSubmit={(event) => {
        event.preventDefault();
        void attempt(access.signIn(text), 'The token was not accepted');
      }}
    >
      {name !== null && (
        <p>
          This browser uses the token <strong>{name}</strong>
          {level === 'read' && ', which can only read'}. It stays until you choose Forget token.
        </p>
      )}
      {level !== 'command' && <p>{tokenHelp}</p>}
      <label for={field}>Token or link</label>
      <input
        id={field}
        type="password"
        autocomplete="off"
        required
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      {problem !== null && (
        <p role="alert" class="access-problem">
          {problem}
        </p>
      )}
      <p class="buttons">
        <button type="submit" class="primary" disabled={isBusy}>
          Use token
        </button>
        {name !== null && (
          <button
            type="button"
            disabled={isBusy}
            onClick={() => void attempt(access.signOut(), 'This browser still has its token')}
          >
            Forget token
          </button>
        )}
        {onClose !== undefined && (
          <button type="button" onClick={onClose}>
            Cancel
          </button>
        )}
      </p>
    </form>
  );
}
