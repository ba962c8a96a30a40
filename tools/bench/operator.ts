/** The operator at this process's own streams, and the changes to their swarm file. */

import { PassThrough, type Readable } from 'node:stream';
import { configuredLeaveMs } from '../../firmware/body/index.ts';
import {
  configError,
  expandIds,
  loadSwarm,
  type Path,
  type SwarmConfig,
  shownPath,
  valueAt,
} from '../../firmware/config/index.ts';
import { ConfigError, swarmCommand } from '../../firmware/index.ts';
import type { Pose } from '../../hardware/ros2/board.ts';
import { confirmation } from '../cli/confirm.ts';
import { say, warn } from '../cli/say.ts';
import { Editor } from '../swarm-file/editor.ts';
import { type SavedPose, savePose } from './record/save-pose.ts';
import type { BenchOptions, Operator } from './request.ts';
import { recommendedLeaveMs } from './trial/wording.ts';

export class LocalOperator implements Operator {
  readonly isPresent = process.stdin.isTTY === true && process.stderr.isTTY === true;
  private readonly options: BenchOptions;
  /** Null on a flashed board, which has only a copy that the next flash replaces. */
  private readonly original: SwarmConfig | null;
  private commands: PassThrough | null = null;

  constructor(options: BenchOptions, original: SwarmConfig | null) {
    this.options = options;
    this.original = original;
  }

  input(): Readable {
    this.commands ??= process.stdin.pipe(new PassThrough());
    return this.commands;
  }

  write(text: string): void {
    process.stdout.write(text);
  }

  async confirm(statement: string): Promise<boolean> {
    const { commands } = this;
    if (commands) process.stdin.unpipe(commands);
    const isConfirmed = await confirmation()({ statement });
    if (commands) process.stdin.pipe(commands);
    return isConfirmed;
  }

  async savePose(pad: string | null, pose: Pose): Promise<SavedPose> {
    const { original, options } = this;
    if (original === null) return { robots: [], warnings: [notSaved('the pose', options.id)] };
    const saved = savePose(original, options.id, pad, pose);
    if (!options.json)
      this.write(
        `Saved for ${saved.robots.join(', ')} in ${shownPath(original.file)}. Update any copies of that file.\n`,
      );
    return saved;
  }

  /** Never lowers the value, which may allow for a worse day than that of the test. */
  async offerLeaveMs(measuredMs: number): Promise<void> {
    const { id, save, yes, json } = this.options;
    if (!save && (!this.isPresent || yes || json)) return;
    if (this.original === null) return save ? say(notSaved('leaveMs', id)) : undefined;
    const leaveMs = recommendedLeaveMs(measuredMs);
    const file = shownPath(this.original.file);
    try {
      // The values of --set are not in the file.
      const config = loadSwarm(this.original.file, { member: id });
      if ((configuredLeaveMs(config, id) ?? 0) >= leaveMs) return;
      const offer = `the bench can set leaveMs: ${leaveMs} for ${id} in ${file}`;
      if (!save && !(await this.confirm(offer))) return;
      saveLeaveMs(config, id, leaveMs);
      const flash = swarmCommand('flash', '--all', { config: file });
      say(`saved leaveMs: ${leaveMs}; to update the boards, run: ${flash}`);
    } catch (error) {
      if (save || !(error instanceof ConfigError)) throw error;
      warn(error.message);
    }
  }
}

function notSaved(what: string, id: string): string {
  return `${what} is not saved, because this board has only a copy of the swarm file; run the bench on your computer with --ssh, or enter it under the board of ${id} in the original, and flash again`;
}

/**
 * The value also applies to the robots that share this one's entry or anchor. Throws ConfigError and
 * leaves the file unchanged on any problem.
 */
export function saveLeaveMs(config: SwarmConfig, id: string, leaveMs: number): void {
  const editor = new Editor(shownPath(config.file));
  const at = boardPath(editor, config.zone, id);
  const fix = `set leaveMs: ${leaveMs} manually`;
  if (at === null || !editor.setShared([...at, 'leaveMs'], leaveMs))
    throw configError(editor.path, `cannot edit the board of ${id}`, fix);
  editor.validate(config, `leaveMs: ${leaveMs}`);
  editor.save();
}

function boardPath(editor: Editor, zone: string, id: string): Path | null {
  const path = editor.pathIn(zone, 'robots');
  const robots = editor.get(path);
  // Identical robots share one entry.
  if (!Array.isArray(robots)) return [...path, 'board'];
  const { list, written } = expandIds(robots, path);
  const index = written[list.findIndex((robot) => String(valueAt(robot, ['id'])) === id)];
  return index === undefined ? null : [...path, index, 'board'];
}
