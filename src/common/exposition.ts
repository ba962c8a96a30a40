/**
 * Writes Prometheus's text format, version 0.0.4, for members and the monitor.
 *
 * A swarm of 2,000 robots has 27,000 series. Writing them straight from the view takes a fraction
 * of the time and memory that a registry with an object for each series needs.
 */

export const CONTENT_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

type Labels = Readonly<Record<string, string>>;
/** A null value is omitted. */
export type Sample = readonly [labels: Labels, value: number | null];

export function labelled(label: string, values: Iterable<readonly [string, number]>): Sample[] {
  return [...values].map(([key, value]) => [{ [label]: key }, value]);
}

export class Histogram {
  readonly bounds: readonly number[];
  /** Cumulative, one for each bound. */
  readonly buckets: number[];
  sum = 0;
  count = 0;

  constructor(bounds: readonly number[]) {
    this.bounds = bounds;
    this.buckets = bounds.map(() => 0);
  }

  observe(value: number): void {
    this.sum += value;
    this.count += 1;
    for (const [index, bound] of this.bounds.entries())
      if (value <= bound) this.buckets[index]! += 1;
  }
}

export class Exposition {
  private readonly common: string;
  private readonly families: string[] = [];

  /** `common` labels are added to every sample. */
  constructor(common: Labels) {
    this.common = formatLabels(common).slice(0, -1);
  }

  gauge(name: string, help: string, samples: readonly Sample[] | number): void {
    this.add('gauge', name, help, samples);
  }

  counter(name: string, help: string, samples: readonly Sample[] | number): void {
    this.add('counter', name, help, samples);
  }

  histogram(name: string, help: string, series: readonly (readonly [Labels, Histogram])[]): void {
    const lines = header('histogram', name, help);
    for (const [labels, { bounds, buckets, sum, count }] of series) {
      const all = `${formatLabels(labels)}${this.common}`;
      for (const [index, bound] of bounds.entries())
        lines.push(`${name}_bucket{le="${bound}",${all}} ${buckets[index]}`);
      lines.push(`${name}_bucket{le="+Inf",${all}} ${count}`);
      lines.push(`${name}_sum{${all}} ${sum}`, `${name}_count{${all}} ${count}`);
    }
    this.families.push(lines.join('\n'));
  }

  text(): string {
    return `${this.families.join('\n\n')}\n`;
  }

  private add(type: string, name: string, help: string, given: readonly Sample[] | number) {
    const samples: readonly Sample[] = typeof given === 'number' ? [[{}, given]] : given;
    const lines = header(type, name, help);
    for (const [labels, value] of samples)
      if (value !== null) lines.push(`${name}{${formatLabels(labels)}${this.common}} ${value}`);
    this.families.push(lines.join('\n'));
  }
}

function header(type: string, name: string, help: string): string[] {
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`];
}

const SPECIAL = /["\\\n]/g;

/** Each label is followed by a comma. */
function formatLabels(labels: Labels): string {
  let text = '';
  for (const name in labels) text += `${name}="${labels[name]!.replace(SPECIAL, escaped)}",`;
  return text;
}

function escaped(character: string): string {
  return character === '\n' ? '\\n' : `\\${character}`;
}
