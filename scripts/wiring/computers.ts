/**
 * Outlines and sockets of the supported Raspberry Pi models, from their mechanical drawings. Units
 * are millimetres, and the header is at the top edge.
 */

import type { Box } from './geometry.ts';

/** A socket at the right or the lower edge, or the card's slot at the left one. */
export interface Socket {
  readonly edge: 'right' | 'bottom' | 'left';
  /** Of its middle, along the edge: from the left, or from the top. */
  readonly at: number;
  /** Along the edge, and into the board. */
  readonly width: number;
  readonly depth: number;
  readonly label: string;
  /** What goes in; null for what stays empty. */
  readonly use: string | null;
}

export interface Computer {
  readonly name: string;
  readonly title: string;
  readonly width: number;
  readonly height: number;
  /** Holes lie so far from the edges, and this far apart along the board. */
  readonly holesApart: number;
  readonly header: Box;
  readonly sockets: readonly Socket[];
}

const ARDUINO = 'Arduino (sensors, motors and relay)';
const RADIO = 'USB adapter for a radio module (not needed with Wi-Fi)';
const CARD = 'microSD';
const HEADER = { x: 7.1, y: 1, width: 50.8, height: 5.08 };

const card = (at: number): Socket => ({
  edge: 'left',
  at,
  width: 12,
  depth: 11,
  label: CARD,
  use: 'microSD card with 64-bit Raspberry Pi OS Lite and Roost',
});

const supply = (at: number, label: string, volts: string): Socket => ({
  edge: 'bottom',
  at,
  width: 9,
  depth: 6,
  label,
  use: `${volts} from the battery's step-down converter`,
});

const usb = (at: number, use: string): Socket => ({
  edge: 'right',
  at,
  width: 13.2,
  depth: 15,
  label: 'USB',
  use,
});

const ethernet = (at: number): Socket => ({
  edge: 'right',
  at,
  width: 16,
  depth: 19,
  label: 'Ethernet',
  use: null,
});

const video = (at: number, width: number, label = 'HDMI'): Socket => ({
  edge: 'bottom',
  at,
  width,
  depth: 7,
  label,
  use: null,
});

const LARGE = { width: 85, height: 56, holesApart: 58, header: HEADER } as const;

export const COMPUTERS: readonly Computer[] = [
  {
    name: 'pi-zero-2-w',
    title: 'Raspberry Pi Zero 2 W',
    width: 65,
    height: 30,
    holesApart: 58,
    header: HEADER,
    sockets: [
      card(14),
      video(12.4, 11),
      {
        edge: 'bottom',
        at: 41.4,
        width: 8,
        depth: 5,
        label: 'USB',
        use: 'OTG adapter for the Arduino (add a hub for a radio module)',
      },
      { ...supply(54, 'power', '5.1 V, 2.5 A'), width: 8, depth: 5 },
    ],
  },
  {
    name: 'pi-3',
    title: 'Raspberry Pi 3 (B, B+)',
    ...LARGE,
    sockets: [
      card(28),
      supply(10.6, 'power', '5.1 V, 2.5 A'),
      video(32, 15),
      usb(9, ARDUINO),
      usb(27, RADIO),
      ethernet(45.75),
    ],
  },
  {
    name: 'pi-4',
    title: 'Raspberry Pi 4 B',
    ...LARGE,
    sockets: [
      card(28),
      supply(11.2, 'USB-C', '5.1 V, 3 A'),
      video(26, 7.5),
      video(39.5, 7.5),
      ethernet(10.25),
      usb(29, ARDUINO),
      usb(47, RADIO),
    ],
  },
  {
    name: 'pi-5',
    title: 'Raspberry Pi 5',
    ...LARGE,
    sockets: [
      card(28),
      supply(11.2, 'USB-C', '5.1 V, 5 A (or 3 A with usb_max_current_enable)'),
      video(25.8, 7.5),
      video(39.2, 7.5),
      usb(9, ARDUINO),
      usb(27, RADIO),
      ethernet(45.8),
    ],
  },
];
