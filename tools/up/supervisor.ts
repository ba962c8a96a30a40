/**
 * Keeps members running, and restarts a crashed one with exponential backoff. Stops robots before
 * pads, because a robot needs the pad's controller to leave.
 */

export interface Member {
  readonly id: string;
  readonly role: 'robot' | 'pad';
}

/** How a process exited. */
export interface End {
  /** The process stopped on request, and must not be restarted. */
  readonly inOrder: boolean;
  readonly why: string;
}

export interface MemberProcess {
  /** Never rejects. */
  readonly gone: Promise<End>;
  /** A second SIGTERM makes a member exit immediately. */
  kill(signal: 'SIGTERM' | 'SIGKILL'): void;
}

export interface SupervisorOptions<Kind extends Member> {
  readonly members: readonly Kind[];
  launch(member: Kind): MemberProcess;
  /** Receives messages for the operator. */
  tell(text: string): void;
  /** Called when no member is running or waiting for a restart. */
  onAllGone(): void;
}

const FIRST_WAIT_MS = 1000;
const LONGEST_WAIT_MS = 60_000;
/** A member that ran this long resets its backoff. */
const SOUND_AFTER_MS = 60_000;
/** A real-time robot needs half a minute to leave its pad, and gives up soon after that. */
const STOP_PATIENCE_MS = 60_000;

interface Place<Kind> {
  readonly member: Kind;
  process: MemberProcess | null;
  startedAtMs: number;
  /** Crashes since the backoff was last reset. */
  crashes: number;
  again: NodeJS.Timeout | null;
}

export class Supervisor<Kind extends Member> {
  /** How often each member was restarted. */
  readonly restarts = new Map<string, number>();
  private readonly options: SupervisorOptions<Kind>;
  private readonly places: readonly Place<Kind>[];
  private stopping = false;

  constructor(options: SupervisorOptions<Kind>) {
    this.options = options;
    this.places = options.members.map((member) => {
      return { member, process: null, startedAtMs: 0, crashes: 0, again: null };
    });
    for (const place of this.places) this.start(place);
  }

  /** Stops all members gracefully, and resolves when all have exited. */
  async stop(): Promise<void> {
    this.stopping = true;
    for (const { again } of this.places) if (again) clearTimeout(again);
    await this.end('robot');
    await this.end('pad');
  }

  /** Makes stopping members exit immediately. */
  hurry(): void {
    for (const { process } of this.places) process?.kill('SIGTERM');
  }

  private start(place: Place<Kind>): void {
    place.again = null;
    place.startedAtMs = performance.now();
    const process = this.options.launch(place.member);
    place.process = process;
    void process.gone.then((end) => {
      place.process = null;
      if (!this.stopping) this.onGone(place, end);
    });
  }

  private onGone(place: Place<Kind>, { inOrder, why }: End): void {
    const { tell, onAllGone } = this.options;
    const { id } = place.member;
    if (inOrder) {
      tell(`${id} has stopped: ${why}`);
      if (this.places.every(({ process, again }) => process === null && again === null)) {
        onAllGone();
      }
      return;
    }
    if (performance.now() - place.startedAtMs > SOUND_AFTER_MS) place.crashes = 0;
    const waitMs = Math.min(LONGEST_WAIT_MS, FIRST_WAIT_MS * 2 ** place.crashes);
    place.crashes += 1;
    tell(`${id} crashed: ${why}; it starts again in ${waitMs / 1000} s`);
    place.again = setTimeout(() => {
      this.restarts.set(id, (this.restarts.get(id) ?? 0) + 1);
      this.start(place);
    }, waitMs);
  }

  private async end(role: Member['role']): Promise<void> {
    const ending = this.places.flatMap(({ member, process }) =>
      member.role === role && process !== null ? [process] : [],
    );
    for (const process of ending) process.kill('SIGTERM');
    const killer = setTimeout(() => {
      for (const process of ending) process.kill('SIGKILL');
    }, STOP_PATIENCE_MS);
    await Promise.all(ending.map(({ gone }) => gone));
    clearTimeout(killer);
  }
}
