/** The prints and tracebacks of a member's program, which are fetched only while they are shown. */

import { useEffect, useState } from 'preact/hooks';
import type { OutputLine, ProgramOutput } from '../../view/wire.ts';
import { access } from '../access.ts';
import { errorOf } from '../command-answer.ts';

const POLL_MS = 1000;
/** As many as a member keeps. */
const MAX_LINES = 1000;

export function OutputSection({ id }: { readonly id: string }) {
  const hasToken = access.hasToken.value;
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="panel-more" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Program output</summary>
      {!hasToken && (
        <p class="muted">Output can contain secrets, so it requires a token that can command.</p>
      )}
      {hasToken && isOpen && <Lines key={id} id={id} />}
    </details>
  );
}

function Lines({ id }: { readonly id: string }) {
  const [lines, setLines] = useState<readonly OutputLine[]>([]);
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    let isShown = true;
    const poll = async (cursor: string): Promise<void> => {
      if (!isShown) return;
      const output = await fetchOutput(id, cursor);
      const hasFailed = typeof output === 'string';
      setProblem(hasFailed ? output : null);
      if (!hasFailed) setLines((known) => [...known, ...output.lines].slice(-MAX_LINES));
      setTimeout(poll, POLL_MS * (hasFailed ? 5 : 1), hasFailed ? cursor : output.cursor);
    };
    void poll('');
    return () => {
      isShown = false;
    };
  }, [id]);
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

async function fetchOutput(id: string, cursor: string): Promise<ProgramOutput | string> {
  const reply = await access.request(`api/output?${new URLSearchParams({ member: id, cursor })}`);
  if (reply === null) return 'the monitor did not respond';
  if (reply.status === 200) return JSON.parse(reply.text);
  return errorOf(reply.text) ?? `the monitor returned HTTP ${reply.status}`;
}
