import { readdirSync, readFileSync, statSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { chooseFiles, readSync, withoutSecrets, type Folder } from './index.ts';
import { envLine } from '../../testing/leaks/tokens.ts';

test('no random token stays in an env file, wherever it is', async () => {
  const property = fc.property(fc.array(envLine, { minLength: 1, maxLength: 5 }), (lines) => {
    const data = Buffer.from(lines.map(({ text }) => text).join('\n'));
    const safe = Buffer.from(withoutSecrets([{ path: '.env', data }]).files[0]!.data).toString();
    expect(lines.filter(({ token }) => safe.includes(token))).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 500 });
});

test("1.5.0's kiosk gives five files, with a stand-in for its password", () => {
  const at = (path: string) => `e2e/golden/1cfe2aefe/sources/kiosk/${path}`;
  const folder: Folder = {
    list: (path) =>
      readdirSync(at(path)).map((name) => ({
        name,
        isFolder: statSync(at(`${path}/${name}`)).isDirectory(),
      })),
    read: (path) => readFileSync(at(path)),
  };
  const choice = readSync(chooseFiles({ filesMax: 10 }), folder);
  const { files, keys, replaced } = withoutSecrets(
    choice.files.map((path) => ({ path, data: folder.read(path)! })),
    choice,
  );
  expect([files.length, choice.ignored, keys]).toEqual([5, ['coverage/'], ['deploy/id_rsa']]);
  expect(replaced).toEqual([{ path: '.env', variables: ['DB_PASSWORD', 'DATABASE_URL'] }]);
  expect(Buffer.from(files.find(({ path }) => path === '.env')!.data).toString()).toBe(
    readFileSync(at('.env'), 'utf8').replaceAll(
      'invented-example-1',
      'drydock-stand-in-db-password',
    ),
  );
});
