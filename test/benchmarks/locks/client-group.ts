/** Starts the client processes of one lock and collects their traces. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type RunningProcess, run } from '../../integration/processes/run.ts';
import { monoMs } from '../../integration/processes/swarm.ts';
import { Traces } from '../../integration/processes/traces.ts';
import { type Line, overlaps } from './trace.ts';

const CLIENT = join(import.meta.dirname, 'client.ts');
/** The longest wait for a lock that is polled, many times over. */
const TIMEOUT_MS = 30_000;

export class ClientGroup {
  /** r1 and so on, as the robots of a swarm are called. */
  readonly ids: readonly string[];
  private readonly folder = mkdtempSync(join(tmpdir(), 'roost-locks-'));
  private readonly traces = new Traces<Line>();
  private readonly processes = new Map<string, RunningProcess>();
  private readonly killed: Line[] = [];

  /** `system`: as client.ts knows it. */
  constructor(system: string, address: string, clients: number) {
    this.ids = Array.from({ length: clients }, (_, index) => `r${index + 1}`);
    for (const id of this.ids) {
      const trace = join(this.folder, `${id}.ndjson`);
      this.traces.follow(trace);
      this.processes.set(id, run(id, [process.execPath, CLIENT, system, id, address, trace]));
    }
  }

  send(command: string, ids: readonly string[] = this.ids): void {
    for (const id of ids) this.processes.get(id)!.send(command);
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
    this.send(command, [id]);
    return this.sees(id, event, mark);
  }

  async sees(id: string, event: string, mark: number): Promise<Line> {
    const isIt = (line: Line) => line.event === event && line.from === id;
    try {
      return await this.traces.line(`${id}: ${event}`, isIt, mark, TIMEOUT_MS);
    } catch (error) {
      this.mustLive(); // says more than that it did not come
      throw error;
    }
  }

  /** kill -9; returns when. */
  async kill(id: string): Promise<number> {
    const mono = monoMs();
    this.killed.push({ mono, from: id, event: 'killed' });
    const child = this.processes.get(id)!;
    child.signal('SIGKILL');
    await child.ended;
    return mono;
  }

  /** Throws when a client has ended by itself, or two were ever inside at once. */
  check(): void {
    this.mustLive();
    const violations = overlaps([...this.traces.lines(), ...this.killed]);
    if (violations.length > 0) throw new Error(violations.join('\n'));
  }

  private mustLive(): void {
    for (const child of this.processes.values()) {
      const expected = this.killed.some(({ from }) => from === child.id);
      if (!expected && !child.isAlive()) throw new Error(`${child.id} exited: ${child.log()}`);
    }
  }

  async dispose(): Promise<void> {
    for (const child of this.processes.values()) child.signal('SIGKILL');
    await Promise.all([...this.processes.values()].map((child) => child.ended));
    this.traces.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
