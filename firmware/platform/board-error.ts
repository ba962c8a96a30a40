/** This machine cannot drive the board, whatever is plugged in. The message is for the user. */
export class BoardError extends Error {
  override readonly name = 'BoardError';
}
