/** Links into the manual that the monitor serves (monitor/manual). */
import type { ComponentChildren } from 'preact';

/** A path that a fix cites, or an option, inside which a browser would break the line. */
const SPECIAL = /(\bdocs\/[a-z0-9/-]+\.md(?:#[\w-]+)?|--[a-z-]+)/;

export function AlarmHelp({ code }: { readonly code: string }) {
  return (
    <a class="alarm-help" href={`manual/run/alarms.html#${encodeURIComponent(code)}`}>
      Help<span class="visually-hidden"> for {code}</span>
    </a>
  );
}

/** A suggested fix, with links in place of the manual's paths. */
export function Fix({ text }: { readonly text: string }) {
  return <>{text.split(SPECIAL).map((part, at) => (at % 2 ? marked(part) : part))}</>;
}

function marked(part: string): ComponentChildren {
  if (part.startsWith('--')) return <code>{part}</code>;
  return <a href={part.replace('docs', 'manual').replace('.md', '.html')}>the manual</a>;
}
