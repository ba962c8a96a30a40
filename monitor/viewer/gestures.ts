/**
 * Pointer gestures on a time diagram: dragging pans, the wheel and pinching zoom, and a press
 * without movement is a click.
 *
 * The wheel scrolls the page unless the diagram has the focus or Ctrl is held. A vertical swipe
 * always scrolls, so that the diagram does not trap users on a phone.
 */
import { sum } from '../../src/common/sum.ts';

interface GestureListener {
  /** Null when the pointer leaves. */
  onHover(event: PointerEvent | null): void;
  /** In CSS pixels. Positive is to the right, which reveals earlier times. */
  onDrag(byPx: number): void;
  /** A `factor` below 1 zooms in. The time at `x` stays fixed. */
  onZoom(factor: number, x: number): void;
  onPress(event: PointerEvent): void;
}

/** A press that moves less than this is still a click. */
const STILL_PX = 4;
const WHEEL_POWER = 0.0016;
const NEAREST_PX = 20;

/** @returns a function that removes the listeners */
export function listenToGestures(element: HTMLElement, listener: GestureListener): () => void {
  const fingers = new Map<number, number>();
  let travelledPx = 0;
  let spreadPx: number | null = null;
  /** Set by a drag or a pinch, whose release is not a click. */
  let moved = false;
  const xOf = (event: MouseEvent) => event.clientX - element.getBoundingClientRect().left;

  const down = (event: PointerEvent) => {
    if (event.button !== 0) return;
    element.setPointerCapture(event.pointerId);
    fingers.set(event.pointerId, xOf(event));
    spreadPx = spreadOf(fingers);
    moved = spreadPx !== null;
    travelledPx = 0;
  };
  const move = (event: PointerEvent) => {
    const before = fingers.get(event.pointerId);
    if (before === undefined) {
      listener.onHover(event);
      return;
    }
    const x = xOf(event);
    travelledPx += Math.abs(x - before);
    moved ||= travelledPx > STILL_PX;
    if (!moved) return;
    fingers.set(event.pointerId, x);
    const spread = spreadOf(fingers);
    if (spread === null || spreadPx === null) listener.onDrag(x - before);
    else {
      const middle = sum([...fingers.values()]) / fingers.size;
      listener.onZoom(spreadPx / spread, middle);
    }
    spreadPx = spread;
  };
  const up = (event: PointerEvent) => {
    const known = fingers.delete(event.pointerId);
    spreadPx = spreadOf(fingers);
    if (known && !moved && event.type === 'pointerup') listener.onPress(event);
  };
  const wheel = (event: WheelEvent) => {
    // Some mice report their delta in lines.
    const points = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 32 : 1;
    const sideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
    const wanted = event.ctrlKey || event.metaKey || element.contains(document.activeElement);
    if (!sideways && !wanted) return;
    event.preventDefault();
    if (sideways) listener.onDrag(-(event.deltaX || event.deltaY) * points);
    else listener.onZoom(Math.exp(event.deltaY * points * WHEEL_POWER), xOf(event));
  };

  const stop = new AbortController();
  const { signal } = stop;
  element.addEventListener('pointerdown', down, { signal });
  element.addEventListener('pointermove', move, { signal });
  element.addEventListener('pointerup', up, { signal });
  element.addEventListener('pointercancel', up, { signal });
  element.addEventListener('pointerleave', () => listener.onHover(null), { signal });
  element.addEventListener('wheel', wheel, { signal, passive: false });
  return () => stop.abort();
}

/** The distance between two fingers; null unless exactly two are down. */
function spreadOf(fingers: ReadonlyMap<number, number>): number | null {
  if (fingers.size !== 2) return null;
  const [a = 0, b = 0] = fingers.values();
  return Math.max(NEAREST_PX, Math.abs(a - b));
}
