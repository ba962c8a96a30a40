/** Finds the monitor's access tokens, and explains how to get one in this installation. */

import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import {
  MAX_SETTINGS_BYTES,
  parsePastedText,
  readSecret,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { writeAtomically } from '../../firmware/store/index.ts';
import { parseTokens, type Tokens, TokensError } from '../../monitor/web/tokens.ts';
import { errorMessage } from '../../src/common/format.ts';
import { TOKENS_FILE, tokensPath, usesHub } from '../broker/hub-settings.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { newTokenLine } from '../hub/monitor-files.ts';

interface OpenedTokens {
  readonly tokens: Tokens | null;
  /** For any client, so it names no path and no member. */
  readonly tokenHelp: string;
  /** For the terminal and the log. */
  readonly mode: string;
}

const FLASH_LINK = 'the link that roost flash ID --status prints for this board';

/** `isShared`: other computers may connect. They need a token, so one is created if there is none. */
export function openTokens(
  config: SwarmConfig,
  given: string | undefined,
  isShared: boolean,
): OpenedTokens {
  const isService = process.env.ROOST_MONITOR === 'yes';
  const mode = `${isShared ? 'other computers and commands' : 'commands'} require a token`;
  if (given !== undefined) {
    const file = 'a token from the file that was given to roost monitor --tokens';
    const tokenHelp = isService ? `Open ${FLASH_LINK}, or use ${file}.` : `Use ${file}.`;
    return { tokens: readTokens(given), tokenHelp, mode };
  }
  if (usesHub(config) && existsSync(tokensPath(config))) {
    const tokenHelp = `Scan the QR code of roost flash --all, or use a token from ${TOKENS_FILE} in the swarm's folder.`;
    return { tokens: readTokens(tokensPath(config)), tokenHelp, mode };
  }
  const enable = 'commands require --tokens FILE';
  if (!isShared) {
    const tokenHelp = 'Start the monitor with --tokens FILE.';
    return { tokens: null, tokenHelp, mode: `read-only; ${enable}` };
  }
  const path = join(config.state, TOKENS_FILE);
  if (!existsSync(path)) createViewerToken(config.state, path);
  const file = `the token from ${TOKENS_FILE} in the monitor's state directory`;
  return {
    tokens: readTokens(path),
    tokenHelp: `${isService ? `Open ${FLASH_LINK}` : `Use ${file}`}. For commands, start the monitor with --tokens FILE.`,
    mode: `other computers require the token in ${shownPath(path)}; ${enable}`,
  };
}

function createViewerToken(folder: string, path: string): void {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    writeAtomically(path, newTokenLine('viewer', 'read'), 0o600);
  } catch (error) {
    throw new ExitError(
      `cannot create ${shownPath(path)}: ${errorMessage(error)}; specify a file with --tokens FILE`,
      EXIT.config,
    );
  }
}

function readTokens(path: string): Tokens {
  const bytes = readSecret(
    path,
    {
      what: 'the token file',
      missing: 'create it with one NAME TOKEN line per user, and set its mode to 0600',
      folder: 'specify a file with --tokens FILE',
    },
    MAX_SETTINGS_BYTES,
  );
  const where = shownPath(path);
  try {
    return parsePastedText(bytes, where, (text) => parseTokens(text, where));
  } catch (error) {
    throw error instanceof TokensError ? new ExitError(error.message, EXIT.config) : error;
  }
}
