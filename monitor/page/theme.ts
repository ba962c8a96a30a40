/**
 * The light or dark theme. It follows the system until the user chooses, and the choice is stored.
 */
import { type ReadonlySignal, signal } from '@preact/signals';

type Theme = 'light' | 'dark';
type ThemeChoice = Theme | 'system';

const KEY = 'roost-theme';
const CHOICES: readonly ThemeChoice[] = ['system', 'light', 'dark'];

export interface ThemeSwitch {
  readonly choice: ReadonlySignal<ThemeChoice>;
  /** The theme in effect. Canvases redraw when it changes. */
  readonly theme: ReadonlySignal<Theme>;
  /** Cycles through system, light and dark. */
  cycle(): void;
}

export function openTheme(window: Window): ThemeSwitch {
  const system = window.matchMedia('(prefers-color-scheme: dark)');
  const choice = signal<ThemeChoice>(loadChoice(window));
  const theme = signal<Theme>('light');
  const show = () => {
    const dark = choice.value === 'system' ? system.matches : choice.value === 'dark';
    const next = dark ? 'dark' : 'light';
    window.document.documentElement.dataset.theme = next;
    theme.value = next;
  };
  system.addEventListener('change', show);
  show();
  return {
    choice,
    theme,
    cycle() {
      choice.value = CHOICES[(CHOICES.indexOf(choice.value) + 1) % CHOICES.length]!;
      storeChoice(window, choice.value);
      show();
    },
  };
}

function loadChoice(window: Window): ThemeChoice {
  try {
    const value = window.localStorage.getItem(KEY);
    return CHOICES.find((choice) => choice === value) ?? 'system';
  } catch {
    return 'system'; // storage is unavailable
  }
}

function storeChoice(window: Window, choice: ThemeChoice): void {
  try {
    window.localStorage.setItem(KEY, choice);
  } catch {
    // Without storage, the choice lasts for this visit only.
  }
}
