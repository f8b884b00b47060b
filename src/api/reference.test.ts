import { expect, test } from 'vitest';
import { familiarImage, parseReference, registryHost, taggedImage } from './reference.ts';

test('a long name with an invalid ending is rejected quickly', () => {
  const refused = { referenceError: 'invalid reference format' };
  expect(parseReference(`${'x'.repeat(250)}!`)).toEqual(refused);
  expect(parseReference(`a${'--b'.repeat(60)}_`)).toEqual(refused);
  expect(parseReference('my--app__x/y.z-1')).toMatchObject({ path: 'my--app__x/y.z-1' });
});

test.each([
  ['docker.io/library/nginx:1', 'nginx:1'],
  ['index.docker.io/library/nginx@sha256:0a', 'nginx@sha256:0a'],
  ['library/nginx:latest', 'nginx:latest'],
  ['docker.io/traefik/whoami', 'traefik/whoami'],
  ['docker.io/library/team/app', 'library/team/app'],
  ['localhost:5000/library/nginx', 'localhost:5000/library/nginx'],
])('the familiar form of %s is %s', (text, short) => {
  expect(familiarImage(text)).toBe(short);
});

test.each([
  ['team/app', undefined, 'team/app:latest'],
  ['index.docker.io/team/app:1', undefined, 'index.docker.io/team/app:1'],
  ['localhost:5000/app', 'localhost:5000', 'localhost:5000/app:latest'],
])('%s has the registry %s, and means %s', (text, host, tagged) => {
  expect([registryHost(text), taggedImage(text)]).toEqual([host, tagged]);
});
