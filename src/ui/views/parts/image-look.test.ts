import { expect, test } from 'vitest';
import { imageColor, imageLabel } from './image-look.ts';

test.each([
  ['redis:latest@sha256:0a', 'redis'],
  ['docker.io/library/nginx:alpine', 'nginx:alpine'],
  ['localhost:5000/team/shop', 'shop'],
  ['localhost:5000/team/storefront-web:1.29', 'storefront…:1.29'],
  ['node:22.11.0-bookworm-slim', 'node:22.11.0-bo…'],
  [`sha256:${'ab'.repeat(32)}`, 'abababababab'],
])('%s is labeled %s', (reference, label) => expect(imageLabel(reference, 16)).toBe(label));

test('a version keeps its color, however it is spelled and whatever comes later', () => {
  const first = imageColor('nginx');
  const others = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].map(imageColor);
  expect(new Set([first, ...others]).size).toBe(8);
  const versions = ['nginx:1.27', 'nginx:1.28', 'nginx:1.29'].map(imageColor);
  expect(new Set([first, ...versions]).size).toBe(4);
  expect(imageColor('docker.io/library/nginx:latest@sha256:0a')).toBe(first);
});
