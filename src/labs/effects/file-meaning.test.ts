import { expect, test } from 'vitest';
import { meaningOf } from './file-meaning.ts';
import { textFacts } from './files.ts';

const service = (keys: string) => meaningOf(`services:\r\n  web: {${keys}}\r\n`);

test.each([
  ['image: nginx, ports: [8080:80, 81:81]', 'ports: ["81:81", "8080:80"], image: nginx:latest'],
  ['environment: [A=1, B=x=y]', 'environment: {B: x=y, A: 1}'],
  ['networks: [back, front]', 'networks: {front: {}, back: }'],
  ['build: .', 'build: {context: .}'],
  ['command: sleep 1d', 'command: [sleep, 1d]'],
  ['image: nginx', '<<: {image: nginx}'],
])('%s means %s', (one, other) => {
  expect(service(one)).toMatch(/^services\.web\./);
  expect(service(other)).toBe(service(one));
});

test.each([
  ['ports: [8080:80]', 'ports: [80:8080]'],
  ['command: [a, b]', 'command: [b, a]'],
  ['deploy: {replicas: 2}', 'deploy: {}, replicas: 2'],
])('%s doesn’t mean %s', (one, other) => expect(service(other)).not.toBe(service(one)));

test.each(['a: [', 'a: &a [*a]'])('%j has no meaning', (text) =>
  expect(meaningOf(text)).toBeUndefined(),
);

test('the spelling of a Dockerfile’s instructions doesn’t count', () => {
  const facts = (text: string) => textFacts('/root/Dockerfile', text);
  expect(facts('from alpine:latest as a\r\nrun echo \\\r\n  hi')).toEqual(
    facts('FROM alpine AS a\nRUN echo hi'),
  );
  expect(facts('RUN echo Hi')).not.toEqual(facts('RUN echo hi'));
});
