/** An error whose message is written for the user: what failed, where, and how to fix it. */
export class UserError extends Error {
  override readonly name = 'UserError';
  /** `config` is a local problem. `unreachable` refers to a broker, a port or a board. */
  readonly about: 'config' | 'unreachable';

  constructor(message: string, about: UserError['about']) {
    super(message);
    this.about = about;
  }
}
