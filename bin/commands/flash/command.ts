/** What `roost flash` was asked for, and for which machines there are releases. */

export const ARCHITECTURES = ['arm64', 'amd64'] as const;
export type Architecture = (typeof ARCHITECTURES)[number];

/** What `roost flash` was asked for. Which of the ways was meant, bin/commands/flash/action.ts finds out. */
export interface FlashCommand {
  /** Without one, with --all or --arduino. */
  readonly id?: string | undefined;
  readonly config: string;
  readonly set: readonly string[];
  /** Each is one way onto a board. `%id` in an ssh address stands for the member's id. */
  readonly ssh?: string | undefined;
  readonly sd?: string | undefined;
  readonly ota?: boolean | undefined;
  readonly arduino?: string | undefined;
  readonly here?: boolean | undefined;
  /** A package of `roost build` (.deb or .tar.gz); without it, one is built. */
  readonly image?: string | undefined;
  readonly all?: boolean | undefined;
  /** With --all: ids of those that are left out. */
  readonly without?: readonly string[] | undefined;
  readonly dryRun?: boolean | undefined;
  readonly rollback?: boolean | undefined;
  readonly status?: boolean | undefined;
  readonly waitMs: number;
  readonly monitor?: boolean | undefined;
  readonly json?: boolean | undefined;
  /** Of --sd. */
  readonly host?: string | undefined;
  readonly user?: string | undefined;
  readonly sshKey?: string | undefined;
  readonly wifi?: string | undefined;
  readonly wifiPasswordFile?: string | undefined;
  readonly country?: string | undefined;
  readonly os: 'auto' | 'trixie' | 'bookworm';
  /** Of --ota. */
  readonly releaseKey?: string | undefined;
  readonly downgrade?: boolean | undefined;
  readonly abort?: boolean | undefined;
  /** Of --arduino. */
  readonly firmware?: string | undefined;
  /** Over a firmware that is not known; over a board or a card that is another member's. */
  readonly force?: boolean | undefined;
}
