/** Entry point for state files and atomic writes. */

export { type FileLayer, flushFolder, ownersDisk, systemFiles } from './disk.ts';
export { acquireIdentity, IdentityTaken, lockAddress } from './identity-lock.ts';
export { replaceFile, writeAtomically } from './replace-file.ts';
export { describeFileError } from './store-error.ts';
