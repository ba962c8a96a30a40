/** Which chip has which signature: those of boards that answer in this protocol (data sheets, "Signature Bytes"). */

const CHIPS: Readonly<Record<string, { readonly name: string; readonly fits: boolean }>> = {
  '1e950f': { name: 'ATmega328P', fits: true },
  '1e9514': { name: 'ATmega328', fits: true },
  '1e9516': { name: 'ATmega328PB', fits: true },
  '1e9307': { name: 'an ATmega8', fits: false },
  '1e930a': { name: 'an ATmega88', fits: false },
  '1e930f': { name: 'an ATmega88P', fits: false },
  '1e9406': { name: 'an ATmega168', fits: false },
  '1e940b': { name: 'an ATmega168P', fits: false },
  '1e9587': { name: 'an ATmega32U4', fits: false },
  '1e9609': { name: 'an ATmega644', fits: false },
  '1e9703': { name: 'an ATmega1280', fits: false },
  '1e9705': { name: 'an ATmega1284P', fits: false },
  '1e9801': { name: 'an ATmega2560', fits: false },
};

/** `name` can stand in a sentence. `fits`: it runs firmware for the ATmega328P. */
export function chipOf(signature: Uint8Array): { readonly name: string; readonly fits: boolean } {
  const hex = Buffer.from(signature).toString('hex');
  const known = CHIPS[hex];
  const spaced = hex.replace(/..(?=.)/g, '$& ');
  if (known === undefined) return { name: `a chip with the signature ${spaced}`, fits: false };
  return known.fits ? known : { ...known, name: `${known.name} (signature ${spaced})` };
}
