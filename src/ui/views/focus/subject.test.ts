import { expect, test } from 'vitest';
import type { ImageSummary } from '../../../api/index.ts';
import type { ContainerFacts } from '../../../model/index.ts';
import { subjectOf } from './subject.ts';

const image = (Id: string, ...RepoTags: string[]) => ({ Id, RepoTags }) as unknown as ImageSummary;
const container = (name: string, ImageID: string) =>
  ({ id: `id of ${name}`, name, record: { ImageID } }) as ContainerFacts;
const engines = {
  node1: {
    images: [image('a', 'app:1', 'app:stable'), image('b', 'app:2')],
    containers: [container('old', 'a')],
  },
  node2: { images: [image('c', 'nginx:latest')], containers: [container('web', 'c')] },
};
const engineOf = (node: string) => engines[node as keyof typeof engines];
const subject = (...highlight: string[]) => subjectOf(highlight, engineOf, ['node1', 'node2']);

test('the last highlighted object that exists is selected, by any of its tags', () => {
  expect(subject('image:app:1', 'image:app:2', 'image:app:3')).toEqual({
    node: 'node1',
    image: 'b',
  });
  expect(subject('image:app:stable', 'volume:data')).toEqual({ node: 'node1', image: 'a' });
});

test('a container selects its node, and is preferred to its own image', () => {
  const web = { node: 'node2', container: 'id of web', image: 'c' };
  expect(subject('container:web')).toEqual(web);
  expect(subject('container:web', 'image:nginx:latest')).toEqual(web);
});

test('without a match, only the first node is selected', () => {
  expect(subject('container:gone')).toEqual({ node: 'node1' });
  expect(subjectOf(['container:web'], engineOf, ['node1'])).toEqual({ node: 'node1' });
});
