/**
 * The light or dark theme. It follows the system until the user chooses, and the choice is stored.
 */

import { type ReadonlySignal, signal } from '@preact/signals';
import { withStorage } from './storage.ts';

type Theme = 'light' | 'dark';
type ThemeChoice = Theme | 'system';

const KEY = 'roost-theme';
const CHOICES: readonly ThemeChoice[] = ['system', 'light', 'dark'];

const system = window.matchMedia('(prefers-color-scheme: dark)');
const stored = withStorage((storage) => storage.getItem(KEY));
const choice = signal(CHOICES.find((one) => one === stored) ?? 'system');
const shown = signal<Theme>('light');

export const themeChoice: ReadonlySignal<ThemeChoice> = choice;
/** The theme in effect. Canvases redraw when it changes. */
export const theme: ReadonlySignal<Theme> = shown;

/** Cycles through system, light and dark. Without storage, the choice lasts for this visit only. */
export function cycleTheme(): void {
  choice.value = CHOICES[(CHOICES.indexOf(choice.value) + 1) % CHOICES.length]!;
  withStorage((storage) => storage.setItem(KEY, choice.value));
  show();
}

function show(): void {
  const dark = choice.value === 'system' ? system.matches : choice.value === 'dark';
  const next = dark ? 'dark' : 'light';
  document.documentElement.dataset.theme = next;
  shown.value = next;
}

system.addEventListener('change', show);
show();
