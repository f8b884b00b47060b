import { afterEach, expect, test, vi } from 'vitest';
import type { Course } from '../../../labs/course';
import { rememberedTerm, rememberTerm } from '../term';
import { lastOpened, openCourse } from './address';

afterEach(() => void vi.unstubAllGlobals());

function newBrowser() {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  return (query: string, term = '') =>
    openCourse({ id: 'a', term } as Course, new URLSearchParams(query)).term;
}

test('a teacher who returns without the link has the same term, until it is changed', () => {
  const open = newBrowser();
  open('term=Spring+2027&plan');
  expect([open('plan'), rememberedTerm(), open('')]).toEqual(['Spring 2027', 'Spring 2027', '']);
  rememberTerm('');
  expect([open('plan'), open('plan', 'Fall')]).toEqual(['', 'Fall']);
});

test('a student returns to the term and release of the last link', () => {
  newBrowser()('term=Spring+2027&release=abc');
  expect([lastOpened('a'), lastOpened('b').term]).toEqual([
    { term: 'Spring 2027', release: 'abc' },
    '',
  ]);
  expect(rememberedTerm()).toBeUndefined();
});
