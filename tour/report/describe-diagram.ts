/** Describes a space-time diagram in chronological sentences, for screen readers. */
import type { Arrow, SpaceTime } from './story.ts';

interface Sentence {
  readonly atMs: number;
  readonly text: string;
}

export function describeDiagram({ stations, arrows, bars, labels }: SpaceTime): string {
  const copies = new Map<string, Arrow[]>();
  for (const arrow of arrows)
    copies.set(arrow.message, [...(copies.get(arrow.message) ?? []), arrow]);
  const sayings = [...copies.values()].map((all): Sentence => {
    const { kind, from, sentMs } = all[0]!;
    const receivers = all.map(({ to }) => stations[to]).join(' and ');
    return { atMs: sentMs, text: `${stations[from]} sends ${kind} to ${receivers}.` };
  });
  const beginnings = bars.map(
    ({ station, look, fromMs }): Sentence => ({
      atMs: fromMs,
      text: `${stations[station]}: ${labels[look]}.`,
    }),
  );
  return [...beginnings, ...sayings]
    .sort((one, other) => one.atMs - other.atMs)
    .map(({ text }) => text)
    .join(' ');
}
