/** Observes a group's sends and deliveries, for space-time diagrams. */
export interface MessageObserver {
  /** A station hands a message to its radio. `message` is an id that is unique in the run. */
  onSay(from: number, kind: string, message: string): void;
  /** The message reaches one of its addressees. */
  onTake(to: number, message: string): void;
}
