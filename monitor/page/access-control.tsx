/** Shows whether this page may send commands, with a dialog for entering a token. */
import { useId, useRef, useState } from 'preact/hooks';
import type { Access } from './access.ts';
import type { Store } from './store.ts';
import { useView } from './use-view.ts';

interface Props {
  readonly store: Store;
  readonly access: Access;
}

export function AccessControl({ store, access }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const title = useId();
  const there = useView(store, (view) => view !== null);
  if (!there) return null;
  if (!store.commands.value) {
    return (
      <p class="access" title="The monitor was started without --tokens">
        Read-only
      </p>
    );
  }
  const given = access.hasToken.value;
  const close = () => dialog.current?.close();
  return (
    <>
      <button type="button" class="quiet" onClick={() => dialog.current?.showModal()}>
        {given ? 'Token set' : 'Read-only'}
      </button>
      <dialog ref={dialog} class="small-dialog" aria-labelledby={title}>
        <h2 id={title}>Access token</h2>
        <TokenForm access={access} onDone={close} onCancel={close} />
      </dialog>
    </>
  );
}

interface TokenProps {
  readonly access: Access;
  readonly onDone: () => void;
  readonly onCancel?: () => void;
}

export function TokenForm({ access, onDone, onCancel }: TokenProps) {
  const [text, setText] = useState('');
  const field = useId();
  const given = access.hasToken.value;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        access.setToken(text);
        setText('');
        onDone();
      }}
    >
      <p>
        Commands require a token from the file given to <code>roost monitor --tokens FILE</code>.
        The browser keeps your token until you choose Forget token.
      </p>
      <label for={field}>Token</label>
      <input
        id={field}
        type="password"
        autocomplete="off"
        required
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <p class="buttons">
        <button type="submit" class="primary">
          Use token
        </button>
        {given && (
          <button
            type="button"
            onClick={() => {
              access.setToken(null);
              onDone();
            }}
          >
            Forget token
          </button>
        )}
        {onCancel !== undefined && (
          <button type="button" onClick={onCancel}>
            Cancel
          </button>
        )}
      </p>
    </form>
  );
}
