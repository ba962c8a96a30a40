import { expect, test } from 'vitest';
import { describeProgram } from '../../../../tools/flash/program/transfer.ts';

test('describeProgram names the files that are sent, or that a dry run would send', () => {
  const transfer = {
    version: '0123abcd',
    command: ['sh', 'drive.sh'],
    totalFiles: 2,
    totalBytes: 9000,
    changed: ['drive.sh'],
    files: [],
    bytes: 300,
    hasNewRequirements: false,
  };
  expect([
    describeProgram(transfer, false),
    describeProgram(transfer, true),
  ]).toMatchInlineSnapshot(`
    [
      "program 0123abcd (sh drive.sh): sending 1 of 2 files (300 B): drive.sh",
      "program 0123abcd (sh drive.sh): would send 1 of 2 files (300 B): drive.sh",
    ]
  `);
});
