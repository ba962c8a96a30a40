/** A text as editors, shells and old programs save it. */

const mark = (text: string) => `\uFEFF${text}`;
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

/** All of them mean the same as the text itself. */
export const SAVED_AS: Readonly<Record<string, (text: string) => Uint8Array>> = {
  'UTF-8': (text) => Buffer.from(text),
  'UTF-8 with a mark': (text) => Buffer.from(mark(text)),
  'UTF-16': (text) => utf16(mark(text)),
  'UTF-16, big end first': (text) => utf16(mark(text)).swap16(),
  'lines of Windows': (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'lines of old Macs': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'empty lines at the end': (text) => Buffer.from(`${text}\n\n\r\n`),
};

/** One byte a letter, as the code pages of western Windows have it. */
export const inCodePage = (text: string) => Buffer.from(text, 'latin1');
