/** The prints and tracebacks of a member's program, which are fetched only while they are shown. */
import { useEffect, useState } from 'preact/hooks';
import type { OutputLine, ProgramOutput } from '../../view/wire.ts';
import { bearer } from '../access.ts';

const POLL_MS = 1000;
/** As many as a member keeps. */
const MAX_LINES = 1000;

interface Props<Token> {
  readonly id: string;
  readonly token: Token;
}

export function OutputSection({ id, token }: Props<string | null>) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="panel-more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Program output</summary>
      {token === null && <p class="muted">Output can contain secrets, so it requires a token.</p>}
      {token !== null && isOpen && <Lines key={id + token} id={id} token={token} />}
    </details>
  );
}

function Lines({ id, token }: Props<string>) {
  const [lines, setLines] = useState<readonly OutputLine[]>([]);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    let isShown = true;
    const poll = async (cursor: string): Promise<void> => {
      if (!isShown) return;
      const output = await fetchOutput({ id, token }, cursor);
      const hasFailed = typeof output === 'string';
      setProblem(hasFailed ? output : null);
      if (!hasFailed) setLines((known) => [...known, ...output.lines].slice(-MAX_LINES));
      setTimeout(poll, POLL_MS * (hasFailed ? 5 : 1), hasFailed ? cursor : output.cursor);
    };
    void poll('');
    return () => {
      isShown = false;
    };
  }, [id, token]);
  return (
    <>
      {problem !== null && <p class="notice">No output: {problem}.</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll it */}
      <section class="program-output" aria-label="Output, oldest first" tabIndex={0}>
        <pre>
          {lines.map(({ atMs, kind, text }, index) => (
            <span
              key={index}
              data-kind={kind}
              title={new Date(atMs).toLocaleString()}
            >{`${text}\n`}</span>
          ))}
        </pre>
      </section>
    </>
  );
}

async function fetchOutput(
  { id, token }: Props<string>,
  cursor: string,
): Promise<ProgramOutput | string> {
  try {
    const url = new URL(
      `api/output?${new URLSearchParams({ member: id, cursor })}`,
      document.baseURI,
    );
    const response = await fetch(url, { headers: { authorization: bearer(token) } });
    const body = await response.json();
    return response.ok ? body : String(body.error);
  } catch {
    return 'the monitor did not respond';
  }
}
