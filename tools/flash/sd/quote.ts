/** Quotes user-supplied text for YAML and for NetworkManager keyfiles. */

/**
 * A double-quoted YAML scalar. A JSON string is valid YAML except for the characters that YAML
 * considers non-printable, which are escaped here.
 */
export function yamlText(text: string): string {
  return JSON.stringify(text).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (character) => {
      return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
    },
  );
}

/** Encodes text as a keyfile byte list. Keyfiles also accept plain text, but not every string. */
export function keyfileBytes(text: string): string {
  return [...Buffer.from(text)].map((byte) => `${byte};`).join('');
}
