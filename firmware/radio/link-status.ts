/** What a member knows about each of its links. */

export interface LinkStatus {
  /** Unique within the member, and without secrets: `udp`, `serial`, or a broker's URL. */
  readonly name: string;
  /** The name of the transport: `mqtt`, `udp` or `serial`. */
  readonly transport: string;
  /** False if the link is disconnected, or does not deliver what the other links deliver. */
  readonly up: boolean;
  /** Why the link is down. Null while it is up. */
  readonly reason: string | null;
}
