/**
 * Service frames in a trace. Sending one uses up a sequence number, and receiving one updates the
 * replay guard. The trace omits their content, on which nothing depends.
 */
import type { Roster } from '../../src/protocol/index.ts';
import { parseFrameName } from '../../src/runtime/frame-name.ts';
import type { TraceRecord } from '../../src/runtime/trace.ts';
import type { FrameHeader } from '../../src/wire/frame.ts';
import {
  ADMINISTRATOR,
  isServiceFrame,
  NEWCOMER,
  type ServiceFrame,
  type ServiceFrameKind,
} from '../../src/wire/service-frames.ts';

/** Whether the record is of a service frame that the member sent itself. */
export function isOwnServiceFrame({ event, from, frame }: TraceRecord): boolean {
  return event === 'aside' && typeof frame === 'string' && frame.startsWith(`${from}/`);
}

/** Parses the record of a service frame, or returns what is invalid in it. */
export function readServiceFrame(
  roster: Roster,
  { kind, frame }: TraceRecord,
): { readonly message: ServiceFrame; readonly header: FrameHeader } | { readonly problem: string } {
  if (typeof kind !== 'string' || !isServiceFrame({ kind }))
    return { problem: 'kind: unknown service frame type' };
  const header = typeof frame === 'string' ? headerOf(roster, frame) : null;
  if (!header)
    return {
      problem: 'frame: expected a frame ID such as r1/2/3 whose sender is a member of the swarm',
    };
  // The driver reads only the kind.
  return { message: { kind: kind as ServiceFrameKind } as ServiceFrame, header };
}

/** Senders without a roster index. */
const OUTSIDE: readonly number[] = [ADMINISTRATOR, NEWCOMER];

function headerOf(roster: Roster, name: string): FrameHeader | null {
  const source = OUTSIDE.find((one) => name.startsWith(`#${one}/`));
  if (source === undefined) return parseFrameName(roster, name);
  // Parse the name with a valid index, then put the real source back.
  const header = parseFrameName(roster, `#0${name.slice(name.indexOf('/'))}`);
  return header && { ...header, source };
}

/**
 * Restores the byte strings of a service message, which JSON has turned into `{"0": 7, "1": 9}`.
 */
export function withBytes(message: unknown): unknown {
  if (typeof message !== 'object' || message === null || Array.isArray(message)) return message;
  const { kind } = message as { kind?: unknown };
  if (typeof kind !== 'string' || !isServiceFrame({ kind })) return message;
  return Object.fromEntries(
    Object.entries(message).map(([field, value]) => [field, bytesOf(value) ?? value]),
  );
}

/** Null if the value is not a byte string. */
function bytesOf(value: unknown): Uint8Array | null {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return null;
  const bytes: unknown[] = Object.values(value);
  const isByte = (byte: unknown) => Number.isInteger(byte) && (byte as number) >> 8 === 0;
  const isList = Object.keys(value).every((key, index) => key === String(index));
  return isList && bytes.every(isByte) ? Uint8Array.from(bytes as number[]) : null;
}
