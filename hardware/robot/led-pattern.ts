/**
 * Selects a robot's LED pattern. The body knows only its commands and dock state, not the phase.
 */

import type { BodyCommand, DockState } from '../../src/roles/index.ts';
import { LED_OF_PHASE, type LedPattern } from '../drivers/led-patterns.ts';

interface LedInput {
  readonly fault: string | null;
  readonly place: DockState;
  /** The last command. */
  readonly commanded: BodyCommand['do'] | null;
}

export function ledPattern({ fault, place, commanded }: LedInput): LedPattern {
  if (fault !== null) return LED_OF_PHASE.fault;
  switch (place) {
    case 'approaching':
      return LED_OF_PHASE.approaching;
    case 'leaving':
      return LED_OF_PHASE.leaving;
    case 'docked':
      return LED_OF_PHASE.charging;
    case 'away':
      return commanded === 'wait' || commanded === 'stop'
        ? LED_OF_PHASE.resting
        : LED_OF_PHASE.working;
  }
}
