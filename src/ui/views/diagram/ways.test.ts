import { expect, test } from 'vitest';
import type { Scene } from '../../../model/index.ts';
import { badgesOf } from '../marks/strips.ts';
import { layOut, WIDE } from './columns.ts';
import { planOf } from './plan.ts';
import { waysOf } from './ways.ts';

const STILLS = import.meta.glob<{ scene: Scene }[]>('../../demos/gallery/stills/*.json', {
  eager: true,
  import: 'default',
});

test('the failure badges of the built-in demos have their words', () => {
  const texts = Object.entries(STILLS).flatMap(([file, stills]) =>
    stills.flatMap(({ scene }, i) => {
      if (!scene.inFlight) return [];
      const ways = waysOf(planOf(scene, layOut(scene, WIDE)));
      return badgesOf(scene.inFlight, ways, scene.now!).map(({ text }) => `${file} ${i}: ${text}`);
    }),
  );
  expect(texts.length).toBeGreaterThan(10);
  expect(texts.filter((text) => /\d$/.test(text))).toEqual([]);
});
