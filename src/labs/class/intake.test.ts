import { win32 } from 'node:path';
import { expect, test } from 'vitest';
import { Intake } from './intake.ts';

test('clutter in a Windows folder is skipped, and not refused', async () => {
  const intake = new Intake();
  for (const name of ['Thumbs.db', 'ada/desktop.ini', 'student-1/a.json.new', 'notes.txt'])
    await intake.add({
      name: win32.join('C:\\work', name),
      size: 1,
      read: async () => new Uint8Array([120]),
    });
  expect(intake.refused.map(({ file }) => file)).toEqual(['C:\\work\\notes.txt']);
});
