/**
 * Prepares a swarm or board file for a report. The file may be invalid, so this does not load it.
 * Comments, unknown settings, notification targets and the arguments of programs are left out.
 */

import { parseDocument, stringify } from 'yaml';
import { boardSchemaJson, isMapping, schemaJson } from '../../../firmware/config/index.ts';
import { isPlainArgument, REDACTED, type Redactor } from '../../cli/redactor.ts';

const INTERPRETER = /^(python[\d.]*|node|bash|sh|env|ros2)$/;
/** As in `-p SECRET` and `-u user:SECRET`. */
const PASSWORD_ARGUMENT = /(?:^|\s)(?:-[pP] |(?:-u|--user) [^\s:]+:)["']?([^\s"']{4,})/g;
/** The keys of these mappings are IDs. */
const KEYED_BY_ID = /^(udp|docks|dockPoses)$/;

/** Teaches the redactor each value that it leaves out, and lists what the settings refer to. */
export class SettingsFilter {
  readonly secretFiles = new Set<string>();
  readonly boardFiles = new Set<string>();
  readonly keyVariables = new Set<string>();
  private readonly redactor: Redactor;
  private readonly known = new Set<string>();

  constructor(redactor: Redactor) {
    this.redactor = redactor;
    for (const schema of [schemaJson(), boardSchemaJson('robot'), boardSchemaJson('pad')])
      JSON.parse(schema, (key, value) => {
        if (key === 'properties') for (const name of Object.keys(value)) this.known.add(name);
        return value;
      });
  }

  /** `path` is the position of `text` in the swarm file. Null if the text is not valid YAML. */
  filter(text: string, path: readonly string[] = []): string | null {
    const document = parseDocument(text, { merge: true, logLevel: 'silent' });
    try {
      const value = this.filterValue(document.toJS(), path);
      if (document.errors.length === 0) return stringify(value, { lineWidth: 0 });
    } catch {
      // An alias is unresolved or circular.
    }
    this.redactor.learn(text);
    return null;
  }

  private filterValue(value: unknown, path: readonly string[]): unknown {
    const isCommand = ['program', 'run'].includes(path.at(-1) ?? '');
    if (isCommand && value && !isMapping(value))
      return this.filterCommand([value].flat().join(' '));
    if (Array.isArray(value)) return value.map((item) => this.filterValue(item, path));
    if (isMapping(value))
      return Object.fromEntries(
        Object.entries(value).map(([key, item]) => [key, this.filterValue(item, [...path, key])]),
      );
    if (value === null || typeof value === 'boolean') return value;
    const text = String(value);
    this.redactor.learn(text);
    this.noteReference(text, path);
    if (this.isPublic(text, path)) return value;
    this.remember(text);
    return REDACTED;
  }

  private remember(text: string): void {
    // A short value is usually a small number or an ID, which logs are full of.
    for (const part of text.split('%id')) if (part.trim().length > 3) this.redactor.add(part);
    this.redactor.addWords(text);
    for (const [, password] of text.matchAll(PASSWORD_ARGUMENT)) this.redactor.add(password!);
  }

  private filterCommand(command: string): string {
    const words = command.trim().split(/\s+/);
    const end = words.findIndex(
      (word) => word.startsWith('-') || !(INTERPRETER.test(word) || isPlainArgument(word)),
    );
    if (end === -1) return command;
    const hidden = words.slice(end).join(' ');
    this.remember(hidden);
    return [...words.slice(0, end), REDACTED].join(' ');
  }

  private noteReference(text: string, path: readonly string[]): void {
    const setting = path.slice(-2).join('.');
    if (isSecretFile(setting)) this.secretFiles.add(text);
    if (setting === 'board.file') this.boardFiles.add(text);
    if (setting === 'key.env') this.keyVariables.add(text);
  }

  private isPublic(text: string, path: readonly string[]): boolean {
    const setting = path.slice(-2).join('.');
    const key = path.at(-1) ?? '';
    // Users sometimes write the secret itself in place of its location.
    if (isSecretFile(setting)) return isPlainArgument(text) || /\.(key|password|url)$/.test(text);
    if (setting === 'key.env') return /^[A-Z_]+$/.test(text);
    if (/^(notify|url|command|key)$/.test(key) || path.includes('notify')) return false;
    if (/^(mqtt|broker|bridge|ros2)$/.test(key)) return /^\w+:\/\/\S+$/.test(text);
    const isKnown = (name: string, at: number): boolean =>
      this.known.has(name) ||
      /^\d+$/.test(name) ||
      path[at - 1] === 'zones' ||
      KEYED_BY_ID.test(path[at - 1] ?? '');
    return path.length > 0 && path.every(isKnown);
  }
}

function isSecretFile(setting: string): boolean {
  return /^key\.file$|(password|url)File$/.test(setting);
}
