/** Edits the kernel command line. One wrong token can keep the board from booting. */

const REGION = 'cfg80211.ieee80211_regdom=';

export function withoutTokens(line: string, pattern: RegExp): string {
  return line
    .split(/\s+/)
    .filter((word) => word !== '' && !pattern.test(word))
    .join(' ');
}

/**
 * Sets the Wi-Fi regulatory domain. Without it, the kernel allows only what is legal worldwide, and
 * Raspberry Pi OS keeps Wi-Fi off.
 */
export function withRegion(line: string, country: string): string {
  return `${withoutTokens(line, /^cfg80211\.ieee80211_regdom=/)} ${REGION}${country}`;
}
