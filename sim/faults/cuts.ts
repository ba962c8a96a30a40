/** Reference-counts cut links, so that two faults can cut the same link and end independently. */
import type { Air } from '../air/air.ts';

export class LinkCuts {
  private readonly air: Pick<Air, 'setLink'>;
  private readonly stations: number;
  private readonly counts: Uint16Array;

  constructor(air: Pick<Air, 'setLink'>, stations: number) {
    this.air = air;
    this.stations = stations;
    this.counts = new Uint16Array(stations * stations);
  }

  /** Cuts the links that `separates` selects. Returns an idempotent function that undoes this. */
  cut(separates: (from: number, to: number) => boolean): () => void {
    const links: [number, number][] = [];
    for (let from = 0; from < this.stations; from += 1)
      for (let to = 0; to < this.stations; to += 1)
        if (from !== to && separates(from, to)) links.push([from, to]);
    for (const [from, to] of links) this.change(from, to, 1);
    let isRestored = false;
    return () => {
      if (isRestored) return;
      isRestored = true;
      for (const [from, to] of links) this.change(from, to, -1);
    };
  }

  isolate(station: number): () => void {
    return this.cut((from, to) => from === station || to === station);
  }

  private change(from: number, to: number, by: number): void {
    const link = from * this.stations + to;
    this.counts[link] = this.counts[link]! + by;
    this.air.setLink(from, to, this.counts[link] === 0);
  }
}
