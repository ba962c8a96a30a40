/**
 * Makes untrusted text safe to display: it cannot move the cursor, clear the screen, forge a line,
 * reverse the writing direction or hide. Escaping markup is left to the code that renders a page.
 */

/** Control characters, direction marks, Unicode line separators and zero-width characters. */
const UNSEEN =
  /[\p{Cc}\u00ad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e007f}]/gu;
/** Characters that could forge log lines or reverse the writing direction, and lone surrogates. */
const UNPRINTABLE = /[\p{Cc}\p{Cs}\p{Bidi_Control}\u2028\u2029]/u;

/** The text as one line, with invisible characters replaced by escapes. */
export function plainLine(text: string): string {
  return text
    .toWellFormed()
    .replace(UNSEEN, (unseen) => `\\u{${unseen.codePointAt(0)!.toString(16)}}`);
}

/** Like `plainLine`, but keeps newlines and tabs. */
export function plainLines(text: string): string {
  return text.replace(/[^\n\t]+/g, plainLine);
}

/** Whether the text can appear unescaped in logs and on screens. */
export function isPrintable(text: string): boolean {
  return !UNPRINTABLE.test(text);
}
