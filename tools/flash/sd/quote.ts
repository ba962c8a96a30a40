/** Texts of others' inside files that are read by YAML, by a shell, or by NetworkManager. */

/**
 * A scalar of YAML, in double quotes. JSON is YAML but for characters that YAML calls not printable: those are written by
 * their numbers.
 */
export function yamlText(text: string): string {
  return JSON.stringify(text).replace(
    /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g,
    (character) => {
      return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
    },
  );
}

/** Bytes as NetworkManager's key files list them. It takes plain text as well, but not all of it as it stands. */
export function keyfileBytes(text: string): string {
  return [...Buffer.from(text)].map((byte) => `${byte};`).join('');
}
