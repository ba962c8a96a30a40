/**
 * Entry point of the viewer in a single-file report. The model is embedded in the page, and buttons
 * elsewhere in the report jump to transcript lines.
 */
import { render } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { acting, choosing, type Look } from './acts.ts';
import { Data } from './data.ts';
import type { Model } from './model.ts';
import { AT_FIRST, Shown } from './shown.ts';
import { fitted } from './span.ts';
import { Viewer } from './viewer.tsx';

function Report({ model }: { readonly model: Model }) {
  const data = useMemo(() => new Data(model), [model]);
  const bounded = ({ view, chosen }: Look): Look => ({ view: fitted(view, model), chosen });
  const [look, setLook] = useState(() => {
    const all: Look = { view: fitted(model, model), chosen: null };
    const scene = { data, shown: new Shown(data, AT_FIRST), whole: model, look: all };
    return bounded(acting(scene, 'wrong'));
  });
  useLayoutEffect(() => {
    const press = ({ target }: MouseEvent) => {
      const button = target instanceof Element ? target.closest('button') : null;
      const { line, copy } = button?.dataset ?? {};
      if (line !== undefined) {
        setLook((now) => bounded(choosing({ data, look: now }, Number(line))));
        board.scrollIntoView({ block: 'start' });
      }
      if (copy !== undefined && button) void copyText(document.getElementById(copy)!, button);
    };
    document.addEventListener('click', press);
    return () => document.removeEventListener('click', press);
  }, [data]);
  return <Viewer data={data} whole={model} look={look} onLook={(next) => setLook(bounded(next))} />;
}

async function copyText(from: HTMLElement, button: HTMLButtonElement): Promise<void> {
  try {
    await navigator.clipboard.writeText(from.textContent);
    button.textContent = 'Copied';
  } catch {
    // Some browsers deny clipboard access to file: URLs. Select the text instead.
    window.getSelection()?.selectAllChildren(from);
    button.textContent = 'Selected, press Ctrl+C';
  }
}

const board = document.getElementById('board')!;
const model = JSON.parse(document.getElementById('model')!.textContent) as Model;
render(<Report model={model} />, board);
