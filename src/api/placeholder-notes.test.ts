import { expect, test } from 'vitest';
import { incomplete, noticeKind, noticeOfNotes } from './placeholder-notes.ts';
import { withOffer } from './placeholders.ts';

test.each([
  ['offer', { subject: 'kafka', text: withOffer('The image is missing.') }],
  ['placeholder', { subject: 'app', text: 'The command was skipped.' }],
  ['placeholder', noticeOfNotes('app', [incomplete('a download failed')])],
  ['other', { subject: '--cpu-shares', text: 'It has no effect.' }],
])('%s is the kind of %j', (kind, notice) => expect(noticeKind(notice)).toBe(kind));
