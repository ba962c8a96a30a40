/**
 * For a global install from a Git URL, npm 11 links a temporary clone into the global folder, deletes
 * the clone, and reports success (npm/cli issue 6984). This fails that install instead.
 * `prepack` takes the script out of the package, because npm would warn about it at every install.
 */

const { _PACOTE_NO_PREPARE_: urls, npm_config_global: isGlobal } = process.env;
if (urls && isGlobal === 'true') {
  const url = urls.split('\n').at(-1);
  console.error(
    `npm cannot install Roost globally from Git; run: npm install -g "$(npm pack --silent ${url})"`,
  );
  process.exitCode = 1;
}
