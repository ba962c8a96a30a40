/** The interface of a link to a user's program, which either Roost starts or connects by socket. */

import type { TimePorts } from '../../src/runtime/ports.ts';
import type { OutputKind } from '../../src/runtime/software.ts';
import type { EndReason } from './messages.ts';

export type ProgramConnection =
  /** A command with its arguments, run in `folder`. */
  | {
      readonly kind: 'program';
      readonly program: readonly string[];
      readonly folder: string;
      /** Supplies the library even if no script in the command imports it. */
      readonly usesLibrary?: true;
      /** What messages call the program, instead of its command. */
      readonly name?: string;
      /** Environment variables that the program must not inherit, in addition to Roost's own. */
      readonly hiddenVariables?: readonly string[];
      /** The values of `ROOST_ID` and `ROOST_DATA`. */
      readonly id?: string;
      readonly dataFolder?: string;
      /** Where to provide a writable mirror of `folder`, if that is read-only. */
      readonly mirrorFolder?: string;
      /** Further environment variables. */
      readonly variables?: Readonly<Record<string, string>>;
    }
  /** The path of a Unix socket, and the group whose members may connect to it. */
  | { readonly kind: 'socket'; readonly path: string; readonly group?: string };

export interface ProgramLinkPorts extends TimePorts {
  /** Receives a message for the operator. */
  onNotice(text: string): void;
  /** Whether the program responds. */
  readonly onBoard?: ((answers: boolean) => void) | undefined;
  /** A line that the program has written to stderr, for the log. */
  readonly onStderr?: ((line: string) => void) | undefined;
  /** Like `onStderr` without its rate limit, and with the prints on stdout. Not escaped. */
  readonly onOutput?: ((line: string, kind: OutputKind) => void) | undefined;
  /** The program asks its member to leave the swarm. Called for each report that does. */
  readonly onCloseRequest?: (() => void) | undefined;
  /** Why the member is closing the body, if the program must tell that from an ordinary stop. */
  readonly endReason?: (() => EndReason | undefined) | undefined;
  /** Replaces the link that the connection describes. */
  openLink?(listener: ProgramLinkListener): ProgramLink;
}

export interface ProgramLinkListener {
  /** A program has started or connected. */
  onUp(): void;
  onBytes(chunk: Uint8Array): void;
  /** The program has exited or disconnected. The link waits for the next one. */
  onDown(reason: string, crash?: ProgramCrash): void;
}

/** The two parts of the reason, if the program has exited with an exception. */
export interface ProgramCrash {
  readonly exit: string;
  readonly exception: string;
}

export interface ProgramLink {
  /** The fault message to show until a program responds. */
  readonly waitsFor: string;
  write(text: string): void;
  /** The program has sent a report. */
  answered(): void;
  /** The program has missed its response timeout. */
  hung(): void;
  close(): Promise<void>;
}

/** A body whose program Roost starts. */
export interface ProgramBody {
  /** Stops the program without a fault, and resolves just before it starts from the current files. */
  replaceProgram(): Promise<void>;
}

/**
 * Why a program is unreachable. A `hung` one may still respond. One that was `replaced` has not
 * failed, and its successor is still starting.
 */
export type ProgramLoss = 'hung' | 'ended' | 'replaced';
