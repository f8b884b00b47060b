import { expect, test, vi } from 'vitest';
import { TERMS_FILE } from '../../labs/variants/terms.ts';
import { parseLab } from '../../labs/format/read-lab.ts';
import { switchLab, useLab } from './lab-store.ts';
import { askWhy, closeWhy, useWhy, whyHintsIn } from './why-store.ts';

vi.hoisted(() => vi.stubGlobal('location', { search: '', hash: '' }));
vi.mock('../state/page-store.ts', () => ({
  showCard: () => undefined,
  usePage: { getState: () => ({ guide: 'lab' }) },
}));

const labIn = (path: string) =>
  parseLab(path, `---\npath: ${path}\n---\n## Step\n~~~check\nservice web exists\n~~~\n`);

test.each([
  ['challenges', 2],
  ['incidents', 2],
  ['swarm', 0],
])('in a lab of the path %s, asking about two objects counts as %i hints', (path, hints) => {
  const lab = labIn(path);
  switchLab(lab, false);
  for (const name of ['web', 'db', 'web']) askWhy({ type: 'service', name });
  expect(whyHintsIn(lab.steps[0])).toBe(hints);
  expect(useLab.getState().isHinted).toBe(hints > 0);
});

test.each([
  [{ allowsHints: true, allowsWhy: false }, false],
  [{ allowsHints: false, allowsWhy: true }, true],
  [{ allowsHints: false }, false],
  [{ allowsHints: true }, true],
])('an assignment with %j answers: %s', (terms, answers) => {
  useLab.setState({
    files: [[TERMS_FILE, JSON.stringify({ id: 'a', part: 0, variant: '', ...terms })]],
  });
  closeWhy();
  askWhy();
  expect(useWhy.getState().question !== undefined).toBe(answers);
  useLab.setState({ files: undefined });
});
