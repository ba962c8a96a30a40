/**
 * Entry point of the viewer in a single-file report. The model is embedded in the page, and buttons
 * elsewhere in the report jump to transcript lines.
 */
import { render } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { applyAction, selectLine, type ViewState } from './actions.ts';
import { DEFAULT_FILTER, FilteredModel } from './filtered-model.ts';
import type { Model } from './model.ts';
import { ModelIndex } from './model-index.ts';
import { clampSpan, spanAround } from './span.ts';
import { Viewer } from './viewer.tsx';

/** Long enough to show a robot's request, and the drive that follows it. */
const OPENING_MS = 120_000;

function Report({ model }: { readonly model: Model }) {
  const data = useMemo(() => new ModelIndex(model), [model]);
  const bounded = ({ view, chosen }: ViewState): ViewState => ({
    view: clampSpan(view, model),
    chosen,
  });
  const [look, setLook] = useState(() => {
    const { opensAtMs: atMs } = model;
    if (atMs !== undefined)
      return bounded({ view: spanAround(atMs, OPENING_MS), chosen: { atMs, nth: 0 } });
    const all: ViewState = { view: clampSpan(model, model), chosen: null };
    const scene = { data, shown: new FilteredModel(data, DEFAULT_FILTER), whole: model, look: all };
    return bounded(applyAction(scene, 'wrong'));
  });
  useLayoutEffect(() => {
    const press = ({ target }: MouseEvent) => {
      const button = target instanceof Element ? target.closest('button') : null;
      const { line, copy } = button?.dataset ?? {};
      if (line !== undefined) {
        setLook((now) => bounded(selectLine({ data, look: now }, Number(line))));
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
    button.textContent = 'Press Ctrl+C to copy';
  }
}

const board = document.getElementById('board')!;
const model = JSON.parse(document.getElementById('model')!.textContent) as Model;
render(<Report model={model} />, board);
