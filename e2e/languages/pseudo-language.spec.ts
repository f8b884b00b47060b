/**
 * In a pseudo-language that is 40% longer, no view, dialog or class page has untranslated or clipped text.
 * `DRYDOCK_LANG=es` checks the layout in a real language, and `DRYDOCK_SHOTS=FOLDER` saves screenshots.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect } from '@playwright/test';
import { pseudo } from '../../src/i18n/pseudo.ts';
import { classTest as test } from '../helpers/class-steps.ts';
import * as classTours from './pseudo/class-tours.ts';
import * as clusterTours from './pseudo/cluster-tours.ts';
import * as pageTours from './pseudo/page-tours.ts';
import { clippedIn, untranslatedIn } from './pseudo/problems.ts';
import { Tour } from './pseudo/tour.ts';

const TOURS = [
  ...Object.entries(clusterTours),
  ...Object.entries(pageTours),
  ...Object.entries(classTours),
];

for (const [name, take] of TOURS)
  test(`all text is translated and fits: ${name}`, ({ page, server }) =>
    take(new Tour(page), server));

test('the tours cover every dialog and menu in the source', () => {
  const popups = globSync('src/ui/**/*.tsx')
    .filter((file) => !file.includes('controls'))
    .filter((file) => /<(Dialog|Menu|MenuButton)\s|popover=/.test(readFileSync(file, 'utf8')))
    .map((file) => basename(file, '.tsx'));
  const stops = TOURS.join().match(/(?<=\.(popup|stop|load|check)\(['"])\w+/g)!;
  expect(popups).toContain('Help');
  expect(popups.filter((name) => !stops.includes(name))).toEqual([]);
});

test('planted mistakes are found', async ({ page }) => {
  const text = pseudo('Restart');
  await page.setContent(`
    <p>${text} node1 <code>docker ps</code> <b translate="no">tickets</b></p>
    <p title="Tooltip">${text} stopped <input placeholder="Name" aria-label="Label"></p>
    <p class="cut" style="width: 20px; overflow: hidden">${text}</p>
    <button class="spilled" style="width: 20px">${text}</button>
    <p>${text}<b class="over" style="margin: -20px">${text}</b></p>`);
  const body = page.locator('body');
  const words = (await untranslatedIn(body)).map((problem) => /\((.*?)\)/.exec(problem)![1]);
  expect(words).toEqual(['Tooltip', 'stopped', 'Name', 'Label']);
  expect(await clippedIn(body)).toEqual(
    [/^clipped.*cut/, /^clipped.*spilled/, /^overlap.*over/].map((each) =>
      expect.stringMatching(each),
    ),
  );
});
