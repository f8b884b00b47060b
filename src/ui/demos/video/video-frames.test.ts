import { afterEach, expect, test, vi } from 'vitest';
import { framesOf, videoRefusal } from './video-frames.ts';

afterEach(() => void vi.unstubAllGlobals());

test('each shot plays in equal steps, and is held exactly at its end', () => {
  const frames = framesOf([
    { from: 1_000_000, to: 1_100_000, speed: 1, holdSeconds: 3 },
    { from: 1_100_000, to: 1_100_000, speed: 1, holdSeconds: 3 },
    { from: 2_000_000, to: 2_400_000, speed: 5, holdSeconds: 1.5 },
  ]);
  expect(frames.map(({ moment, at, count }) => [moment, at, count])).toEqual([
    [0, 1_000_000, 1],
    [0, 1_040_000, 1],
    [0, 1_080_000, 1],
    [0, 1_100_000, 75],
    [1, 1_100_000, 75],
    [2, 2_000_000, 1],
    [2, 2_200_000, 1],
    [2, 2_400_000, 38],
  ]);
  expect(frames.slice(-2).map(({ speed }) => speed)).toEqual([5, 1]);
});

test('a browser without WebCodecs is told why it can’t export', () => {
  vi.stubGlobal('isSecureContext', false);
  expect(videoRefusal()).toMatch('HTTPS');
  vi.stubGlobal('isSecureContext', true);
  expect(videoRefusal()).toMatch('doesn’t support WebCodecs');
  vi.stubGlobal('VideoEncoder', Object);
  expect(videoRefusal()).toBeUndefined();
});
