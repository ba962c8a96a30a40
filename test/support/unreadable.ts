/** Finds numbers that a person would have to convert or count digits in. */

const UNREADABLE: Readonly<Record<string, RegExp>> = {
  'false precision': /\d+\.\d{2,}/g,
  'no thousands separator': /\b\d{4,}\b/g,
  'script syntax': /\b\d[\d.]*(ms|s|m|min|h)\b/g,
  'unit too small': /\b(\d+,[\d,]+ ms|\d{3}(\.\d+)? (s|min|h))\b/g,
  'wrong plural': /(?<![\w.,])1 (robot|pad|run|charge|turn|frame|time|file|member|exception)s\b/g,
  'missing value': /\b(NaN|Infinity|undefined)\b/g,
};

/** Commands, settings, addresses and hashes are copied, so they stay exact. */
const EXACT = /repeat: .*|--[\w-]+ \S+|\w+=\S+|\S*\/\S+|(hash|commit) \w+/g;

export function unreadableNumbers(output: string): string[] {
  const prose = output.replaceAll(EXACT, '');
  return Object.entries(UNREADABLE).flatMap(([problem, pattern]) =>
    (prose.match(pattern) ?? []).map((text) => `${problem}: ${text}`),
  );
}
