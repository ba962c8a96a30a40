/** Traces of releases up to 0.6.0 record some facts as the wire has them, without named fields. */
import { type Message, packAttempt, unpackAttempt } from '../../src/protocol/index.ts';
import {
  packAgreement,
  packBlocked,
  unpackAgreement,
  unpackBlocked,
} from '../../src/wire/marks.ts';

/** Returns the message as a receiver decodes it today. Anything invalid stays as it is. */
export function withNamedFields<Value>(value: Value, padCount: number): Value | Message {
  try {
    return convert(value as Message, padCount);
  } catch {
    return value;
  }
}

function convert(message: Message, padCount: number): Message {
  switch (message.kind) {
    case 'enter':
    case 'admit':
    case 'refuse':
      return { ...message, ...unpackAttempt(packAttempt(message)) };
    case 'have':
      return { ...message, ...unpackAgreement(packAgreement(message)) };
    case 'present':
      return { kind: 'present', ...unpackBlocked(packBlocked(message, padCount), padCount) };
    case 'welcome': {
      const { leases } = message;
      if (!leases) return message;
      const blocked = unpackBlocked(packBlocked(leases, padCount), padCount);
      return { ...message, leases: { version: leases.version, ...blocked } };
    }
    default:
      return message;
  }
}
