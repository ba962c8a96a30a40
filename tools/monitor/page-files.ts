/** Opens the static files of the monitor page, and builds them first if necessary. */

import { pageFolder } from '../../monitor/page/build.ts';
import { PageFiles } from '../../monitor/web/page-files.ts';
import { EXIT, ExitError } from '../cli/errors.ts';

/** Throws an ExitError if the build fails. */
export async function openPageFiles(): Promise<PageFiles> {
  const folder = await pageFolder().catch((error: Error) => {
    throw new ExitError(error.message, EXIT.fault);
  });
  return new PageFiles(folder);
}
