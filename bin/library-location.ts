/** Where this installation keeps the package `roost`: bin/index.ts, or its bundle. */

export const LIBRARY_URL: URL = new URL('./index.ts', import.meta.url);
