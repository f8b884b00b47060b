import { expect, test } from 'vitest';
import '../../testing/dom.ts';
import { takeAssignmentLink } from '../class/student/desk-store.ts';
import { pageUrl } from './address.ts';

test('a page whose path starts with two slashes keeps its address', async () => {
  const page = `${location.origin}//files/index.html`;
  history.replaceState(null, '', `${page}?lang=en#join`);
  await takeAssignmentLink();
  expect([location.href, pageUrl()]).toEqual([`${page}?lang=en`, page]);
});
