/** Starts the client processes of one lock and collects their traces. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Life, run } from '../../test/integration/processes/run.ts';
import { monoMs } from '../../test/integration/processes/swarm.ts';
import { Traces } from '../../test/integration/processes/traces.ts';
import { type Line, overlaps } from './trace.ts';

const CLIENT = join(import.meta.dirname, 'client.ts');
/** The longest wait for a lock that is polled, many times over. */
const PATIENCE_MS = 30_000;

export class Crew {
  /** r1 and so on, as the robots of a swarm are called. */
  readonly ids: readonly string[];
  private readonly folder = mkdtempSync(join(tmpdir(), 'roost-locks-'));
  private readonly traces = new Traces<Line>();
  private readonly lives = new Map<string, Life>();
  private readonly killed: Line[] = [];

  /** `system`: as client.ts knows it. */
  constructor(system: string, address: string, clients: number) {
    this.ids = Array.from({ length: clients }, (_, index) => `r${index + 1}`);
    for (const id of this.ids) {
      const trace = join(this.folder, `${id}.ndjson`);
      this.traces.follow(trace);
      this.lives.set(id, run(id, [process.execPath, CLIENT, system, id, address, trace]));
    }
  }

  tell(command: string, ids: readonly string[] = this.ids): void {
    for (const id of ids) this.lives.get(id)!.tell(command);
  }

  /** A place in the traces: what comes after it is news. */
  mark(): number {
    return this.traces.mark();
  }

  /** What was traced after a mark. */
  since(mark: number): readonly Line[] {
    return this.traces.lines().slice(mark);
  }

  /** Tells a client something, and waits for the event that it leads to. */
  async have(id: string, command: string, event: string): Promise<Line> {
    const mark = this.mark();
    this.tell(command, [id]);
    return this.sees(id, event, mark);
  }

  async sees(id: string, event: string, mark: number): Promise<Line> {
    const isIt = (line: Line) => line.event === event && line.from === id;
    try {
      return await this.traces.line(`${id}: ${event}`, isIt, mark, PATIENCE_MS);
    } catch (error) {
      this.mustLive(); // says more than that it did not come
      throw error;
    }
  }

  /** kill -9; returns when. */
  async kill(id: string): Promise<number> {
    const mono = monoMs();
    this.killed.push({ mono, from: id, event: 'killed' });
    const life = this.lives.get(id)!;
    life.signal('SIGKILL');
    await life.ended;
    return mono;
  }

  /** Throws when a client has ended by itself, or two were ever inside at once. */
  check(): void {
    this.mustLive();
    const wrong = overlaps([...this.traces.lines(), ...this.killed]);
    if (wrong.length > 0) throw new Error(wrong.join('\n'));
  }

  private mustLive(): void {
    for (const life of this.lives.values()) {
      const expected = this.killed.some(({ from }) => from === life.id);
      if (!expected && !life.isAlive()) throw new Error(`${life.id} has ended: ${life.log()}`);
    }
  }

  async dispose(): Promise<void> {
    for (const life of this.lives.values()) life.signal('SIGKILL');
    await Promise.all([...this.lives.values()].map((life) => life.ended));
    this.traces.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
