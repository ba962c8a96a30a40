import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DeploymentRecord, readRecord, recordPath } from '../../../../tools/swarm-file/record.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();
const R1 = { swarm: 'farm', id: 'r1' };

function recordOf(...versions: string[]): DeploymentRecord {
  const record = new DeploymentRecord();
  for (const version of versions) record.settle(R1, new Map([['swarm.yaml', version]]));
  return record;
}

test('a merge conflict reads as both sides', () => {
  const [ours, theirs] = [recordOf('a1', 'b2'), recordOf('a1', 'c3')].map((one) => one.text());
  const record = new DeploymentRecord(`<<<<<<< HEAD\n${ours}=======\n${theirs}>>>>>>> main\n`);
  const isReplaced = (version: string) => record.hasReplaced(R1, 'swarm.yaml', version);
  expect(['a1', 'b2', 'c3', 'd4'].map((one) => [record.knows(one), isReplaced(one)])).toEqual([
    [true, true],
    [true, false],
    [true, false],
    [false, false],
  ]);
});

test('any damage around a line leaves that line readable', async () => {
  const junk = fc.string({ unit: 'binary' });
  const property = fc.property(junk, junk, (before, after) => {
    const record = new DeploymentRecord(`${before}\n${recordOf('a1', 'b2').text()}${after}`);
    expect(record.text()).toBe(recordOf('a1', 'b2').text());
  });
  await fc.assert(property);
});

test.each(['utf8', 'utf16le'] as const)(
  'a record in %s with a BOM and CRLF is read',
  (encoding) => {
    const file = join(mkdtempSync(join(scratch, 'folder-')), 'swarm.yaml');
    const text = recordOf('a1').text();
    writeFileSync(recordPath(file), `\uFEFF${text.replaceAll('\n', '\r\n')}`, encoding);
    expect(readRecord(file).text()).toBe(text);
  },
);

test('a line keeps the current version and the last ten that it replaced', () => {
  const versions = Array.from({ length: 30 }, (_, at) => `${at}`);
  const record = recordOf(...versions);
  expect(versions.filter((version) => record.knows(version))).toEqual(versions.slice(-11));
});

test("a template gives new members an address, and a member's own address overrides it", () => {
  const written = new DeploymentRecord('farm/r4 ssh=-v');
  written.setAddress(R1, 'pi@%id.local');
  for (const id of ['r2', 'r3']) written.setAddress({ ...R1, id }, 'me@bench');
  const record = new DeploymentRecord(written.text());
  const addresses = ['r1', 'r2', 'r3', 'r4'].map((id) => record.addressOf({ ...R1, id }));
  expect(addresses).toEqual(['pi@r1.local', 'pi@r2.local', 'me@bench', 'pi@r4.local']);
  expect(record.addressOf({ swarm: 'other', id: 'r1' })).toBeNull();
});
