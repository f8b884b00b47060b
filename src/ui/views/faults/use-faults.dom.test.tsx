import { expect, test } from 'vitest';
import type { ActiveFault } from '../../../api/index.ts';
import { shownFaults } from './use-faults.ts';

const PLACES = ['node', 'all-links', 'service', 'task', 'container', 'placeholders'];
const faults = PLACES.map((kind) => ({ place: { kind } }) as ActiveFault);

test.each([
  ['nothing without the views', false, true, []],
  ['nothing inside containers without their reasons', true, false, ['node', 'all-links']],
  ['everything with both', true, true, PLACES],
])('a lab marks %s', (_, hasViews, hasReasons, shown) => {
  expect(shownFaults(faults, hasViews, hasReasons).map(({ place }) => place.kind)).toEqual(shown);
});
