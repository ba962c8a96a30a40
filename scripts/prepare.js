/**
 * Refuses a global installation from a Git URL. npm would link the command to a temporary checkout,
 * delete that checkout, and report success.
 */

const { _PACOTE_NO_PREPARE_: gitUrl, npm_config_global, npm_config_location } = process.env;

if (gitUrl && (npm_config_global === 'true' || npm_config_location === 'global')) {
  process.stderr.write(`roost: npm cannot install Roost globally from a Git URL; build the package first:
  npm pack YOUR_GIT_URL
  npm install -g ./roost-*.tgz
`);
  process.exitCode = 1;
}
