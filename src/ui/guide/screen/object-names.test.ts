import { expect, test } from 'vitest';
import { aliasesOf, spellingsOf } from './object-names.ts';

test.each([
  ['web', 'container:web', true],
  ['web', 'task:web.2', true],
  ['web', 'container:web2', false],
  ['nginx', 'image:nginx:latest', true],
  ['nginx', 'image:nginx:1.28', false],
  ['8080', 'port:node1:8080', true],
  ['node1', 'port:node1:8080', false],
  ['/etc/motd', 'file:web:/etc/motd', true],
  ['1', 'layer:1', false],
])('the code `%s` and the object %s: %s', (code, object, isNamed) => {
  expect(spellingsOf(object).includes(code)).toBe(isNamed);
});

test('an image goes by all of its tags', () => {
  const images = [{ RepoTags: null }, { RepoTags: ['app:1', 'app:stable'] }];
  expect(aliasesOf('image:app:stable', images)).toEqual(['image:app:1', 'image:app:stable']);
  expect(aliasesOf('container:app', images)).toEqual(['container:app']);
});
