/** Puts the member's docking rules in front of a library, without a process between them. */

import { FunctionProgram } from '../../hardware/program/function-program.ts';
import type { LibraryOrder, RobotFields } from '../../hardware/program/messages.ts';
import { readRobotLine } from '../../hardware/program/read-report.ts';
import type { Clock, Timer } from '../../src/runtime/ports.ts';

interface Ports {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
  warn(text: string): void;
}

/** `write` takes the library's lines, and `hear` gets what they mean to Roost. */
export function ruledProgram(
  ports: Ports,
  send: (order: LibraryOrder) => void,
  hear: (values: RobotFields) => void,
) {
  const rules = new FunctionProgram({
    ...ports,
    send: (order) => queueMicrotask(() => send(order)),
    onChange: (values) => hear(values),
    onNotice: ports.warn,
  });
  const write = (line: string): void =>
    queueMicrotask(() => {
      const reading = readRobotLine(line);
      if (reading.issue) throw new Error(`${line}: ${reading.issue.what}`);
      hear(rules.hear(reading.values, reading.bad));
    });
  return { rules, write };
}
