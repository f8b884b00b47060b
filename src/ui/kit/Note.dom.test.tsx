/** The order in which notes take their turns. */
import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { textsOf } from '../../testing/dom.ts';
import { Note } from './Note.tsx';

const notes = (...names: string[]) =>
  names.map((name) => (
    <Note key={name} role="status" rank={name === 'urgent' || name === 'minor' ? name : 'usual'}>
      {name}
    </Note>
  ));

test('the newest note of the highest rank shows, and the others come back', () => {
  const { rerender } = render(notes('old'));
  const shown = (...names: string[]) => (rerender(notes(...names)), textsOf('status'));
  expect(shown('old', 'minor')).toEqual(['old']);
  expect(shown('old', 'minor', 'urgent')).toEqual(['urgent']);
  expect(shown('old', 'minor', 'urgent', 'new')).toEqual(['urgent']);
  expect(shown('old', 'minor', 'new')).toEqual(['new']);
  expect(shown('old', 'minor')).toEqual(['old']);
  expect(shown('minor')).toEqual(['minor']);
});
