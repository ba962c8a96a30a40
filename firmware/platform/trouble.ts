/** What keeps a command from its work, in words that can be shown as they are: what, where, how to mend it. */
export class Trouble extends Error {
  override readonly name = 'Trouble';
  /** With something on this machine; or a broker, a port or a board is out of reach. */
  readonly about: 'config' | 'unreachable';

  constructor(message: string, about: Trouble['about']) {
    super(message);
    this.about = about;
  }
}
