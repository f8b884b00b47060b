import { expect, test, vi } from 'vitest';
import { openDropped } from '../../guide/lab-editor/drop-lab.ts';
import { useDrop } from './drop-store.ts';
import { lessonOpener } from './lab-drop.ts';

vi.mock('../../guide/lab-editor/drop-lab.ts');

test('a drop names its hidden pages to the author, and opens the lesson without them', async () => {
  const texts = {
    'mkdocs.yml': 'draft_docs: answers.md',
    'README.md': 'Read me.',
    'docs/index.md': '    docker ps',
    'docs/answers.md': '![A](a.png)\n\n    docker rm web',
    'docs/a.png': 'PNG',
  };
  const files = Object.entries(texts).map(([path, text]) => ({
    path,
    file: new File([text], path),
  }));
  (await lessonOpener(files))!();
  await vi.waitFor(() => expect(useDrop.getState().drop.kind).toBe('loaded'));
  const { drop } = useDrop.getState();
  expect(drop).toMatchObject({ text: expect.stringMatching(/publish: docs\/answers.md$/) });
  if (drop.kind === 'loaded') drop.openLesson!();
  expect([...vi.mocked(openDropped).mock.calls[0]![0].keys()]).toEqual(['docs/index.md']);
});
