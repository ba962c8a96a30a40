/** Loads a swarm file with some lines in place of good ones, or returns the error about it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { loadSwarm } from '../../../firmware/config/load.ts';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { scratchFolder } from '../../support/scratch.ts';

export type Lines = Readonly<Record<string, string>>;

const LINES: Lines = {
  swarm: 'swarm: orchard',
  zone: 'zone: east',
  key: 'key: { file: ./swarm.key }',
  radio: 'radio: { mqtt: "mqtt://localhost:1883" }',
  robots:
    'robots:\n  - { id: r1, rank: 1, board: virtual }\n  - { id: r2, rank: 2, board: virtual }',
  pads: 'pads:\n  - { id: p1, board: virtual }',
};

/** A good file with some lines in place of its own. */
export function withLines(changes: Lines): string {
  return `${Object.values({ ...LINES, ...changes }).join('\n')}\n`;
}

/** The message of the ConfigError that `act` throws, with paths relative to `folder`, or `nothing`. */
export function refusalOf(act: () => unknown, folder?: string): string {
  try {
    act();
  } catch (error) {
    expect(error).toBeInstanceOf(ConfigError);
    const { message } = error as Error;
    return folder === undefined ? message : message.replaceAll(`${folder}/`, '');
  }
  return 'nothing';
}

/** Each case, followed by what is reported about it. */
export function transcript(cases: readonly string[], report: (one: string) => string): string {
  return `\n${cases.map((one) => `${one}\n${report(one)}\n`).join('')}`;
}

/** Call it where tests are described. `usual` replaces lines in every file of `load` and `errorOf`. */
export function complaints(usual: Lines = {}) {
  const folder = scratchFolder();
  const file = join(folder, 'swarm.yaml');
  const refusal = (act: () => unknown): string => refusalOf(act, folder);
  const loadText = (text: string | Uint8Array, set: string[] = []) => {
    writeFileSync(file, text);
    return loadSwarm(file, { set, env: {} });
  };
  const load = (lines: Lines = {}, set: string[] = []) =>
    loadText(withLines({ ...usual, ...lines }), set);
  const errorOf = (lines: Lines, set: string[] = []): string => refusal(() => load(lines, set));
  return {
    ...{ folder, file, refusal, loadText, load, errorOf },
    /** The error about a file with this text. */
    complaint: (text: string, set: string[] = []) => refusal(() => loadText(text, set)),
    /** With one line of a good file replaced or added. */
    about: (line: string, set: string[] = []) => errorOf({ [line.split(':')[0]!]: line }, set),
    aboutSet: (...set: string[]) => errorOf({}, set),
  };
}
