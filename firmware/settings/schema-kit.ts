/**
 * What the record of a transport or a body builds its schema from. Records receive zod as an
 * argument and never import it, because every member loads the records and must start without zod.
 */

import type * as z from 'zod';

export interface SchemaKit {
  readonly z: typeof z;
  /** The schema of a broker's URL. */
  brokerUrl(description: string): z.ZodString;
}
