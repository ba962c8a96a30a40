/** Observes a group's sends and deliveries, for space-time diagrams. */
export interface MessageObserver {
  /** A station hands a message to its radio. `message` is an id that is unique in the run. */
  onSend(from: number, kind: string, message: string): void;
  /** The message reaches one of its addressees. */
  onDeliver(to: number, message: string): void;
}
