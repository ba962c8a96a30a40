import { expect, test } from 'vitest';
import { interpretResponse } from '../../../monitor/page/command-answer.ts';

test.each<[status: number, text: string, ok: boolean]>([
  [200, '{"schemaVersion":1,"ok":true,"error":null}', true],
  [200, '{"schemaVersion":1,"ok":false,"error":"r1 is on no pad"}', false],
  [200, '{"schemaVersion":1,"ok":false,"error":null}', false],
  [200, '<p>hello</p>', false],
  [400, '{"ok":false,"error":"the reason is too short"}', false],
  [401, '{"ok":false,"error":"x"}', false],
  [403, '', false],
  [429, '', false],
  [504, '', false],
  [502, '<html>', false],
])('%i %s', (status, text, ok) => {
  const { error, ...rest } = interpretResponse(status, text);
  expect(rest).toEqual({ schemaVersion: 1, ok });
  expect(error).toMatchSnapshot();
});
