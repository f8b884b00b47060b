/** The gallery's subjects, and the end of a demo. */
import { cleanup, render, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { demoGroups, demoNamed } from '../../../host/index.ts';
import { button, click, visited } from '../../../testing/dom.ts';
import { Explainer } from './Explainer.tsx';
import { Gallery } from './Gallery.tsx';
import { whatIfQuestion } from '../what-if-question.ts';

vi.mock('../../views/what-if/use-prepared.ts');

test('the gallery starts with a link to each subject, and Raft comes later', () => {
  render(<Gallery unknown="" />);
  const links = [...document.querySelectorAll('.gallery-subjects a')];
  const sections = links.map((link) =>
    document.querySelector<HTMLElement>(link.getAttribute('href')!)!,
  );
  const titles = sections.map((section) => section.querySelector('h2')?.textContent);
  expect(new Set(titles)).toEqual(new Set(demoGroups().map(([title]) => title)));
  expect(within(sections[0]!).getByText('Slow database')).toBeDefined();
  expect(within(sections[2]!).getByText('Retry storm')).toBeDefined();
});

async function readToEnd(name: string): Promise<void> {
  const demo = demoNamed(name)!;
  history.replaceState(null, '', `/?demos=${name}`);
  render(<Explainer demo={demo} />);
  for (const _beat of demo.beats.slice(1)) await click('Next');
}

test('a demo ends with the question of its what-if, and also offers the next demo', async () => {
  await readToEnd('retry-storm');
  expect(await button('What if the clients retried less often?')).toBe(document.activeElement);
  expect(screen.getByText('Next demo: Busy, not broken').getAttribute('href')).toBe(
    '?demos=busy-but-healthy',
  );
});

test('a demo without a what-if ends with the next demo', async () => {
  await readToEnd('frozen-worker');
  await click(/^Next demo/);
  expect(visited).toHaveBeenCalledWith('?demos=out-of-memory');
});

test('a reload returns to the same pause', async () => {
  await readToEnd('frozen-worker');
  await click('Back');
  const caption = screen.getByRole('heading', { level: 2 }).textContent;
  cleanup();
  render(<Explainer demo={demoNamed('frozen-worker')!} />);
  expect(screen.getByRole('heading', { level: 2 }).textContent).toBe(caption);
});

test('a what-if without a question gets one from its titles', () => {
  const whatIf = 'One | {n} replicas\nparameter n 2 from 1 to 3\nwait 1s';
  expect(whatIfQuestion({ ...demoNamed('retry-storm')!, whatIf })).toBe(
    'What if it were “2 replicas” instead of “One”?',
  );
});
