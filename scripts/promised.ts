/** `npm run promised` compares the list of public names with the code. `--write` updates the list. */

import { compareWithCode, describeDifferences, readList, updateList } from './promised/list.ts';

const differences = await compareWithCode(readList());
if (process.argv.includes('--write')) {
  updateList(differences);
  for (const line of differences.removed) console.log(`removed ${line}`);
  console.log(`added ${differences.unlisted.length} names`);
} else {
  const problems = describeDifferences(differences);
  process.stdout.write(problems || 'the list matches the code\n');
  process.exitCode = problems === '' ? 0 : 1;
}
