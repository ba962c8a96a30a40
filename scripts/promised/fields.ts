/** The fields of a JSON document by their paths: `hub.version`. */

/** Objects that are used as maps, so their keys are data and not public names. */
const BY_NAME = /(^|\.)(robots|pads|zones|sent|heard|dropped|radioShare|tokenAgeMs|queueLengths)$/;

export function fieldsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [];
  if (BY_NAME.test(path)) return [];
  return Object.entries(value).flatMap(([name, one]) => {
    const at = path === '' ? name : `${path}.${name}`;
    return [at, ...fieldsOf(one, at)];
  });
}
