import { expect, test } from 'vitest';
import { inputFrom, withStandIns } from './sources';

test('the files beside a stack arrive without their secrets', async () => {
  const texts = {
    'a/stack.yml': 'services: {a: {image: nginx, env_file: vars, volumes: ["./tls.conf:/a.conf"]}}',
    'a/vars': 'URL=db://me:hunter2@db',
    'a/tls.conf': '-----BEGIN PRIVATE KEY-----',
  };
  const files = Object.entries(texts).map(([path, text]) => ({
    path,
    file: new File([text], path),
  }));
  const { input, withheld } = withStandIns(await inputFrom(files, 'a/stack.yml'));
  expect(input.files).toEqual({
    'a/stack.yml': texts['a/stack.yml'],
    'a/vars': 'URL=db://me:drydock-stand-in-url@db',
  });
  expect(withheld).toMatch(/secrets in a\/vars.*keys are left out: a\/tls.conf/);
});
