/** The captions of the built-in article, compared with what its figures draw. */
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ARTICLE_FILE } from '../bin/article/built-in.ts';
import { readArticle } from '../bin/article/publish.ts';
import { clusterWith } from '../bin/article/verify-figure.ts';
import { SECOND_US } from '../lib/base/index.ts';
import { modelOf } from '../model/index.ts';
import { sceneOf } from '../model/scene/scene.ts';
import { figuresOf } from '../ui/embed/talk/read-talk.ts';
import { ScenePicture } from '../ui/views/diagram/ScenePicture.tsx';

const { attributes, setup } = figuresOf(readArticle(ARTICLE_FILE)).find(
  ({ figure }) => figure.attributes['id'] === 'rolling-update',
)!.figure;

test('the rolling update promises versions only once an update starts', () => {
  expect(attributes['title']).not.toContain('version');
  expect(attributes['caption']).toMatch(/^Once an update starts, each tile shows the version/);
});

test('its tiles show their versions from then on', { tags: ['slow'] }, () => {
  const cluster = clusterWith(attributes);
  const versions = () => {
    const scene = sceneOf(modelOf(cluster.report()));
    const svg = renderToStaticMarkup(createElement(ScenePicture, { scene, view: 'overview' }));
    const tiles = svg.split('data-object=').filter((part) => part.startsWith('"task:running"'));
    return tiles.map((tile) => />[^<]*(1\.2\d)</.exec(tile)?.[1] ?? 'none');
  };
  cluster.runFor(10 * SECOND_US);
  expect(cluster.exec('node1', setup.trim()).exitCode).toBe(0);
  expect(versions()).toEqual(Array(6).fill('none'));

  cluster.exec('node1', 'docker service update -d --image nginx:1.29 web');
  cluster.runFor(SECOND_US);
  expect(new Set(versions())).toEqual(new Set(['1.28']));
  cluster.runFor(90 * SECOND_US);
  expect(versions()).toEqual(Array(6).fill('1.29'));
});
