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

export function openRoute(window: Window): ReadonlySignal<Route> {
  const route = signal(routeOf(window.location.hash));
  window.addEventListener('hashchange', () => {
    route.value = routeOf(window.location.hash);
  });
  return route;
}

function decoded(text: string): string | null {
  if (text === '') return null;
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}
