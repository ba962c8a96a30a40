/** Tracks an element's size, so that canvases can be redrawn to fit instead of being scaled. */
import type { RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

export function useSize<T extends HTMLElement>(): [
  RefObject<T | null>,
  widthPx: number,
  heightPx: number,
] {
  const element = useRef<T>(null);
  const [{ width, height }, setSize] = useState({ width: 0, height: 0 });
  useEffect(() => {
    const { current } = element;
    if (current === null) return;
    const observer = new ResizeObserver(([entry]) => {
      if (entry !== undefined) setSize(entry.contentRect);
    });
    observer.observe(current);
    return () => observer.disconnect();
  }, []);
  return [element, Math.floor(width), Math.floor(height)];
}
