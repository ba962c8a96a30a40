/** A pad's fault and alarm messages, each with a suggested fix. */

export const PAD_MESSAGES = {
  noDeadMan:
    'this pad has no dead-man switch to cut power if Roost stops; set deadMan to firmware or pulse in the board file',
  notYet: 'the board has not responded yet',
  unread: (pins: readonly string[]) =>
    `the board has not reported the level of ${pins.join(' and ')}; check its firmware`,
  welded:
    'the relay does not open, and its contacts may be welded; unplug the charger and replace the relay',
  silent:
    'the relay was switched on, but its feedback shows it open; check the relay, its wiring and its feedback contact',
  leak: (amps: number) =>
    `${amps.toFixed(1)} A is flowing although the relay is open; unplug the charger, and check the relay and the current sensor`,
  over: (amps: number, maxAmps: number) =>
    `overcurrent: ${amps.toFixed(1)} A exceeds the limit of ${maxAmps} A; check the pad and the robot for a short circuit`,
  under: (amps: number) =>
    `power is on, but only ${amps.toFixed(2)} A is flowing; unless the battery is full, check the contacts and the contact sensor`,
  flapping:
    "the pad's contact keeps opening and closing; clean the contacts and check the robot's position",
  tripped:
    "the board's dead-man switch cut the power because Roost froze or the connection was too slow",
} as const;
