/** The parsed options of `roost flash`, and the architectures that releases are built for. */

export const ARCHITECTURES = ['arm64', 'amd64'] as const;
export type Architecture = (typeof ARCHITECTURES)[number];

/** action.ts selects the flashing method from these options. */
export interface FlashCommand {
  /** May be missing with --all or --arduino. */
  readonly id?: string | undefined;
  readonly config: string;
  readonly set: readonly string[];
  /** This option and the next four each select a method. `%id` stands for the member's id. */
  readonly ssh?: string | undefined;
  readonly sd?: string | undefined;
  readonly ota?: boolean | undefined;
  readonly arduino?: string | undefined;
  readonly here?: boolean | undefined;
  /** A package from `roost build` (.deb or .tar.gz). By default one is built. */
  readonly image?: string | undefined;
  readonly all?: boolean | undefined;
  /** With --all: ids to skip. */
  readonly without?: readonly string[] | undefined;
  readonly dryRun?: boolean | undefined;
  /** Confirms removals and repairs. */
  readonly yes?: boolean | undefined;
  readonly rollback?: boolean | undefined;
  readonly status?: boolean | undefined;
  readonly waitMs: number;
  readonly monitor?: boolean | undefined;
  readonly json?: boolean | undefined;
  /** Options for --sd. */
  readonly host?: string | undefined;
  readonly user?: string | undefined;
  readonly sshKey?: string | undefined;
  readonly wifi?: string | undefined;
  readonly wifiPasswordFile?: string | undefined;
  readonly country?: string | undefined;
  readonly os: 'auto' | 'trixie' | 'bookworm';
  /** Options for --ota. */
  readonly releaseKey?: string | undefined;
  readonly downgrade?: boolean | undefined;
  readonly abort?: boolean | undefined;
  /** Option for --arduino. */
  readonly firmware?: string | undefined;
  /** Overwrites unknown firmware, or a board or card that belongs to another member. */
  readonly force?: boolean | undefined;
}
