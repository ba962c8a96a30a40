/** The vendor-specific part of a smart plug: its MQTT commands, and how to parse its replies. */

export interface Message {
  readonly topic: string;
  readonly text: string;
}

/** The contents of one reply. Absent fields are unchanged. */
export interface PlugUpdate {
  /** The relay is closed. */
  readonly on?: boolean;
  /** Null if the plug has no power meter. */
  readonly watts?: number | null;
  /** The length of the plug's auto-off timer, from when it was set; null if none is running. */
  readonly timerMs?: number | null;
  /** The plug has the settings that Roost needs. */
  readonly isSetUp?: boolean;
  /** Why the plug cannot be used at present; null if it can. */
  readonly fault?: string | null;
  /** The plug's own protection has just opened the relay, for this reason. */
  readonly tripped?: string;
}

export interface Dialect {
  /** A filter for the topics on which the plug takes commands. */
  readonly commandTopic: string;
  /** The topics on which the plug replies. */
  readonly topics: readonly string[];
  /** How late the plug's timer can be at worst. */
  readonly timerLagMs: number;
  /** Configures the plug to stay off after a power cut. */
  setUp(): readonly Message[];
  /** Queries the relay's state and the power. */
  ask(): readonly Message[];
  /** Switches on and restarts the plug's auto-off timer. `forMs` must come from `timerMs`. */
  grant(forMs: number): readonly Message[];
  /** The longest supported timer that ends within `forMs`. */
  timerMs(forMs: number): number;
  off(): readonly Message[];
  /** Parses a reply; null for an unrelated message. */
  hear(text: string): PlugUpdate | null;
}

export const OVERLOAD = 'the load is too high';
