/** Chooses a card's hostname and user so that the member's SSH address reaches the board. */

import { isIP } from 'node:net';
import { parseSshAddress } from '../../../firmware/config/index.ts';
import { mdnsHostname } from '../../shell/host-names.ts';
import { type CardSettings, canCreateUser } from './settings.ts';

type Login = Pick<CardSettings, 'host' | 'user'>;

export function defaultLogin(id: string, address: string | null, linkHost?: string): Login {
  const { user, host } = parseSshAddress(address ?? '') ?? {};
  // Many routers publish a board's hostname in their own domain.
  const label = host === undefined || isIP(host) ? undefined : host.split('.')[0];
  return {
    host: (mdnsHostname(host) ?? mdnsHostname(linkHost) ?? label ?? id).replaceAll('_', '-'),
    user: user && canCreateUser(user) ? user : 'roost-admin',
  };
}

/** An IP address or an alias is assumed to lead to the board. */
export function reachesCard(address: string | null, card: Login): boolean {
  const { user, host } = parseSshAddress(address ?? '') ?? {};
  const hostname = mdnsHostname(host) ?? card.host;
  return user === card.user && hostname.toLowerCase() === card.host.toLowerCase();
}

export function cardAddress({ user, host }: Login): string {
  return `${user}@${host}.local`;
}
