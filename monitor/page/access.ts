/**
 * Stores the monitor's bearer token and sends commands with it. Without a token the page is read-only.
 *
 * The browser keeps the token, because a notification's link opens a new tab. A token in the URL
 * (`#token=...`) is removed immediately, so that it does not end up in a bookmark or on a screen.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { CommandAnswer, CommandRequest } from '../view/wire.ts';
import { failed, interpretResponse } from './command-answer.ts';

const KEY = 'roost-token';

export interface Access {
  readonly token: ReadonlySignal<string | null>;
  setToken(token: string | null): void;
  /** Sends a command and returns its outcome. Never throws. */
  command(request: CommandRequest): Promise<CommandAnswer>;
}

export function openAccess(window: Window): Access {
  const token = signal<string | null>(null);
  const setToken = (next: string | null) => {
    const clean = next?.trim() ?? '';
    token.value = clean === '' ? null : clean;
    storeToken(window, token.value);
  };
  const takeFromAddress = () => {
    const match = /^#token=(.+)$/.exec(window.location.hash);
    if (match === null) return false;
    setToken(safelyDecoded(match[1]!));
    window.history.replaceState(null, '', '#swarm');
    return true;
  };
  if (!takeFromAddress()) token.value = loadToken(window);
  window.addEventListener('hashchange', takeFromAddress);
  window.addEventListener('storage', () => {
    token.value = loadToken(window);
  });

  return {
    token,
    setToken,
    async command(request) {
      if (token.value === null) return failed('enter a token first');
      const answer = await window
        .fetch(new URL('api/command', window.document.baseURI), {
          method: 'POST',
          headers: {
            'content-type': 'application/json',
            authorization: bearer(token.value),
          },
          body: JSON.stringify(request),
        })
        .catch(() => null);
      if (answer === null) {
        return failed('the monitor did not respond; the command may still have been sent');
      }
      return interpretResponse(answer.status, await answer.text().catch(() => ''));
    },
  };
}

/** Characters that are invalid in a header would throw. Such a token is wrong anyway. */
export function bearer(token: string): string {
  return `Bearer ${token.replace(/[^\x20-\x7e]/g, '')}`;
}

function loadToken(window: Window): string | null {
  try {
    return window.localStorage.getItem(KEY);
  } catch {
    return null;
  }
}

function storeToken(window: Window, token: string | null): void {
  try {
    if (token === null) window.localStorage.removeItem(KEY);
    else window.localStorage.setItem(KEY, token);
  } catch {
    // Without storage, the token lasts until the page is closed.
  }
}

function safelyDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
