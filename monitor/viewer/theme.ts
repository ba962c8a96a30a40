/**
 * Canvas colours, read from the style sheet's variables so that the light and dark themes are
 * defined in one place. Robots and epochs get well-separated hues, and red is reserved for errors.
 */
import { useLayoutEffect, useState } from 'preact/hooks';
import { hueOf } from './hues.ts';
import type { Bar } from './model.ts';

export class Theme {
  private readonly style: CSSStyleDeclaration;
  private readonly colours = new Map<string, string>();

  constructor(element: Element) {
    this.style = getComputedStyle(element);
  }

  of(name: string): string {
    const known = this.colours.get(name);
    if (known !== undefined) return known;
    const colour = this.style.getPropertyValue(`--${name}`).trim() || '#888';
    this.colours.set(name, colour);
    return colour;
  }

  font(sizePx: number, weight = ''): string {
    return `${weight} ${sizePx}px ${this.style.fontFamily}`;
  }

  hue(number: number, strength = 1, chroma = 0.13): string {
    return `oklch(${this.of('bar-light')} ${chroma} ${hueOf(number).toFixed(1)} / ${shareOf(strength).toFixed(2)})`;
  }

  bar({ paint, index, strength }: Bar): string {
    if (paint === 'robot' || paint === 'inside') return this.hue(index, strength);
    if (paint === 'epoch') return this.hue(index * 3 + 2, 1, 0.07);
    return this.of(paint === 'clash' ? 'wrong' : paint);
  }

  /** Black or white, whichever has more contrast on the bar. */
  textOn({ paint, strength }: Bar): string {
    if (paint !== 'robot' && paint !== 'epoch') return this.of('on-bar');
    const share = shareOf(strength);
    const light =
      Number(this.of('bar-light')) * share + Number(this.of('panel-light')) * (1 - share);
    // Luminance is roughly the cube of lightness. Contrast is as defined by WCAG.
    const luminance = light ** 3 + 0.05;
    return 1.05 / luminance > luminance / 0.05 ? '#fff' : '#000';
  }
}

/** The style that gives an element one of the colours in colours.css, as the variable `--of`. */
export function tint(colour: string) {
  return { '--of': `var(--${colour})` };
}

/** The opacity of a bar's colour. */
function shareOf(strength: number): number {
  return 0.18 + 0.82 * strength;
}

/** Returns a new theme whenever the system or the page switches between light and dark. */
export function useTheme(): Theme {
  const [theme, setTheme] = useState(() => new Theme(document.body));
  useLayoutEffect(() => {
    const stop = new AbortController();
    const anew = () => setTheme(new Theme(document.body));
    const observer = new MutationObserver(anew);
    observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    window
      .matchMedia('(prefers-color-scheme: dark)')
      .addEventListener('change', anew, { signal: stop.signal });
    return () => {
      observer.disconnect();
      stop.abort();
    };
  }, []);
  return theme;
}
