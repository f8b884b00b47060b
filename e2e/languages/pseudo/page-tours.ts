/** Tours of the landing page, labs, demos and the stack report. */
import { LANGUAGE, type Tour } from './tour.ts';
import { chooseFromMenu, LANGUAGE_MENU } from '../../helpers/menu.ts';

const LAB_READY = '.guide-next[aria-disabled="false"]';
const STACK = `services:
  photos:
    image: registry.example.com/photos:4
    ports: ['80:8000']
    volumes: [uploads:/uploads]
    x-drydock: {start: 1s, sigterm: graceful}
volumes:
  uploads:
`;

export async function labs(tour: Tour): Promise<void> {
  await tour.open('landing page', '/', '.language');
  await tour.stopOnPhone('landing page');
  await tour.click('Just play');
  await tour.popup('Opening');
  await tour.speak(LANGUAGE);
  await tour.page.locator(LANGUAGE_MENU).click();
  await tour.check('LanguageMenu');
  await tour.open('lab', '/?lab=01-first-container', LAB_READY);
  await tour.page.locator('.command-run:enabled').first().click();
  await tour.stop('lab after a command', '[data-object^="container:"]');
  await tour.click(/^Step 1 of/);
  await tour.popup('Steps');
  await tour.click('Hint');
  await tour.click('More help');
  await tour.popup('StepActions');
  await tour.stopOnPhone('lab');
  await chooseFromMenu(tour.page, 'All labs');
  await tour.stopOnPhone('catalog');
  await tour.popup('Catalog');
  await tour.open('challenge', '/?lab=17-three-and-three', LAB_READY);
  await tour.open('incident', '/?lab=31-old-price&variation=5', LAB_READY);
  await tour.click('Hint');
  await tour.stop('hint');
}

export async function demos(tour: Tour): Promise<void> {
  const { page } = tour;
  await tour.open('gallery', '/?demos', '.gallery li svg');
  await tour.stopOnPhone('gallery');
  await tour.open('explainer', '/?demos=leader-crash', '.explainer-picture');
  await page.locator('.explainer-picture').click({ clickCount: 2 });
  await tour.stopOnPhone('explainer');
  await page.locator('.explainer-picture').click({ clickCount: 4 });
  await page.locator('.explainer-next').click();
  await tour.stop('comparison', '.what-if section:last-of-type .scene-picture');
  await tour.open('stage', '/?stage=leader-crash', '.stage .language');
  await page.getByText('Press → to start').waitFor({ timeout: 120_000 });
  for (const beat of [1, 2, 3]) {
    await page.keyboard.press('PageDown');
    await tour.stop(`stage ${beat}`, '.stage .scene-picture');
  }
  await tour.open('embed', '/?embed=1&nodes=1', '.xterm-rows');
  await tour.stopOnPhone('embed');
}

export async function puzzles(tour: Tour): Promise<void> {
  await tour.open('puzzles', '/?puzzles', '.puzzle-list');
  await tour.open('puzzle', '/?puzzle=double-vote&moves=t2-t3-dv21t2-dv31t2', '.puzzle-outcome');
  await tour.click('Replay with the rule on');
  await tour.stop('debrief', '.puzzle-outcome b');
  await tour.open('gossip puzzle', '/?puzzle=ping-only', '[data-message]');
  await tour.stopOnPhone('gossip puzzle');
  await tour.speak(LANGUAGE);
  await tour.page.locator('[data-message]').click();
  await tour.check('Card');
}

export async function stackReport(tour: Tour): Promise<void> {
  const { page } = tour;
  page.setDefaultTimeout(90_000);
  await tour.open('stack form', '/?stack', 'textarea');
  await tour.stopOnPhone('stack form');
  await page.getByLabel('Stack file').fill(STACK);
  await tour.click('Play the failures');
  await page.getByText('Data left behind').first().waitFor();
  await tour.click('Stop');
  await tour.click('Find a fix');
  await tour.stop('stack report', 'text=Watch side by side');
  await tour.click(/^Share/);
  await tour.popup('ShareStack');
  await tour.click('Watch side by side');
  await tour.popup('Watch');
  await tour.stopOnPhone('stack report');
}

export async function lesson(tour: Tour): Promise<void> {
  // The headings and the file's name have no words, because a lesson's own text isn't translated.
  const body = '# 1\n\n## 2\n\n~~~console\n$ docker ps\n$ docker stop <id>\n~~~\n';
  await tour.page.route(
    ({ pathname }) => pathname === '/1.md',
    (route) => route.fulfill({ body }),
  );
  await tour.open('lesson', '/?lab=1.md', '.lesson-count button');
  await tour.click('Contents');
  await tour.popup('Contents');
  await tour.click('Which?');
  await tour.popup('VerdictCount');
}
