/** Selects the robots whose batteries get their own lines, when there are too many to draw all. */
import { useState } from 'preact/hooks';
import type { NameOf } from '../../view/members.ts';
import { MAX_LINES } from './robots.ts';

interface Props {
  readonly robots: readonly string[];
  /** Empty selects the spread of all robots. */
  readonly chosen: readonly string[];
  readonly nameOf: NameOf;
  lowest(): readonly string[];
  onChoose(chosen: readonly string[]): void;
}

export function RobotPicker({ robots, chosen, nameOf, lowest, onChoose }: Props) {
  const [text, setText] = useState('');
  const [problem, setProblem] = useState('');
  const add = () => {
    const typed = text.trim();
    const id = robots.find((one) => nameOf(one) === typed) ?? typed;
    if (!robots.includes(id)) setProblem(id === '' ? '' : `Unknown robot ${id}`);
    else if (chosen.length >= MAX_LINES && !chosen.includes(id)) {
      setProblem(`The chart shows at most ${MAX_LINES} robots. Remove one first.`);
    } else {
      setProblem('');
      setText('');
      if (!chosen.includes(id)) onChoose([...chosen, id]);
    }
  };
  return (
    <form
      class="ch-picker"
      onSubmit={(event) => {
        event.preventDefault();
        add();
      }}
    >
      <button type="button" aria-pressed={chosen.length === 0} onClick={() => onChoose([])}>
        All robots
      </button>
      <button type="button" onClick={() => onChoose(lowest())}>
        Lowest {MAX_LINES}
      </button>
      <label>
        Robot{' '}
        <input
          value={text}
          size={8}
          list="ch-robots"
          autoComplete="off"
          onInput={({ currentTarget: { value } }) => setText(value)}
        />
      </label>
      <datalist id="ch-robots">
        {robots.slice(0, 500).map((id) => (
          <option key={id} value={nameOf(id)} />
        ))}
      </datalist>
      <button type="submit">Add</button>
      {chosen.map((id) => (
        <button
          key={id}
          type="button"
          aria-label={`Remove ${nameOf(id)}`}
          title={`Remove ${nameOf(id)}`}
          onClick={() => onChoose(chosen.filter((each) => each !== id))}
        >
          {nameOf(id)} ×
        </button>
      ))}
      <span role="status" class="tl-problem">
        {problem}
      </span>
    </form>
  );
}
