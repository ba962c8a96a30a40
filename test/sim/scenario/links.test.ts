/** Mistakes in the links of a scenario file. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/read.ts';

const parsing = (text: string) => () => parseScenario(text, 'links.yaml');

test('two serial radios are rejected', () => {
  expect(parsing('radio: sik\nlinks: [hc12]')).toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: links.yaml:2:8: sik and hc12 are serial radios, but a member can have only one serial radio; use lan or wifi instead]`,
  );
});

test('an event on a link that does not exist is rejected', () => {
  expect(parsing('script: [{ at: 1s, link-down: 2 }]')).toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: links.yaml:1:10: link 2 does not exist: the scenario has 1 link; correct the number, or add a link, for example links: [lan]]`,
  );
  expect(
    parsing('links: [lan]\nscript: [{ lose: r1/1/1, to: r2, link: 3 }]'),
  ).toThrowErrorMatchingInlineSnapshot(
    `[ConfigError: links.yaml:2:10: link 3 does not exist: the scenario has 2 links; correct the number, or add a link, for example links: [lan]]`,
  );
});
