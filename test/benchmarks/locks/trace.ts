/** Reads the clients' traces, and detects two clients that held the lock at the same time. */

import { byTime } from '../../integration/processes/judge.ts';

export interface Line {
  /** CLOCK_MONOTONIC of the host, in milliseconds. */
  readonly mono: number;
  readonly from: string;
  /** `ready`; `ask`, `enter`, `exit`, `free` again and again; `rest` after a loop; `killed` by the benchmark. */
  readonly event: string;
}

/** Who came in while another client was inside, in words. */
export function overlaps(lines: readonly Line[]): string[] {
  const violations: string[] = [];
  const inside = new Set<string>();
  for (const { event, from, mono } of byTime(lines)) {
    if (event === 'exit' || event === 'killed') inside.delete(from);
    if (event !== 'enter') continue;
    if (inside.size > 0)
      violations.push(
        `${from} acquired the lock at ${mono.toFixed(3)} while ${[...inside].join()} held it`,
      );
    inside.add(from);
  }
  return violations;
}

/** How long each entry took from its `ask`, in milliseconds. */
export function waits(lines: readonly Line[]): number[] {
  const asked = new Map<string, number>();
  const found: number[] = [];
  for (const { event, from, mono } of byTime(lines)) {
    if (event === 'ask') asked.set(from, mono);
    if (event === 'enter' && asked.has(from)) found.push(mono - asked.get(from)!);
  }
  return found;
}
