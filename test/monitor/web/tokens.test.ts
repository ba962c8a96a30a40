import { expect, onTestFinished, test } from 'vitest';
import { interpretResponse } from '../../../monitor/page/command-answer.ts';
import { headerMistake, parseTokens } from '../../../monitor/web/tokens.ts';
import { ask, FakeMonitor, startTestWeb } from './stage.ts';

const TOKEN = '0123456789abcdef0123';
const FORMS = [TOKEN, `"${TOKEN}"`, `'${TOKEN}'`, `\`${TOKEN}\``];

test.each(FORMS)('the token %s works with and without quotes', (written) => {
  const tokens = parseTokens(`alice ${written}\n`, 'tokens');
  expect(FORMS.map((sent) => tokens.holderOf(`Bearer ${sent}`)?.name)).toEqual(
    FORMS.map(() => 'alice'),
  );
  for (const sent of ['""', `"${TOKEN}`, `"${TOKEN}x"`, `${TOKEN},`])
    expect(tokens.holderOf(`Bearer ${sent}`)).toBeNull();
  expect(tokens.warnings).toEqual([]);
});

test('tokens that differ only in their quotes keep their owners', () => {
  const tokens = parseTokens(`alice "${TOKEN}"\nbob ${TOKEN}\n`, 'tokens');
  expect(FORMS.map((sent) => tokens.holderOf(`Bearer ${sent}`)?.name ?? null)).toEqual([
    'bob',
    'alice',
    null,
    null,
  ]);
});

test.each([`${TOKEN},`, `"${TOKEN}";`, `"${TOKEN}`])('%s still works, with a warning', (token) => {
  const tokens = parseTokens(`alice ${token}\n`, 'tokens');
  expect(tokens.holderOf(`Bearer ${token}`)?.name).toBe('alice');
  expect(tokens.warnings).toMatchSnapshot();
});

test.each([`${TOKEN} # laptop`, `"${TOKEN}" // laptop`, `${TOKEN} ;`, `“${TOKEN}”`])(
  'the error for %s in the file names the cause',
  (token) => {
    expect(() => parseTokens(`alice ${token}\n`, 'tokens')).toThrowErrorMatchingSnapshot();
  },
);

test.each([`${TOKEN} # laptop`, `${TOKEN}.`, `'${TOKEN}`, `alice ${TOKEN}`])(
  'the client and the page learn what is wrong with %s',
  async (sent) => {
    const tokens = parseTokens(`alice ${TOKEN}\n`, 'tokens');
    const web = await startTestWeb(new FakeMonitor(), { tokens });
    onTestFinished(() => web.close());
    const headers = { authorization: `Bearer ${sent}` };
    const { status, text } = await ask(web.port, '/api/command', { method: 'POST', headers });
    expect(status).toBe(401);
    expect(text).not.toContain(TOKEN);
    expect(interpretResponse(status, text).error).toMatchSnapshot();
  },
);

test('a well-formed wrong token gets no hint', () => {
  expect(FORMS.map((sent) => headerMistake(`Bearer ${sent}`))).toEqual(FORMS.map(() => null));
});
