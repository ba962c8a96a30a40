/**
 * Signs in with a token, and sends requests that need one. Without a token the page is read-only.
 *
 * The monitor exchanges the token for a cookie (web/session.ts), because a notification's link opens
 * a new tab. A token in the URL (`#token=...`) is removed immediately, so that it does not end up in
 * a bookmark or on a screen.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { type CommandAnswer, type CommandRequest, PAGE_HEADER } from '../view/wire.ts';
import { failed, interpretResponse } from './command-answer.ts';

/** Where releases up to 0.6.0 stored the token. */
const STORAGE_KEY = 'roost-token';

export interface Access {
  readonly hasToken: ReadonlySignal<boolean>;
  setToken(token: string | null): void;
  /** Like `fetch`, with the token. `path` is relative to the page. */
  request(path: string, init?: Pick<RequestInit, 'method' | 'body'>): Promise<Response>;
  /** Sends a command and returns its outcome. Never throws. */
  command(request: CommandRequest): Promise<CommandAnswer>;
}

export function openAccess(window: Window): Access {
  /** A token that no cookie stands for yet. It lasts until the page is closed. */
  const typed = signal<string | null>(null);
  const hasCookie = signal(false);
  const hasToken = computed(() => typed.value !== null || hasCookie.value);
  const send = (path: string, init: RequestInit, token: string | null): Promise<Response> =>
    window.fetch(new URL(path, window.document.baseURI), {
      ...init,
      headers: {
        [PAGE_HEADER]: window.location.origin,
        ...(init.body !== undefined && { 'content-type': 'application/json' }),
        ...(token !== null && { authorization: bearer(token) }),
      },
    });
  const session = async (method: 'POST' | 'DELETE', token: string | null): Promise<boolean> =>
    typeof (await (await send('api/session', { method }, token)).json()).name === 'string';
  // One exchange at a time, so that an earlier one cannot restore a cookie that a later one deletes.
  let exchanges = Promise.resolve();
  const queue = (exchange: () => Promise<void>): void => {
    exchanges = exchanges.then(exchange).catch(() => {});
  };
  const renew = (): void =>
    queue(async () => {
      const token = typed.value;
      if (token !== null && !(await session('POST', token))) return;
      // Only a second request shows whether the browser has kept the cookie.
      hasCookie.value = await session('POST', null);
      if (!hasCookie.value || typed.value !== token) return;
      typed.value = null;
      withStorage(window, (storage) => storage.removeItem(STORAGE_KEY));
    });
  const setToken = (next: string | null): void => {
    typed.value = next?.trim() || null;
    hasCookie.value = false;
    withStorage(window, (storage) => storage.removeItem(STORAGE_KEY));
    if (typed.value !== null) renew();
    else
      queue(async () => {
        hasCookie.value = await session('DELETE', null);
      });
  };
  const takeFromAddress = (): boolean => {
    const match = /^#token=(.+)$/.exec(window.location.hash);
    if (match === null) return false;
    setToken(safelyDecoded(match[1]!));
    window.history.replaceState(null, '', '#swarm');
    return true;
  };
  if (!takeFromAddress()) {
    typed.value = withStorage(window, (storage) => storage.getItem(STORAGE_KEY));
    renew();
  }
  window.addEventListener('hashchange', takeFromAddress);
  // Another tab may have set or forgotten the token.
  window.addEventListener('focus', renew);

  const request: Access['request'] = (path, init = {}) => send(path, init, typed.value);
  return {
    hasToken,
    setToken,
    request,
    async command(command) {
      if (!hasToken.value) return failed('enter a token first');
      const body = JSON.stringify(command);
      const answer = await request('api/command', { method: 'POST', body }).catch(() => null);
      if (answer === null) {
        return failed('the monitor did not respond; the command may still have been sent');
      }
      return interpretResponse(answer.status, await answer.text().catch(() => ''));
    },
  };
}

/** Characters that are invalid in a header would throw. Such a token is wrong anyway. */
function bearer(token: string): string {
  return `Bearer ${token.replace(/[^\x20-\x7e]/g, '')}`;
}

/** Null if the browser denies the access. */
function withStorage<Result>(window: Window, use: (storage: Storage) => Result): Result | null {
  try {
    return use(window.localStorage);
  } catch {
    return null;
  }
}

function safelyDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
