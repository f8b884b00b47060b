/** The meaning of a talk in format 3, and where it differs from format 2. */
import { expect, test } from 'vitest';
import { playSlides } from '../../bin/course/play-slides.ts';
import { linesBeforeCaption } from '../../labs/format/talk-script.ts';
import { readTalk } from '../../ui/embed/talk/read-talk.ts';
import { readGolden } from './golden.ts';

const TALK = readGolden('format-3', 'talk.md');
const SLOW = { tags: ['slow'] };

test('the golden talk reads without a warning, and format 2 doesn’t know "fails"', () => {
  expect(readTalk(TALK)).toMatchObject({ format: 3, problems: [] });
  const text = expect.stringContaining('put "format: 3"');
  expect(readTalk(TALK.replace('format: 3', 'format: 2')).problems).toMatchObject([
    { line: 9, isError: false, text },
    { line: 13, isError: false, text },
  ]);
});

test.each([
  ['fails wait 5', '"fails" must come before a command'],
  ['fails chaos crash node1', '"fails" must come before a command'],
  ['fail docker ps', 'there is no command "fail"; did you mean "fails"?'],
])('%s is an error', (line, text) => {
  const { problems } = readTalk(TALK.replace('wait 5', line));
  expect(problems).toMatchObject([{ line: 18, isError: true, text }]);
});

test.each([
  ['docker ps\nwait leader\nwait 5', 0, 2],
  ['chaos crash node1\nwait leader', 1, 2],
  ['wait leader\nwait 5', 1, 1],
  ['wait 5', 1, 1],
])('the caption of %j waits for %i lines in format 2, and for %i in 3', (script, ...counts) => {
  expect([2, 3].map((format) => linesBeforeCaption(script, format))).toEqual(counts);
});

test('the golden talk plays', SLOW, async () => {
  expect(await playSlides('talk.md', TALK)).toEqual([]);
});

test('a command that doesn’t end as its line says is an error', SLOW, async () => {
  const text = TALK.replace('fails node2$', 'node2$').replace('wait 5', 'fails docker ps');
  expect(await playSlides('talk.md', text)).toMatchObject([
    { line: 13, isError: true, text: expect.stringContaining('not a swarm manager') },
    { line: 18, isError: true, text: 'this command is meant to fail, but succeeds' },
  ]);
});
