/** Whoever watches the messages of a group, as pictures of it need: who says what, and when it arrives. */
export interface MessageObserver {
  /** A station hands a message to its radio. `message` names it among all of the run. */
  onSay(from: number, kind: string, message: string): void;
  /** It comes to one of those whom it is for. */
  onTake(to: number, message: string): void;
}
