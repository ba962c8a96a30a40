/** Loads a part of the page when it is first shown, which keeps the first download small. */
import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';

interface LazyProps<Props> {
  readonly what: string;
  readonly load: () => Promise<ComponentType<Props>>;
  readonly props: Props;
}

export function Lazy<Props extends object>({ what, load, props }: LazyProps<Props>) {
  const [View, setView] = useState<ComponentType<Props> | null>(null);
  const [problem, setProblem] = useState(false);
  useEffect(() => {
    load().then(
      (loaded) => setView(() => loaded),
      () => setProblem(true),
    );
  }, [load]);
  if (problem) {
    return (
      <p class="notice" role="alert">
        Failed to load this view. The monitor did not respond, or it was updated.{' '}
        <button type="button" onClick={() => location.reload()}>
          Reload
        </button>
      </p>
    );
  }
  if (View === null) return <p class="notice">Loading {what}...</p>;
  return <View {...props} />;
}
