/** Entry point for state files and atomic writes. */

export { ownersDisk } from './disk.ts';
export { type FileLayer, flushFolder, systemFiles } from './files.ts';
export { acquireIdentity, IdentityTaken, lockAddress } from './identity-lock.ts';
export { replaceFile, writeAtomically } from './replace-file.ts';
export { describeFileError } from './store-error.ts';
