/** The name of the current theme, for canvases, which do not follow the style sheet. */
import { useLayoutEffect, useState } from 'preact/hooks';

export function useTheme(): string {
  const root = document.documentElement;
  const [theme, setTheme] = useState(root.dataset.theme ?? '');
  useLayoutEffect(() => {
    const observer = new MutationObserver(() => setTheme(root.dataset.theme ?? ''));
    observer.observe(root, { attributeFilter: ['data-theme'] });
    return () => observer.disconnect();
  }, [root]);
  return theme;
}
