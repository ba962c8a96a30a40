import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hideCredentials } from '../../../src/runtime/credentials.ts';

/** The part between « and » must be hidden, and the rest kept. */
const MARKED: readonly string[] = [
  "Command '['ffmpeg', '-i', 'rtsp://«admin:c4mera»@cam/live']' returned non-zero exit status 1.",
  ...['p@ss', 'p:ss', 'p/ss', '12/ab', 'p%40ss', 'p#s?s', 'two words', "it's", '1234'].map(
    (password) => `cannot open rtsp://«admin:${password}»@cam:554/live: timeout`,
  ),
  'https://«ghp_abc»@git.example/a.git',
  'redis://«:pw»@db and smtp://«me@example.org:pw»@mail',
  '["http://a/x","rtsp://«me:pw»@b","rtsp:\\/\\/«me:pw»@c"]',
  '404 for url: https://hooks.example/services/«x7Kq2LmP9zRt4VbN8cWd1YhG»',
  'with url: /snap?user=me&password=«p&s»&size=2 (Caused by a timeout)',
  "'http://cam/?token=«abc»', 'http://cam/?key=«abc»&pwd=«x1»'",
  "['tool', '--password', '«two words»', '--fast']",
  `['tool', '--password', "«it's»", '--api-key=«abc»']`,
  "['tool', '--password=«two words»', '--fast']",
  "['curl', '-u', '«me:pw»', 'http://cam']",
  "['sshpass', '-p', '«pw»', 'ssh', '-p', '22']",
  'mosquitto_pub -p 1883 -P «pw» -t a',
  'curl --user «me:pw» --token «abc» exited',
  "['curl', '-H', 'Authorization: «Bearer abc»', '-H', 'X-Api-Key: «abc»']",
  "{'Authorization': '«Basic bWU6cHc=»', 'Accept': 'a'}",
  "Invalid header value b'Bearer «abc123def456»\\n'",
  '{"password":"«a\\"b»","user":"me"} {\\"token\\":\\"«abc»\\"}',
  "PGPASSWORD=«pw» psql, connect(passwd=b'«pw»', port=1)",
  'login failed with password: «swordfish»',
  'cut off: rtsp://«admin:c4me»',
  "cut off: ['tool', '--password', '«c4me»",
];

test.each(MARKED)('hides only the credential in %s', (marked) => {
  const hidden = marked.replace(/«.*?»/g, '...');
  expect(hideCredentials(marked.replace(/[«»]/g, ''))).toBe(hidden);
  // The member and the monitor both filter a text.
  expect(hideCredentials(hidden)).toBe(hidden);
});

test.each([
  'work() failed at secrets.py:12: NoCredentialsError: Unable to locate credentials',
  "KeyError: 'password'",
  "Unexpected token: '<'",
  'invalid token: expired',
  'wrong password: try again',
  '--token is required',
  'Basic authentication failed',
  'password=None max_tokens=512 key=left',
  '/etc/passwd: 3 errors, r1.key: ENOENT',
  'ws://localhost:9090: refused, ws://robot: ask me@example.org, http://[::1]:80/a',
  'http://cam:8080/a?mail=me@example.org file:///app/node_modules/@serialport/a.js:12',
  "['python3', '-u', 'drive.py'] mkdir -p logs",
  'device 00:1a:7d:da:71:13 at /dev/serial/by-id/usb-FTDI_FT232R_A50285BI-if00-port0',
])('keeps the ordinary text %s', (text) => {
  expect(hideCredentials(text)).toBe(text);
});

test('hides a password of any printable characters in a URL', async () => {
  await fc.assert(
    fc.property(fc.stringMatching(/^[!-~]{1,40}$/), (password) => {
      fc.pre(!password.includes('//'));
      expect(hideCredentials(`open rtsp://me:é${password}é@cam failed`)).not.toContain('é');
    }),
    { numRuns: 2000 },
  );
});

// At this length, a quadratic pattern would need many minutes.
test('finishes on a megabyte of repeated fragments, and still finds a credential', async () => {
  const fragment = fc.constantFrom(
    ...'a1A:@/\\"\' =.,&?(-$',
    ...['a://', 'token=', '--token ', '-u ', 'Cookie: ', 'Bearer ', 'eyJ', '-----BEGIN '],
  );
  const piece = fc.string({ unit: fragment, minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(
      fc.constantFrom('', 'a://', 'a://a:', 'token=', 'token="'),
      piece,
      (start, unit) => {
        const text = `${start.padEnd(1_000_000, unit)}\nrtsp://me:é@cam`;
        expect(hideCredentials(text).includes('é')).toBe(false);
      },
    ),
    { numRuns: 15 },
  );
});
