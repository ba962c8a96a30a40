/**
 * Delta debugging: reduces a failing list to a failing subset from which no single item can be
 * removed. It tries large chunks first, so a short cause takes few trials.
 */

/**
 * A subsequence of `items` that still `fails`, and from which no single item can be removed. The
 * algorithm is ddmin from Zeller & Hildebrandt, "Simplifying and Isolating Failure-Inducing Input"
 * (IEEE Transactions on Software Engineering 28(2), 2002).
 *
 * @param fails a deterministic test, which must be true for all `items` together
 * @throws RangeError if all `items` together do not fail
 */
export function ddmin<T>(items: readonly T[], fails: (subset: T[]) => boolean): T[] {
  let rest = [...items];
  if (!fails(rest)) throw new RangeError('cannot shrink an input that does not fail');
  if (fails([])) return [];
  let pieces = 2;
  while (rest.length >= 2) {
    const smaller = smallerPart(rest, pieces, fails);
    if (smaller) {
      rest = smaller.part;
      pieces = Math.max(2, smaller.pieces);
    } else if (pieces < rest.length) pieces = Math.min(rest.length, 2 * pieces);
    else break;
  }
  return rest;
}

/** A failing chunk or, if there is none, a failing complement of a chunk. */
function smallerPart<T>(
  items: readonly T[],
  pieces: number,
  fails: (subset: T[]) => boolean,
): { part: T[]; pieces: number } | null {
  const bounds = Array.from({ length: pieces + 1 }, (_, piece) =>
    Math.floor((piece * items.length) / pieces),
  );
  for (let piece = 0; piece < pieces; piece += 1) {
    const part = items.slice(bounds[piece], bounds[piece + 1]);
    if (part.length < items.length && fails(part)) return { part, pieces: 2 };
  }
  // With two chunks, each complement is the other chunk.
  if (pieces === 2) return null;
  for (let piece = 0; piece < pieces; piece += 1) {
    const part = [...items.slice(0, bounds[piece]), ...items.slice(bounds[piece + 1])];
    if (fails(part)) return { part, pieces: pieces - 1 };
  }
  return null;
}
