/** Writes a robot's `leaveMs` into the swarm file. Everything else in the file stays as it is. */

import {
  configError,
  expandIds,
  type Path,
  type SwarmConfig,
  shownPath,
  valueAt,
} from '../../../firmware/config/index.ts';
import { withValue } from '../../swarm-file/append-entry.ts';
import { loadEdited, parsed, readEditable, write } from '../../swarm-file/edit-file.ts';

/**
 * The value also applies to the robots that share this one's entry or anchor. Throws ConfigError and
 * leaves the file unchanged on any problem.
 */
export function saveLeaveMs(config: SwarmConfig, id: string, leaveMs: number): void {
  const path = shownPath(config.file);
  const { mark, text } = readEditable(path);
  const value = parsed(text, path);
  const at = boardPath(value, config.zone, id);
  const edited = at && withLeaveMs(text, at, valueAt(value, at), leaveMs);
  if (edited === null)
    throw configError(path, `cannot edit the board of ${id}`, `set leaveMs: ${leaveMs} manually`);
  loadEdited(path, config, mark + edited, `leaveMs: ${leaveMs}`);
  write(path, mark + edited);
}

function withLeaveMs(text: string, at: Path, board: unknown, leaveMs: number): string | null {
  const whole = { ...(board as object), leaveMs };
  const edited = withValue(text, [...at, 'leaveMs'], leaveMs);
  // A new mapping would replace the board that a merge key supplies.
  const keys = Object.keys((edited && valueAt(parsed(edited, ''), at)) ?? {});
  return keys.length === Object.keys(whole).length ? edited : withValue(text, at, whole);
}

function boardPath(file: unknown, zone: string, id: string): Path | null {
  const inZone = ['zones', zone, 'robots'];
  const path = valueAt(file, inZone) === undefined ? ['robots'] : inZone;
  const robots = valueAt(file, path);
  // Identical robots share one entry.
  if (!Array.isArray(robots)) return [...path, 'board'];
  const { list, written } = expandIds(robots, path);
  const index = written[list.findIndex((robot) => String(valueAt(robot, ['id'])) === id)];
  return index === undefined ? null : [...path, index, 'board'];
}
