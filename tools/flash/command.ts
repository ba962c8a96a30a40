/** The parsed options of `roost flash`, and the architectures that releases are built for. */

import type { FlashOptions } from './context.ts';

export const ARCHITECTURES = ['arm64', 'amd64'] as const;
export type Architecture = (typeof ARCHITECTURES)[number];

/** action.ts selects the flashing method from these options. */
export interface FlashCommand extends FlashOptions {
  /** May be missing with --all or --arduino. */
  readonly id?: string | undefined;
  /** Like `ssh`, these four each select a method. */
  readonly sd?: string | undefined;
  readonly ota?: boolean | undefined;
  readonly arduino?: string | undefined;
  readonly here?: boolean | undefined;
  readonly uninstall?: boolean | undefined;
  readonly logs?: boolean | undefined;
  readonly verbose?: boolean | undefined;
  readonly json?: boolean | undefined;
  /** Options for --sd. */
  readonly host?: string | undefined;
  readonly user?: string | undefined;
  readonly sshKey?: string | undefined;
  readonly wifi?: string | undefined;
  readonly country?: string | undefined;
  readonly os: 'auto' | 'trixie' | 'bookworm';
  /** Options for --ota. */
  readonly releaseKey?: string | undefined;
  readonly downgrade?: boolean | undefined;
  readonly abort?: boolean | undefined;
  /** Option for --arduino. */
  readonly firmware?: string | undefined;
}
