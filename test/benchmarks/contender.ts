/**
 * A robot process whose body moves instantly: `contender.ts eager|told robot ID -c FILE --trace
 * FILE`.
 *
 * An `eager` robot requests the pad again as soon as it has left. A `told` robot follows the lines
 * `want` and `leave` on stdin.
 */

import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { startInstantRobot } from './instant-robot.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    config: { type: 'string', short: 'c' },
    trace: { type: 'string' },
    set: { type: 'string', multiple: true },
  },
});
const [mode, , id] = positionals;
const robot = await startInstantRobot({
  id: id!,
  file: values.config!,
  set: values.set ?? [],
  trace: values.trace ?? null,
  eager: mode === 'eager',
});
if (mode === 'told')
  createInterface(process.stdin).on('line', (line) => {
    if (line === 'want') robot.want();
    if (line === 'leave') robot.leave();
  });
process.once('SIGINT', () => robot.stop('SIGINT'));
process.once('SIGTERM', () => robot.stop('SIGTERM'));
