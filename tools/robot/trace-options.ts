/** Validates `--trace` and `--trace-frames` for the commands that take both. */

import { usageError } from '../cli/errors.ts';

/** `--trace-frames` without `--trace` is a usage error. */
export function validateTraceOptions(options: {
  readonly trace?: string | undefined;
  readonly traceFrames?: boolean | undefined;
}): void {
  if (options.traceFrames && options.trace === undefined)
    throw usageError('--trace-frames requires --trace');
}
