import { expect, test } from 'vitest';
import { gatherListed } from '../../kit/dropped-files.ts';
import { inputFrom, withStandIns } from './sources.ts';

test('the files beside a stack arrive without their secrets, unless git ignores them', async () => {
  const texts = {
    'a/stack.yml':
      'services: {a: {image: nginx, env_file: vars, volumes: ["./tls.conf:/a.conf", "./own.conf:/b.conf"]}}',
    'a/.gitignore': 'vars\nown.conf',
    'a/own.conf': 'hunter3',
    'a/vars': 'URL=db://me:hunter2@db',
    'a/tls.conf': '-----BEGIN PRIVATE KEY-----',
  };
  const files = Object.entries(texts).map(([path, text]) => ({
    path,
    file: new File([text], path),
  }));
  const folder = await gatherListed(files);
  const { input, withheld } = withStandIns(
    await inputFrom(folder.files, 'a/stack.yml'),
    folder.needed,
  );
  expect(input.files).toEqual({
    'a/stack.yml': texts['a/stack.yml'],
    'a/vars': 'URL=db://me:drydock-stand-in-url@db',
  });
  expect(withheld).toMatch(
    /left out: a\/own.conf.*values in a\/vars \(URL\).*keys are left out: a\/tls.conf/,
  );
});
