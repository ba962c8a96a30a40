/** A robot program that drives in circles at 2 m/s, with a gauge that is off by up to 3 %. */

const REPORT_MS = 200;
const RADIUS_METRES = 10;

process.stdin.resume().on('end', () => process.exit());
setInterval(() => {
  const seconds = performance.now() / 1000;
  const angle = (2 * seconds) / RADIUS_METRES;
  const at = [RADIUS_METRES * Math.cos(angle), RADIUS_METRES * Math.sin(angle)];
  const battery = 90 - seconds / 90 + 6 * (Math.random() - 0.5);
  process.stdout.write(`${JSON.stringify({ place: 'away', battery, at })}\n`);
}, REPORT_MS);
