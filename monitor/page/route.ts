/**
 * Hash routing, so that each view has a link and the back button works. `#swarm/r1` is robot r1 in
 * the swarm view. Anything after `?` belongs to the view.
 */
import { type ReadonlySignal, signal } from '@preact/signals';

const ROUTES = ['swarm', 'timeline', 'charts', 'history', 'protocol', 'events'] as const;
export type RouteName = (typeof ROUTES)[number];

export interface Route {
  readonly name: RouteName;
  /** The member id after the slash. */
  readonly rest: string | null;
  readonly query: string;
  /** The key of the alarm that a notification has linked to. */
  readonly alarm?: string;
}

export function routeOf(hash: string): Route {
  const text = hash.replace(/^#/, '');
  const [path = '', ...query] = text.split('?');
  const [first = '', ...rest] = path.split('/');
  if (first === 'alarm')
    return { name: 'swarm', rest: null, query: '', alarm: decoded(rest.join('/')) ?? '' };
  const name = ROUTES.find((route) => route === first) ?? 'swarm';
  return { name, rest: decoded(rest.join('/')), query: query.join('?') };
}

/** The hash that opens a member's panel in the swarm view. */
export function memberHash(id: string): string {
  return `#swarm/${encodeURIComponent(id)}`;
}

/** Changes the address and the route together. The browser's own `hashchange` event comes later. */
export function navigate(hash: string): void {
  window.location.hash = hash;
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** Returns to the view that opened the panel, so that Back does not open the panel again. */
export function closePanel(): void {
  window.history.go(-(window.history.state?.panels ?? 1));
}

export function openRoute(): ReadonlySignal<Route> {
  const { history, location } = window;
  const route = signal(routeOf(location.hash));
  /** How many panels were opened in a row. Each history entry of a panel stores that number. */
  let panels = 0;
  const follow = () => {
    const next = routeOf(location.hash);
    if (!isPanel(next)) panels = 0;
    else {
      panels = history.state?.panels ?? panels + 1;
      history.replaceState({ panels }, '');
    }
    route.value = next;
  };
  // A link from elsewhere has no view to return to, so it gets the swarm view.
  if (isPanel(route.value) && history.state?.panels === undefined) {
    const { hash } = location;
    history.replaceState(null, '', '#swarm');
    history.pushState(null, '', hash);
  }
  follow();
  window.addEventListener('hashchange', follow);
  return route;
}

function isPanel({ name, rest }: Route): boolean {
  return name === 'swarm' && rest !== null;
}

function decoded(text: string): string | null {
  if (text === '') return null;
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}
