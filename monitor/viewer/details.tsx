/** The details panel for the selected line: its causal relations and its frame's deliveries. */
import type { Causality, Relation } from './causality.ts';
import { lowerBound, type ModelIndex } from './model-index.ts';
import { deliveriesOf, shortSentenceOf, whenOf } from './sentences.ts';
import { timeText } from './times.ts';

/** How many of the nearest concurrent lines are listed. */
const NAMED = 4;

interface Props {
  readonly data: ModelIndex;
  readonly causes: Causality;
  readonly line: number;
  /** The lines that pass the filters. */
  readonly lines: readonly number[];
  onChoose(line: number): void;
}

export function Details(props: Props) {
  const { data, line } = props;
  const { model } = data;
  const frame = data.frameOf(line);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so it must take the focus
    <section class="v-details" tabIndex={0} aria-label="Selected event" aria-live="polite">
      <p>
        <strong>
          {whenOf(data, line)} {data.nameOf(data.memberOf(line))}
        </strong>{' '}
        {shortSentenceOf(data, line)}
      </p>
      {model.known === 'heard' && <Related {...props} />}
      {frame >= 0 && <Frame data={data} frame={frame} />}
    </section>
  );
}

const RELATION_SYMBOLS: Readonly<Record<Relation, string>> = {
  before: '◂',
  after: '▸',
  concurrent: '∥',
};

/** A symbol for a line's causal relation to the selected line. */
export function RelationSymbol({ relation }: { readonly relation: Relation | null }) {
  if (relation === null) return <span class="v-cause" />;
  return (
    <span class={`v-cause v-${relation}`} role="img" aria-label={relation} title={relation}>
      {RELATION_SYMBOLS[relation]}
    </span>
  );
}

const MEANINGS: Readonly<Record<Relation, string>> = {
  before: 'may have caused this event.',
  after: 'may have been caused by this event.',
  concurrent: 'causally unrelated to this event.',
};

/**
 * Counts the lines before, after and concurrent with the selected one, and lists the nearest
 * concurrent lines.
 */
function Related({ data, causes, line, lines, onChoose }: Props) {
  if (causes.timeOf(line) === null) {
    return (
      <p class="v-facts">
        This is a simulator event, which no member can observe. Select a member's event to see its
        possible causes and effects.
      </p>
    );
  }
  const found = Map.groupBy(lines, (other) => causes.relation(other, line));
  const concurrent = found.get('concurrent') ?? [];
  const middle = lowerBound(concurrent, line) - NAMED / 2;
  const first = Math.max(0, Math.min(middle, concurrent.length - NAMED));
  return (
    <>
      {(Object.keys(MEANINGS) as Relation[]).map((relation) => (
        <p key={relation} class="v-causes">
          <RelationSymbol relation={relation} />
          {found.get(relation)?.length ?? 0} {relation}: {MEANINGS[relation]}
        </p>
      ))}
      <ul>
        {concurrent.slice(first, first + NAMED).map((other) => (
          <li key={other}>
            <button type="button" class="v-time" onClick={() => onChoose(other)}>
              {whenOf(data, other)}
            </button>{' '}
            {data.nameOf(data.memberOf(other))} {shortSentenceOf(data, other)}
          </li>
        ))}
      </ul>
    </>
  );
}

function Frame({ data, frame }: { readonly data: ModelIndex; readonly frame: number }) {
  const { frames, known, offsetMs } = data.model;
  const size = `${frames.bytes[frame]} bytes`;
  if (known !== 'heard') {
    return <p class="v-facts">{size}. The time shown is when the monitor received the frame.</p>;
  }
  const sent =
    frames.seenSent[frame] === 1
      ? `sent at ${timeText(frames.sentMs[frame]!, offsetMs)}`
      : 'send time not recorded';
  return (
    <>
      <p class="v-facts">
        Frame {frames.name[frame]}, {size}, {sent}.
      </p>
      <table>
        <tbody>
          {deliveriesOf(data, frame).map(({ to, after, outcome }, index) => (
            <tr key={index}>
              <th scope="row">{to}</th>
              <td>+{after}</td>
              <td>{outcome}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
