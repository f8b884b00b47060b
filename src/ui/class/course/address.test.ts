import { afterEach, expect, test, vi } from 'vitest';
import type { Course } from '../../../labs/format/course.ts';
import { NEWEST_LABS } from '../../../labs/released/index.ts';
import { rememberedTerm, rememberTerm } from '../term.ts';
import { courseUrl, takeCourseUrl } from '../../catalog/courses.ts';
import { openCourse } from './address.ts';

afterEach(() => void vi.unstubAllGlobals());

function newBrowser(stored: Record<string, string> = {}) {
  const items = new Map(Object.entries(stored));
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
  });
  return (query: string, term = '') =>
    openCourse({ id: 'a', term } as Course, new URLSearchParams(query));
}

/** The addresses of Teach this course, and of Set the term. */
const TEACH = 'release=auto&plan';
const setTerm = (term: string) => `term=${term}&${TEACH}`;

test('a teacher who returns without the link has the same term, until it is changed', () => {
  const open = newBrowser();
  open('term=Spring+2027&plan');
  expect([open('plan').term, rememberedTerm(), open('').term]).toEqual([
    'Spring 2027',
    'Spring 2027',
    '',
  ]);
  rememberTerm('');
  expect([open('plan').term, open('plan', 'Fall').term]).toEqual(['', 'Fall']);
});

test('a student returns to the term and release of the last link', () => {
  const open = newBrowser();
  open('term=Spring+2027&release=abc');
  expect(['a', 'b'].map(takeCourseUrl)).toEqual([
    '?course=a&term=Spring+2027&release=auto',
    '?course=b&release=auto',
  ]);
  expect(open('term=Spring+2027&release=auto').release).toBe('abc');
  expect(rememberedTerm()).toBeUndefined();
});

test.each([TEACH, setTerm('Fall'), 'release=auto'])(
  '?%s gets the newest labs, and so does its link in another browser',
  (query) => {
    const course = newBrowser()(query);
    expect(course.release).toBe(NEWEST_LABS);
    expect(newBrowser()(courseUrl(course))).toEqual(course);
  },
);

test('a term that was set elsewhere gets the newest labs', () => {
  const open = newBrowser({ 'drydock.term': 'Fall' });
  expect(open('plan')).toMatchObject({ term: 'Fall', release: NEWEST_LABS });
});

test.each(['', 'plan', 'term=Fall', 'term=Fall&plan'])('?%s keeps the first labs', (query) => {
  expect(newBrowser()(query).release).toBeUndefined();
});

test("a link overrides the browser's release", () => {
  const open = newBrowser();
  open(setTerm('Fall'));
  expect(open('term=Fall&plan').release).toBeUndefined();
  expect(open('term=Fall&release=abc&plan').release).toBe('abc');
});

test("the course's own term keeps the first labs, until the teacher starts over", () => {
  const open = newBrowser();
  expect(open(TEACH, 'Fall').release).toBeUndefined();
  open(`term=Fall&release=${NEWEST_LABS}&plan`, 'Fall');
  expect([open(TEACH, 'Fall').release, open('plan', 'Fall').release]).toEqual([
    NEWEST_LABS,
    NEWEST_LABS,
  ]);
});

test.each([
  ['Spring', '', undefined],
  ['Spring', '&release=abc', 'abc'],
  ['', '', undefined],
])(
  'the term "%s%s" of version 1.1 keeps its labs, also after a new term',
  (term, rest, release) => {
    const last = courseUrl({ id: 'a', term }) + rest;
    const open = newBrowser({ 'drydock.course.a': last, 'drydock.term': term });
    expect(open(TEACH)).toMatchObject({ term, release });
    expect(open(setTerm('Fall')).release).toBe(NEWEST_LABS);
    rememberTerm(term);
    expect(open(setTerm(term.toUpperCase())).release).toBe(release);
  },
);
