/** The key `ssh` of the swarm file and of its members: where the tools log in to the boards. */

import * as z from 'zod';
import { optional } from '../settings/schema-kit.ts';
import { boardOf, type SwarmConfig } from '../settings/swarm-config.ts';

const PLAIN = /^(?:([A-Za-z0-9_][\w.-]*)@)?([A-Za-z0-9_[][\w.:%\]-]*)$/;
const URL_FORM = /^ssh:\/\/(?:([A-Za-z0-9_][\w.-]*)@)?([A-Za-z0-9_[][\w.%:\]-]*?)(?::\d+)?\/?$/;
/** `host:2222` and `[fd00::1]`, which ssh accepts only in a URL. */
const NEEDS_URL = /^(?:[^@/]+@)?(?:[\w.-]+:\d+|\[[^\]]+\](?::\d+)?)$/;

export const SSH_FORMS = 'use user@host, user@host:port, or a host alias from ~/.ssh/config';

export interface SshAddress {
  readonly user: string | null;
  /** An IPv6 address has no brackets. */
  readonly host: string;
}

/** Null for an address that ssh would reject or read as an option. `%id` must be replaced first. */
export function parseSshAddress(address: string): SshAddress | null {
  const [, user = null, host] = URL_FORM.exec(sshDestination(address)) ?? PLAIN.exec(address) ?? [];
  return host === undefined ? null : { user, host: host.replace(/^\[(.*)\]$/, '$1') };
}

/** The address in a form that ssh accepts. */
export function sshDestination(address: string): string {
  return NEEDS_URL.test(address) ? `ssh://${address}` : address;
}

export function isSshTemplate(text: string): boolean {
  return parseSshAddress(text.replaceAll('%id', 'id')) !== null;
}

function sshEntry(description: string, example: string): z.ZodOptional<z.ZodString> {
  return optional(z.string().refine(isSshTemplate, { error: SSH_FORMS }), description, example);
}

export const swarmSshSchema = sshEntry(
  "The SSH address of each board, which commands use without --ssh. %id is replaced with the member's ID.",
  'pi@%id.local',
);

export const memberSshSchema = sshEntry(
  "The SSH address of this member's board, if the swarm's ssh setting does not apply to it. A pad with board: virtual and another pad's address runs on that board.",
  'pi@192.168.1.21',
);

/** Null if the swarm file has no address for this member's board. */
export function sshAddressOf(
  config: Pick<SwarmConfig, 'ssh' | 'hostedPads'>,
  id: string,
): string | null {
  const host = boardOf(config, id);
  return config.ssh?.find(([member]) => member === host)?.[1] ?? null;
}
