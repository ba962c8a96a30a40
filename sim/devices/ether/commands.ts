/** Parses the commands of `roost ether`, one per line. */
import { durationAmbiguity, parseDuration } from '../../../src/runtime/duration.ts';
import { MAX_JAM_MS } from './noise.ts';

export type Command =
  | { readonly do: 'plug' | 'unplug'; readonly port: string }
  | { readonly do: 'jam'; readonly forMs: number }
  | { readonly do: 'loss'; readonly percent: number }
  | { readonly do: 'cut'; readonly one: string; readonly other: string }
  | { readonly do: 'stats' }
  | { readonly do: 'heal' | 'help' | 'quit' };

/** A line that failed to parse, with the error and a hint. */
interface ParseFailure {
  readonly do: 'none';
  readonly wrong: string;
}

export const HELP = [
  'unplug r2   pull the radio out: its port hangs up',
  'plug r2     put it in again',
  'jam 10s     noise for ten seconds: nobody hears anything',
  'loss 20     a receiver loses 20 % of all packets, by chance',
  'cut r1 r2   these two no longer hear each other',
  'heal        all cut links are there again',
  'stats       frames, collisions, losses, share of air time',
  'quit        remove the ports and end',
].join('\n');

/** `names` are the valid member ids. */
export function parseCommand(line: string, names: readonly string[]): Command | ParseFailure {
  const [verb = '', ...args] = line.trim().split(/\s+/);
  switch (verb) {
    case 'plug':
    case 'unplug': {
      const [port] = args;
      if (args.length !== 1 || port === undefined)
        return parseFailure(`${verb} wants the id of a member`);
      return names.includes(port) ? { do: verb, port } : unknown(port, names);
    }
    case 'cut': {
      const [one, other] = args;
      if (args.length !== 2 || one === undefined || other === undefined || one === other) {
        return parseFailure('cut wants the ids of two members: cut r1 r2');
      }
      const missing = args.find((word) => !names.includes(word));
      return missing === undefined ? { do: 'cut', one, other } : unknown(missing, names);
    }
    case 'jam':
      return jam(args);
    case 'loss': {
      const percent = /^\d+(\.\d+)?%?$/.test(args[0] ?? '') ? Number.parseFloat(args[0]!) : -1;
      if (args.length === 1 && percent >= 0 && percent <= 100) return { do: 'loss', percent };
      return parseFailure('loss wants a share from 0 to 100 percent: loss 20');
    }
    case 'heal':
    case 'stats':
    case 'help':
    case 'quit':
      return args.length === 0 ? { do: verb } : parseFailure(`${verb} stands alone`);
    default:
      return parseFailure(`there is no command '${verb}'; help lists them`);
  }
}

function jam(args: readonly string[]): Command | ParseFailure {
  const text = args.join(' ');
  const forMs = parseDuration(text);
  if (forMs !== null && forMs <= MAX_JAM_MS) return { do: 'jam', forMs };
  return parseFailure(
    durationAmbiguity(text) ?? `jam wants a time of up to ${MAX_JAM_MS / 60_000}m: jam 10s`,
  );
}

function unknown(name: string, names: readonly string[]): ParseFailure {
  return parseFailure(`there is no member '${name}'; there are ${names.join(', ')}`);
}

function parseFailure(what: string): ParseFailure {
  return { do: 'none', wrong: what };
}
