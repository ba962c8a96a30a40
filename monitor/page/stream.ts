/** Reads the monitor's server-sent events. `EventSource` could send no token and report no status. */
import type { Access } from './access.ts';
import { errorOf } from './command-answer.ts';
import { NOT_RESPONDING, type SocketListener } from './live.ts';

const DATA = 'data: ';
const LOST = 'the connection to the monitor was lost';

export function openStream(access: Access, listener: SocketListener): { close(): void } {
  const closed = new AbortController();
  void follow(access, listener, closed.signal).then((why) => listener.onClose(why));
  return { close: () => closed.abort() };
}

/** Resolves to the reason why the feed has ended. */
async function follow(access: Access, listener: SocketListener, signal: AbortSignal) {
  try {
    // The monitor ends a stream normally to make the page request the next one.
    for (;;) {
      const response = await access.fetch('api/live', { signal }).catch(() => null);
      if (response === null) return NOT_RESPONDING;
      if (!response.ok) return errorOf(await response.text()) ?? NOT_RESPONDING;
      if ((await readEvents(response, listener)) === 0) return LOST;
    }
  } catch {
    return LOST;
  }
}

/** Resolves to the number of events. */
async function readEvents({ body }: Response, listener: SocketListener): Promise<number> {
  const reader = body!.getReader();
  const decoder = new TextDecoder();
  let [count, unfinished] = [0, ''];
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return count;
    const lines = decoder.decode(value, { stream: true }).split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop()!;
    for (const line of lines.filter((one) => one.startsWith(DATA))) {
      count += 1;
      listener.onMessage(line.slice(DATA.length));
    }
  }
}
