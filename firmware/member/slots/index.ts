/** Entry point for robots without an id, which must claim a slot before they start. */

export { acquireSlot, giveUpSlot } from './acquire-slot.ts';
