import { expect, test } from 'vitest';
import {
  notesOf,
  parseReference,
  withDefaultTag,
  type ImageReference,
} from '../../../api/index.ts';
import { findManifest, hubNamed } from '../hub.ts';
import { imageSize } from '../../content/image.ts';
import type { LayerNode } from '../../content/index.ts';
import { describedRepositories } from './descriptions.ts';
import { offersIn, repositories } from './index.ts';
import { COURSE_SOURCES } from './sources.ts';

const EVERYTHING = repositories().flatMap((name) =>
  offersIn(name.includes('/') ? name : `library/${name}`).map((offer) => ({
    name,
    tags: offer.tags,
  })),
);

function pulled(name: string) {
  const found = findManifest(
    hubNamed('real'),
    withDefaultTag(parseReference(name) as ImageReference),
  );
  if (typeof found !== 'object') throw new Error(`${name}: ${found}`);
  return found.image;
}

test('no repository lists a tag twice', () => {
  const names = EVERYTHING.flatMap(({ name, tags }) => tags.map((tag) => `${name}:${tag}`));
  const seen = new Set<string>();
  expect(names.filter((name) => seen.size === seen.add(name).size)).toEqual([]);
});

test('every listed image can be built', () => {
  for (const name of repositories())
    for (const offer of offersIn(name.includes('/') ? name : `library/${name}`))
      expect(offer.image().steps.length, `${name}:${offer.tags[0]}`).toBeGreaterThan(0);
});

test('`docker search` lists every Hub repository and none from other registries', () => {
  const described = describedRepositories().map(({ name }) => name);
  const own = repositories().filter((name) => !name.split('/')[0]!.includes('.'));
  expect(described.sort()).toEqual([...own].sort());
  expect(own.length).toBeLessThan(repositories().length);
});

test('the python image used in the lab', () => {
  const image = pulled('python:3.10.5-alpine');
  expect(image.config.Cmd).toEqual(['python3']);
  expect(image.config.Env).toEqual([
    'PATH=/usr/local/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    'LANG=C.UTF-8',
    'GPG_KEY=A035C8C19219BA821ECEA86B64E628F8D684696D',
    'PYTHON_VERSION=3.10.5',
    'PYTHON_PIP_VERSION=22.0.4',
    'PYTHON_SETUPTOOLS_VERSION=58.1.0',
    'PYTHON_GET_PIP_URL=https://github.com/pypa/get-pip/raw/6ce3639da143c5d79b44f94b04080abf2531fd6e/public/get-pip.py',
    'PYTHON_GET_PIP_SHA256=ba3ab8267d91fd41c58dbce08f76db99f747f716d85ce1865813842bb035524d',
  ]);
  expect(image.layers).toHaveLength(5);
  expect(Math.round(imageSize(image) / 100_000) / 10).toBe(48.7);
});

test.each([
  ['python', 8],
  ['python:3.11-slim', 5],
  ['node:18-alpine', 4],
  ['postgres:16-alpine', 8],
  ['mongo', 9],
  ['golang:1.21', 7],
  ['registry:2', 5],
  ['haproxy', 5],
  ['debian:bookworm-slim', 1],
])('%s has %i layers and shares its base with other images', (name, count) => {
  expect(pulled(name).layers).toHaveLength(count);
});

test('images with the same base share its layers', () => {
  const base = pulled('alpine:3.18').layers[0]!.diffId;
  for (const name of ['node:18-alpine', 'registry:2', 'python:3.12-alpine', 'haproxy:alpine'])
    expect(pulled(name).layers[0]!.diffId).toBe(base);
});

test("no layer resets the owner or mode of a lower layer's directory", () => {
  const reset: string[] = [];
  for (const name of repositories()) {
    const offers = offersIn(name.includes('/') ? name : `library/${name}`);
    for (const offer of offers.slice(0, 2)) {
      const special = new Set<string>();
      const visit = ({ children, mode, uid }: LayerNode, path: string) => {
        if (!children) return;
        if (mode !== 0o755 || uid !== 0) special.add(path);
        else if (special.delete(path)) reset.push(`${name}:${offer.tags[0]} ${path}`);
        for (const [entry, child] of children) visit(child, `${path}/${entry}`);
      };
      for (const { layer } of offer.image().steps) if (layer) visit(layer.tree(), '');
    }
  }
  expect(reset).toEqual([]);
});

test("a placeholder's versions differ in ID and size, and its aliases don't", () => {
  const images = ['web0.1', 'web0.2', 'swarm-app'].map((tag) =>
    pulled(`nigelpoulton/ddd-book:${tag}`),
  );
  expect(new Set(images.map(({ id }) => id)).size).toBe(3);
  expect(new Set(images.map((image) => imageSize(image))).size).toBe(3);
  expect(pulled('adminer:4').id).toBe(pulled('adminer:4.8.1').id);
});

test('every image that is built from a course repository has a placeholder', () => {
  for (const name of Object.keys(COURSE_SOURCES))
    expect(notesOf(pulled(name).config).join(), name).toContain('is a placeholder');
});

test.each([
  ['bitnami/postgresql', ['9', '13', '17'], ['8', '18']],
  ['bitnami/kubectl', ['1.20', '1.31'], ['1.19', '1.32']],
  ['docker.elastic.co/apm/apm-server', ['7.0.0', '7.17.0', '8.15.0'], ['7.18.0', '8.16.0']],
])('the tag ranges of %s include both ends, and no more', (name, inside, outside) => {
  const listed = offersIn(name).flatMap(({ tags }) => tags);
  expect([...inside, ...outside].filter((tag) => listed.includes(tag))).toEqual(inside);
});
