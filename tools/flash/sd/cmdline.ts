/** The kernel's command line: words in one line, of which a wrong one keeps the board from starting. */

const REGION = 'cfg80211.ieee80211_regdom=';

export function withoutTokens(line: string, pattern: RegExp): string {
  return line
    .split(/\s+/)
    .filter((word) => word !== '' && !pattern.test(word))
    .join(' ');
}

/** Without it, the kernel lets the Wi-Fi use no more than all countries allow; Raspberry Pi OS then keeps it off. */
export function withRegion(line: string, country: string): string {
  return `${withoutTokens(line, /^cfg80211\.ieee80211_regdom=/)} ${REGION}${country}`;
}
