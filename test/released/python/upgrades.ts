/** The changelog's upgrade steps, applied to the styles that need one. */

import { STYLES, type Style } from './styles.ts';

type Step = (head: string, body: string) => Style;

const indent = (code: string) => code.replace(/^/gm, ' ');

const STEPS: readonly (readonly [names: RegExp, step: Step])[] = [
  [
    /^(pump-(c-read|asyncio-run|system)|save-(.*loop|rows|rename)|script-short|cancelled-late|thread-pump(-loop)?)$/,
    (head, body) => [head, `with roost.uninterrupted():\n${indent(body)}`],
  ],
  [
    /^(flag.*|lock-pump)$/,
    (head, body) => [
      head,
      `try:\n${indent(body.replace(/(; |\n)close\(\)$/, ''))}\nfinally: close()`,
    ],
  ],
  [
    /^(script|thread)-background$/,
    (head, body) => [head, `with roost.background(): ${body.replace(/; patrol/, '\npatrol')}`],
  ],
  [
    /^(serial-(.*pause|.*poll)|socket-.*|i2c-.*)$/,
    (head, body) => [head, body.replace('on()\n ', '$&with roost.uninterrupted(): ')],
  ],
  [/^(loop-slow|last-sleep)$/, (head, body) => [head, body.replace('time.sleep', 'roost.sleep')]],
  [
    /^thread-(from-import|orders|results)$/,
    (head, body) => [
      `def patrol():\n while not roost.cancelled(): on(); time.sleep(.05)\n${head}`,
      body,
    ],
  ],
  [/^cliff-lock-shared-with-gauge$/, (head, body) => [head, body.replace('; go()', '\ngo()')]],
];

export function upgraded(name: string): Style {
  const style = STYLES[name]!;
  const step = STEPS.find(([names]) => names.test(name))?.[1];
  return typeof style === 'string' ? (step?.('', style) ?? style) : (step?.(...style) ?? style);
}
