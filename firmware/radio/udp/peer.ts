/**
 * Decides at which addresses one peer is sent to.
 *
 * A frame's tag does not cover its source address, so anyone can resend it from elsewhere. A new
 * address is therefore accepted only with a frame that is newer than all before it, and it is added,
 * not substituted: an address is used for as long as the peer's current frames come from it.
 */

import type { UdpAddress } from './address.ts';

/** The configured address, the one that the peer moved to, and spares for reflected frames. */
export const MAX_ROUTES = 4;
const NEVER = Number.NEGATIVE_INFINITY;

export interface Route extends UdpAddress {
  /** The position of the newest frame that came from this address. */
  position: number;
  heardAtMs: number;
}

/** Orders the frames of one member. */
export function positionOf({ boot, sequence }: { boot: number; sequence: number }): number {
  return boot * 2 ** 24 + sequence;
}

export class UdpPeer {
  private readonly timeoutMs: number;
  /** Oldest first. */
  private routes: Route[] = [];
  private configured: Route | null = null;
  /** The position of the newest frame on any route. */
  private position = NEVER;

  /** A route expires `timeoutMs` after its last fresh frame. */
  constructor(timeoutMs: number) {
    this.timeoutMs = timeoutMs;
  }

  /** Sets the address that the swarm file and the resolver give. */
  configure({ host, port }: UdpAddress): void {
    this.configured = this.routeFrom(host, port) ?? this.add({ host, port }, NEVER);
  }

  routeFrom(host: string, port: number): Route | undefined {
    return this.routes.find((route) => route.port === port && route.host === host);
  }

  get hasSeveralRoutes(): boolean {
    return this.routes.length > 1;
  }

  /** The index of the route from this address, or `MAX_ROUTES` if there is none. */
  routeIndex({ host, port }: UdpAddress): number {
    const route = this.routeFrom(host, port);
    return route ? this.routes.indexOf(route) : MAX_ROUTES;
  }

  isActive(route: Route, nowMs: number): boolean {
    return nowMs - route.heardAtMs < this.timeoutMs;
  }

  activeRoutes(nowMs: number): Route[] {
    return this.routes.filter((route) => this.isActive(route, nowMs));
  }

  /** A silent peer is sent to at its configured address, and where it was last heard. */
  destinations(nowMs: number): Route[] {
    const active = this.activeRoutes(nowMs);
    if (active.length > 0) return active;
    const lastMs = Math.max(...this.routes.map(({ heardAtMs }) => heardAtMs));
    return this.routes.filter((route) => {
      return route === this.configured || (lastMs !== NEVER && route.heardAtMs === lastMs);
    });
  }

  /**
   * Records an authentic frame that is not older than the newest one accepted on any link. Returns
   * false if it is a repeat, which proves nothing about its source address.
   */
  hear(from: UdpAddress, position: number, nowMs: number): boolean {
    const known = this.routeFrom(from.host, from.port);
    // The peer's own copy still counts if a reflected copy has overtaken it.
    const isTrusted = known && (known === this.configured || this.isActive(known, nowMs));
    if (position <= (isTrusted ? known.position : this.position)) return false;
    if (isTrusted && position < this.position && !this.isActive(known, nowMs)) return false;
    const route = known ?? this.add(from, nowMs);
    route.position = position;
    route.heardAtMs = nowMs;
    this.position = Math.max(this.position, position);
    return true;
  }

  private add({ host, port }: UdpAddress, nowMs: number): Route {
    if (this.routes.length >= MAX_ROUTES) {
      const learned = this.routes.filter((route) => route !== this.configured);
      const stalest = learned.reduce((a, b) => (b.heardAtMs < a.heardAtMs ? b : a));
      // Among active routes the youngest gives way, so reflections cannot displace the peer's own.
      const evicted = nowMs !== NEVER && this.isActive(stalest, nowMs) ? learned.at(-1) : stalest;
      this.routes = this.routes.filter((route) => route !== evicted);
    }
    const route = { host, port, position: NEVER, heardAtMs: NEVER };
    this.routes.push(route);
    return route;
  }
}
