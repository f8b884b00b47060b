import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { LayerBuilder, layerTar, readTar, sealLayer, unpackLayer } from './index.ts';

const layer = sealLayer(
  new LayerBuilder(0).dir('/app').file('/app/notes.txt', 'hello\n', 0o600, 1000, 1000).build(),
);

test("a layer's diff ID is the SHA-256 of its archive, and its size is that of its files", () => {
  const hash = createHash('sha256').update(layerTar(layer)).digest('hex');
  expect(layer).toMatchObject({ diffId: `sha256:${hash}`, size: 6 });
});

test('a layer keeps its diff ID when it is unpacked and archived again', () => {
  expect(sealLayer(unpackLayer(readTar(layerTar(layer)))).diffId).toBe(layer.diffId);
});
