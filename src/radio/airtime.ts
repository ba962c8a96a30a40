/** Time-on-air formulas for each kind of radio. */

export type Airtime = LoraAirtime | BitAirtime;

/** LoRa modulation parameters, as on an SX1272 or SX1276. */
export interface LoraAirtime {
  readonly kind: 'lora';
  /** 6 to 12. */
  readonly spreadingFactor: number;
  readonly bandwidthHz: number;
  /** 1 for 4/5 to 4 for 4/8. */
  readonly codingRate: number;
  readonly preambleSymbols: number;
  readonly implicitHeader: boolean;
  readonly crc: boolean;
  /** Low data rate optimization: fewer bits per symbol. Mandatory for symbols longer than 16 ms. */
  readonly lowDataRate: boolean;
}

/** Radios with a fixed bit rate: FSK modules and IEEE 802.15.4. */
interface BitAirtime {
  readonly kind: 'bits';
  readonly bitsPerSecond: number;
  /** Bytes that the radio adds on air: preamble, sync word, length and checksum. */
  readonly overheadBytes: number;
}

export function airtimeMs(airtime: Airtime, bytes: number): number {
  switch (airtime.kind) {
    case 'lora':
      return loraMs(airtime, bytes);
    case 'bits':
      return ((airtime.overheadBytes + bytes) * 8 * 1000) / airtime.bitsPerSecond;
  }
}

/** Time on air of a LoRa packet (Semtech SX1272/73 datasheet, section 4.1.1.7). */
function loraMs(radio: LoraAirtime, bytes: number): number {
  const symbolMs = loraSymbolMs(radio);
  const bits =
    8 * bytes -
    4 * radio.spreadingFactor +
    28 +
    (radio.crc ? 16 : 0) -
    (radio.implicitHeader ? 20 : 0);
  const bitsPerBlock = 4 * (radio.spreadingFactor - (radio.lowDataRate ? 2 : 0));
  const coded = Math.max(Math.ceil(bits / bitsPerBlock) * (radio.codingRate + 4), 0);
  return loraPreambleMs(radio) + (8 + coded) * symbolMs;
}

function loraSymbolMs({ spreadingFactor, bandwidthHz }: LoraAirtime): number {
  return (2 ** spreadingFactor * 1000) / bandwidthHz;
}

/**
 * The programmed preamble plus 4.25 sync symbols. After this a receiver is locked to the packet.
 */
export function loraPreambleMs(radio: LoraAirtime): number {
  return (radio.preambleSymbols + 4.25) * loraSymbolMs(radio);
}

/** Transfer time on a UART at 8N1: ten bits per byte. */
export function uartMs(bitsPerSecond: number, bytes: number): number {
  return (bytes * 10 * 1000) / bitsPerSecond;
}
