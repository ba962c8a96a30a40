/**
 * The body of a WELCOME: four fields per answer. A lease report is encoded as one more answer, to
 * member 0 and with a reserved nonce (docs/inside/wire.md, "Bodies").
 */
import { type LeaseReport, MAX_PADS, type Message, type WelcomeAnswer } from '../protocol/index.ts';
import { type Codec, MAX_BOOT, Malformed } from './fields.ts';
import { packBlocked, unpackBlocked } from './marks.ts';

/** The report's nonce is this plus the version of the roster. Its boot has one bit for each pad. */
const REPORT_NONCE = 0xc1ea0000;
const MAX_VERSION = 0xfff;

function asAnswer(leases: LeaseReport, padCount: number): WelcomeAnswer {
  const { version } = leases;
  // A report has one bit for each pad, and no room for a mark beyond them.
  const packed = packBlocked(leases, padCount).filter((pad) => pad < MAX_PADS);
  const boot = packed.reduce((bits, pad) => bits | (1 << pad), 0);
  return { to: 0, nonce: REPORT_NONCE + Math.min(version, MAX_VERSION), boot, otherDisk: false };
}

function isReport({ to, nonce, otherDisk }: WelcomeAnswer): boolean {
  return to === 0 && !otherDisk && nonce >= REPORT_NONCE && nonce <= REPORT_NONCE + MAX_VERSION;
}

export const WELCOME_CODEC: Codec<Extract<Message, { kind: 'welcome' }>> = {
  number: 2,
  write: ({ answers, leases }, { pads }) =>
    (leases ? [...answers, asAnswer(leases, pads)] : answers).flatMap((answer) => [
      answer.to,
      answer.nonce,
      answer.boot,
      answer.otherDisk ? 1 : 0,
    ]),
  read(fields, bounds) {
    const answers: WelcomeAnswer[] = [];
    while (fields.left > 0)
      answers.push({
        to: fields.index(bounds.members),
        nonce: fields.uint(),
        boot: fields.uint(MAX_BOOT),
        otherDisk: fields.flag(),
      });
    const last = answers.at(-1);
    if (!last || answers.length < 2 || !isReport(last)) return { kind: 'welcome', answers };
    if (last.boot >= 2 ** MAX_PADS) throw new Malformed();
    const pads = [...Array(MAX_PADS).keys()].filter((pad) => last.boot & (1 << pad));
    const leases = { version: last.nonce - REPORT_NONCE, ...unpackBlocked(pads, bounds.pads) };
    return { kind: 'welcome', answers: answers.slice(0, -1), leases };
  },
};
