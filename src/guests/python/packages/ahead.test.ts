/** `npx vitest run packages/ahead -u` brings the short list up to date. */
import { expect, test } from 'vitest';
import { PACKAGES } from './catalogue';
import { isByName } from './index-of';

test('the list for the first load is that of the catalogue', async () => {
  const lines = [...PACKAGES]
    .filter(([, each]) => !isByName(each))
    .map(
      ([name, { scripts = {} }]) =>
        `  "${name}": [${Object.keys(scripts)
          .map((each) => `"${each}"`)
          .join(', ')}]`,
    );
  await expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('own.json');
});
