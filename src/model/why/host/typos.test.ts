import { expect, test } from 'vitest';
import { hubNamed, isHubRepository } from '../../../docker/hub/index.ts';
import { WELL_KNOWN } from './typos.ts';

test('the well-known images are on Docker Hub', () => {
  const hub = hubNamed('real');
  expect(WELL_KNOWN.filter((name) => !isHubRepository(hub, `library/${name}`))).toEqual([]);
});
