/** Separate from format.ts, so that only a robot's panel loads these texts. */
export { requestText } from '../../src/runtime/request-text.ts';
