import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type FileLayer, systemFiles } from '../../../firmware/store/disk.ts';
import { openFileStore } from '../../../firmware/store/file-store.ts';
import { StoreError } from '../../../firmware/store/store-error.ts';
import { storeContract } from '../../contracts/store.ts';
import { normalize, thrownBy } from '../../support/messages.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';
import { numberOf, stateOf } from './counted-state.ts';

const scratch = scratchFolder();
let folders = 0;
const noError = (message: string | null) => {
  if (message !== null) throw new Error(message);
};
const bytes = (...values: number[]) => Uint8Array.from(values);

let folder: string;
let reported: (string | null)[];
beforeEach(() => {
  folder = join(scratch, `state-${folders++}`);
  reported = [];
});
const onError = (message: string | null) => void reported.push(message);

function open(options: Partial<Parameters<typeof openFileStore>[0]> = {}) {
  return openFileStore({ folder, id: 'r1', onError: noError, ...options });
}

storeContract('the file store', () => {
  const store = open();
  return { store, durable: () => open().load(), close: () => store.close() };
});

/** Writes down each operation; `fail` may throw instead of it. */
function watchedFiles(fail: (operation: string) => void = () => {}) {
  const operations: string[] = [];
  const watch = async <T>(operation: string, run: () => Promise<T>): Promise<T> => {
    operations.push(operation);
    fail(operation);
    return run();
  };
  const name = (path: string) =>
    path
      .split('/')
      .at(-1)!
      .replace(/^state-\d+$/, 'folder');
  const files: FileLayer = {
    async open(path, flags, mode) {
      const file = await watch(`open ${name(path)}`, () => systemFiles.open(path, flags, mode));
      return {
        writeFile: (data) => watch(`write ${name(path)}`, () => file.writeFile(data)),
        sync: () => watch(`sync ${name(path)}`, () => file.sync()),
        close: () => file.close(),
      };
    },
    rename: (from, to) =>
      watch(`rename ${name(from)} ${name(to)}`, () => systemFiles.rename(from, to)),
  };
  return { files, operations };
}

function diskError(code: string): Error {
  return Object.assign(new Error(`${code}: simulated`), { code });
}

describe('a save', () => {
  test('writes, syncs and renames before it resolves', async () => {
    const { files, operations } = watchedFiles();
    const store = open({ files });
    await store.save(bytes(1));
    expect(operations).toEqual([
      'open r1.state.tmp',
      'write r1.state.tmp',
      'sync r1.state.tmp',
      'rename r1.state.tmp r1.state',
      'open folder',
      'sync folder',
    ]);
  });

  test('is combined with all others that wait', async () => {
    const { files, operations } = watchedFiles();
    const store = open({ files });
    await Promise.all(Array.from({ length: 100 }, (_, i) => store.save(bytes(i))));
    expect(operations.filter((operation) => operation.startsWith('write'))).toHaveLength(2);
    expect(store.load()).toEqual(bytes(99));
  });

  test("ignores a killed process's temporary file", async () => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'r1.state.tmp'), 'half a sta');
    const store = open();
    expect(store.load()).toBeNull();
    await store.save(bytes(7));
    expect(store.load()).toEqual(bytes(7));
    expect(existsSync(join(folder, 'r1.state.tmp'))).toBe(false);
  });

  test("does not touch another member's state in the folder", async () => {
    const [a, b] = ['r1', 'r2'].map((id) => open({ id }));
    await Promise.all([a!.save(bytes(1)), b!.save(bytes(2))]);
    expect([a!.load(), b!.load()]).toEqual([bytes(1), bytes(2)]);
  });
});

describe('a state with a checksum', () => {
  const isIntact = (state: Uint8Array) => state.length === stateOf(0).length;
  const TORN = stateOf(2).slice(0, 100);
  const leave = (state: Uint8Array | null, draft: Uint8Array) => {
    mkdirSync(folder);
    if (state) writeFileSync(join(folder, 'r1.state'), state);
    writeFileSync(join(folder, 'r1.state.tmp'), draft);
  };

  test('takes one flush for each save after the first', async () => {
    const { files, operations } = watchedFiles();
    const store = open({ files, isIntact });
    for (const number of [1, 2, 3]) await store.save(stateOf(number));
    expect(operations.filter((operation) => operation.startsWith('sync'))).toEqual([
      'sync r1.state.tmp',
      'sync folder',
      'sync r1.state.tmp',
      'sync r1.state.tmp',
    ]);
    expect(readFileSync(store.path).equals(stateOf(3))).toBe(true);
  });

  test.each([
    [
      'is taken from the temporary file if its renaming was lost',
      stateOf(1),
      stateOf(2),
      stateOf(2),
    ],
    ['ignores a torn temporary file', stateOf(1), TORN, stateOf(1)],
    ['stays damaged despite a temporary file', TORN, stateOf(3), TORN],
    ['stays missing despite a temporary file', null, stateOf(3), null],
  ])('%s', (_, state, draft, expected) => {
    leave(state, draft);
    expect(open({ isIntact }).load()).toEqual(expected);
  });

  test('is not read from a device in place of the temporary file', () => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'r1.state'), stateOf(1));
    symlinkSync('/dev/full', join(folder, 'r1.state.tmp'));
    expect(open({ isIntact }).load()).toEqual(stateOf(1));
  });

  test('that was loaded from the temporary file survives an interrupted save', async () => {
    leave(stateOf(1), stateOf(2));
    const { files } = watchedFiles((operation) => {
      if (operation.startsWith('write')) throw diskError('EIO');
    });
    const store = open({ files, isIntact, onError });
    store.load();
    const saving = store.save(stateOf(3)).then(null, (error) => error);
    await store.close();
    expect(await saving).toBeInstanceOf(StoreError);
    expect(open({ isIntact }).load()).toEqual(stateOf(2));
  });
});

describe('when the disk fails', () => {
  test.each([
    ['open r1.state.tmp', 'EROFS'],
    ['write r1.state.tmp', 'ENOSPC'],
    ['sync r1.state.tmp', 'EIO'],
    ['rename r1.state.tmp r1.state', 'EACCES'],
    ['sync folder', 'EIO'],
  ])('at "%s" by %s: told, retried, and resolved at last', async (operation, code) => {
    let failures = 0;
    const { files } = watchedFiles((next) => {
      if (next === operation && failures < 3) {
        failures += 1;
        throw diskError(code);
      }
    });
    const store = open({ onError, files, firstRetryMs: 5 });
    await store.save(bytes(5));
    expect(failures).toBe(3);
    expect(store.load()).toEqual(bytes(5));
    // Once, not at each retry; and an all-clear.
    expect(reported).toEqual([expect.stringContaining(code), null]);
    expect(normalize(reported[0], { folder })).toMatchSnapshot();
  });

  test('retries back off from the first wait to ten times that', async () => {
    let tries = 0;
    const { files } = watchedFiles((operation) => {
      if (operation.startsWith('write') && ++tries < 9) throw diskError('ENOSPC');
    });
    const timers = vi.spyOn(globalThis, 'setTimeout');
    onTestFinished(() => timers.mockRestore());
    const store = open({ onError, files, firstRetryMs: 10 });
    await store.save(bytes(1));
    const waits = timers.mock.calls.map(([, delayMs]) => delayMs);
    expect(waits).toEqual([10, 20, 40, 80, 100, 100, 100, 100]);
  });

  test('the retry writes the newest save', async () => {
    let full = true;
    const { files, operations } = watchedFiles((operation) => {
      if (full && operation.startsWith('write')) throw diskError('ENOSPC');
    });
    const store = open({ onError, files, firstRetryMs: 10 });
    const order: string[] = [];
    const failures = () => operations.filter((operation) => operation.startsWith('write')).length;
    const saves = [store.save(bytes(1)).then(() => order.push('first'))];
    await until('the first retry', () => failures() >= 2);
    saves.push(store.save(bytes(2)).then(() => order.push('second')));
    const before = failures();
    await until('another retry', () => failures() > before);
    expect(order).toEqual([]);
    full = false;
    await Promise.all(saves);
    expect(order).toEqual(['first', 'second']);
    expect(store.load()).toEqual(bytes(2));
  });

  test('the retry includes a save from during the failed write', async () => {
    let failures = 0;
    const { files } = watchedFiles((operation) => {
      if (operation.startsWith('write') && failures++ === 0) throw diskError('EIO');
    });
    const store = open({ onError, files, firstRetryMs: 5 });
    await Promise.all([store.save(bytes(1)), store.save(bytes(2))]);
    expect(store.load()).toEqual(bytes(2));
  });

  test('close tries once more, then rejects what is not durable', async () => {
    const { files } = watchedFiles((operation) => {
      if (operation.startsWith('write')) throw diskError('ENOSPC');
    });
    // The wait for the next try never ends here: closing must not need it.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const store = open({ onError, files });
    const save = store.save(bytes(1));
    const outcome = expect(save).rejects.toThrow('ENOSPC');
    await until('the retry is scheduled', () => vi.getTimerCount() > 0);
    await store.close();
    await outcome;
    await expect(store.save(bytes(2))).rejects.toBeInstanceOf(StoreError);
  });

  test('close waits for a save in progress', async () => {
    const store = open();
    const saves = [store.save(bytes(1)), store.save(bytes(2))];
    await store.close();
    expect(store.load()).toEqual(bytes(2));
    await Promise.all(saves);
  });
});

describe('a state that cannot be read', () => {
  test('is distinguished from a missing one', () => {
    mkdirSync(join(folder, 'r1.state'), { recursive: true });
    const store = open();
    expect(() => store.load()).toThrow(StoreError);
    expect(
      normalize(
        thrownBy(() => store.load()),
        { folder },
      ),
    ).toMatchInlineSnapshot(
      `"StoreError: cannot load <folder>/r1.state: it is a directory, not a file (EISDIR); move or rename that directory"`,
    );
  });

  test('a folder that cannot be created is an error too', () => {
    const file = join(scratch, 'a-file');
    writeFileSync(file, '');
    expect(normalize(thrownBy(() => open({ folder: join(file, 'state') })))).toMatchInlineSnapshot(
      `"StoreError: cannot create the directory <scratch>/a-file/state: part of the path is a file, not a directory (ENOTDIR); move that file, or set state to a different directory"`,
    );
    expect(normalize(thrownBy(() => open({ folder: file })))).toMatchInlineSnapshot(
      `"StoreError: cannot create the directory <scratch>/a-file: a file with that name already exists (EEXIST); move that file, or set state to a different directory"`,
    );
  });
});

test('only the owner can read the state', async () => {
  const store = open();
  await store.save(bytes(1));
  const modes = spawnSync('stat', ['-c', '%a', folder, store.path], { encoding: 'utf8' });
  expect(modes.stdout).toBe('700\n600\n');
});

/** A file system of 64 KiB, or null where this user may not mount one. */
function tinyDisk(): { folder: string; dispose(): void } | null {
  const folder = join(scratch, 'tiny');
  mkdirSync(folder);
  const mount = spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', folder]);
  if (mount.status !== 0) return null;
  return { folder, dispose: () => spawnSync('umount', ['-l', folder]) };
}

test('a full disk is reported and keeps the old state, and the save succeeds once there is space', async () => {
  const disk = tinyDisk();
  // Without the right to mount, a file layer plays the full disk.
  folder = disk?.folder ?? folder;
  const filler = join(folder, 'filler');
  const { files } = watchedFiles((operation) => {
    if (disk === null && existsSync(filler) && operation.startsWith('write')) {
      throw diskError('ENOSPC');
    }
  });
  try {
    const store = open({ onError, files, firstRetryMs: 20 });
    await store.save(stateOf(1));

    spawnSync('dd', ['if=/dev/zero', `of=${filler}`, 'bs=4k', 'count=64']);
    let resolved = false;
    const save = store.save(stateOf(2)).then(() => {
      resolved = true;
    });
    await until('the trouble is told', () => reported.length > 0);
    expect(reported).toEqual([expect.stringMatching(/r1\.state.*ENOSPC/)]);
    await sleep(100);
    expect(resolved).toBe(false);
    expect(numberOf(store.load()!)).toBe(1);

    rmSync(filler);
    await save;
    expect(numberOf(store.load()!)).toBe(2);
    expect(reported.at(-1)).toBeNull();
  } finally {
    disk?.dispose();
  }
});

test('a deleted folder is reported with a fix', async () => {
  const store = open({ onError, firstRetryMs: 20 });
  rmSync(folder, { recursive: true });
  const save = store.save(bytes(1));
  await until('the trouble is told', () => reported.length > 0);
  expect(normalize(reported[0], { folder })).toMatchInlineSnapshot(
    `"cannot save <folder>/r1.state: the directory no longer exists (ENOENT); create it again, or restart Roost to recreate it"`,
  );
  mkdirSync(folder);
  await save;
  expect(reported.at(-1)).toBeNull();
});
