/** Parses the commands of `roost ether`, one per line. */
import { durationAmbiguity, parseDuration } from '../../../src/common/duration.ts';
import { type ParseFailure, parseFailure, plainCommand } from '../pty/console.ts';
import { MAX_JAM_MS } from './noise.ts';

export type Command =
  | { readonly do: 'plug' | 'unplug'; readonly port: string }
  | { readonly do: 'jam'; readonly forMs: number }
  | { readonly do: 'loss'; readonly percent: number }
  | { readonly do: 'cut'; readonly one: string; readonly other: string }
  | { readonly do: 'heal' | 'stats' | 'help' | 'quit' };

export const HELP = [
  "unplug r2   unplug a member's radio, which removes its serial port",
  'plug r2     plug the radio in again',
  'jam 10s     jam the channel for 10 seconds',
  'loss 20     make each receiver lose 20 % of all frames at random',
  'cut r1 r2   cut the link between two members',
  'heal        restore all cut links',
  'stats       print frames, collisions, losses and channel utilization',
  'quit        remove the serial ports and exit',
].join('\n');

/** `names` are the valid member ids. */
export function parseCommand(line: string, names: readonly string[]): Command | ParseFailure {
  const [verb = '', ...args] = line.trim().split(/\s+/);
  switch (verb) {
    case 'plug':
    case 'unplug': {
      const [port] = args;
      if (args.length !== 1 || port === undefined)
        return parseFailure(`${verb} requires one member ID, for example: ${verb} r1`);
      return names.includes(port) ? { do: verb, port } : unknown(port, names);
    }
    case 'cut': {
      const [one, other] = args;
      if (args.length !== 2 || one === undefined || other === undefined || one === other)
        return parseFailure('cut requires two different member IDs, for example: cut r1 r2');
      const missing = args.find((word) => !names.includes(word));
      return missing === undefined ? { do: 'cut', one, other } : unknown(missing, names);
    }
    case 'jam':
      return jam(args);
    case 'loss': {
      const percent = /^\d+(\.\d+)?%?$/.test(args[0] ?? '') ? Number.parseFloat(args[0]!) : -1;
      if (args.length === 1 && percent >= 0 && percent <= 100) return { do: 'loss', percent };
      return parseFailure('loss requires a percentage from 0 to 100, for example: loss 20');
    }
    default:
      return plainCommand(['heal', 'stats', 'help', 'quit'], verb, args);
  }
}

function jam(args: readonly string[]): Command | ParseFailure {
  const text = args.join(' ');
  const forMs = parseDuration(text);
  if (forMs !== null && forMs <= MAX_JAM_MS) return { do: 'jam', forMs };
  return parseFailure(
    durationAmbiguity(text) ??
      `jam requires a duration of at most ${MAX_JAM_MS / 60_000} minutes, for example: jam 10s`,
  );
}

function unknown(name: string, names: readonly string[]): ParseFailure {
  return parseFailure(`unknown member '${name}'; use one of ${names.join(', ')}`);
}
