/** Renders a line as a QR code in a terminal, for a scanner on the robot or a phone. */

import { renderUnicodeCompact } from 'uqr';

/** Scanners need a quiet zone around the code. Measured in modules. */
const BORDER = 2;
/** Forces white on black regardless of the terminal's theme, since light modules are drawn. */
const COLOURS = '\x1b[40;97m';
const PLAIN = '\x1b[0m';

interface Picture {
  readonly text: string;
  readonly columns: number;
  readonly rows: number;
}

export function qrPicture(line: string): Picture {
  const rows = renderUnicodeCompact(line, { ecc: 'L', border: BORDER }).split('\n');
  return {
    text: `${rows.map((row) => `${COLOURS}${row}${PLAIN}`).join('\n')}\n`,
    columns: rows[0]!.length,
    rows: rows.length,
  };
}
