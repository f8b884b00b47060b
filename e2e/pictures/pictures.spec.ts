/** The README's animation and the manual's pictures, written to `docs/pictures`, and the article's stills. */
import { writeFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import UPNG from 'upng-js';
import { STILL_WIDTHS, stillName } from '../../src/ui/embed/figure/stills.ts';
import { figureIds, liveFigure } from '../helpers/article.ts';
import { embed } from '../helpers/cluster.ts';
import { SCENES, emptySwarm, run } from '../helpers/scenes.ts';
import { enter, openPage, prompt, type } from '../helpers/terminal.ts';
import { picturesOfClass } from './class.ts';
import { openView, type VIEWS } from '../helpers/views.ts';

const FOLDER = new URL('../../docs/pictures/', import.meta.url);
const STILLS = new URL('../../src/labs/articles/how-it-works/stills/', import.meta.url);
/** The number of colors in a screenshot. A limited palette makes the files several times smaller. */
const COLORS = 128;

/** Writes screenshots as one PNG file, which is animated if there are several. */
function save(name: string | URL, shots: readonly Buffer[], delaysMs: number[] = []): void {
  const images = shots.map((shot) => UPNG.decode(new Uint8Array(shot).buffer));
  const frames = images.map((image) => UPNG.toRGBA8(image)[0]!);
  const png = UPNG.encode(frames, images[0]!.width, images[0]!.height, COLORS, delaysMs);
  writeFileSync(
    typeof name === 'string' ? new URL(`${name}.png`, FOLDER) : name,
    new Uint8Array(png),
  );
}

async function picture(
  page: Page,
  view: (typeof VIEWS)[number],
  name = view.toLowerCase(),
): Promise<void> {
  await openView(page, view);
  await page.mouse.move(0, 0);
  await page.waitForTimeout(2000);
  save(name, [await page.locator('[data-picture]').screenshot()]);
}

test('one host', async ({ page }) => {
  await SCENES.host(page);
  await picture(page, 'Overview', 'host');
});

test('an image with two containers', async ({ page }) => {
  await page.goto('./?nodes=1&example=layers');
  await page.locator('[data-object="container:two"]').waitFor();
  await page.waitForTimeout(2000);
  await page.locator('[data-object$=":/data.db"]').click();
  await page.getByRole('button', { name: 'Append' }).click();
  await page.getByText('a whole copy').waitFor();
  await picture(page, 'Layers');
});

test('a failure demo', async ({ page }) => {
  await page.setViewportSize({ width: 1200, height: 675 });
  await page.goto('./?stage=two-leaders');
  await page.getByText('Press → to start').waitFor();
  for (let beat = 0; beat < 5; beat++) await page.keyboard.press('PageDown');
  await page.getByText('Two leaders at once').waitFor();
  save('two-leaders', [await page.screenshot()]);
});

test('an app with a slow database', async ({ page }) => {
  await openPage(page, './?nodes=3&seed=1');
  await type(page, 'node1', 'chaos demo slow-database');
  await page.getByText('Calls pile up').first().waitFor({ timeout: 120_000 });
  // The demo goes on to replace the API, whose restart has other causes.
  await page.getByRole('button', { name: 'Pause time' }).click();
  await picture(page, 'App');
});

test('a practice task', async ({ page }) => {
  await openPage(page, './?lab=publish-a-port&variation=2');
  await page.locator('[data-object="container:blog"]').waitFor();
  await prompt(page);
  await page.waitForTimeout(2000);
  save('practice', [await page.screenshot()]);
});

test('a failed drill', async ({ page }) => {
  test.setTimeout(400_000);
  const patience = { timeout: 300_000 };
  await page.setViewportSize({ width: 1366, height: 657 });
  await openPage(page, './?lab=ship-front-end&step=will-it-last-a-week');
  await page.locator('.drills button[aria-disabled="false"]').click(patience);
  await page.locator('.drill-card').waitFor(patience);
  await page.mouse.move(0, 0);
  await page.waitForTimeout(2000);
  save('drill', [await page.screenshot()]);
});

test('a solved puzzle', async ({ page }) => {
  await page.goto('./?puzzle=double-vote&moves=t2-t3-dv21t2-dv31t2');
  await page.getByText('Solved in 4 moves').waitFor();
  await page.waitForTimeout(2000);
  save('puzzle', [await page.screenshot()]);
});

test('an embedded cluster', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 760 });
  await embed(page, {
    view: 'raft terminal',
    height: '600',
    caption: 'Two managers',
    commands: [
      'docker swarm init --advertise-addr eth0',
      'node2$ docker swarm join --token {manager-token} 192.168.0.11:2377',
    ].join('\n'),
  });
  await page.waitForTimeout(2000);
  save('embed', [await page.locator('drydock-cluster').screenshot()]);
});

test('a Compose project', async ({ page }) => {
  await SCENES.compose(page);
  await picture(page, 'Compose');
});

test('a swarm', async ({ page }) => {
  await SCENES['swarm-7'](page);
  await picture(page, 'Services');
  await page.locator('.terminal-screen').first().click();
  // A node that missed the rumor of a join hears of it at its next push/pull.
  await run(page, 'sleep 25');
  await run(page, 'sleep 25');
  await run(page, 'chaos partition node1,node2 / node3,node4,node5,node6,node7; sleep 15');
  await picture(page, 'Raft');
  await picture(page, 'Gossip');
});

async function swarmWithTraffic(page: Page, nodes: number, managers: number): Promise<void> {
  await emptySwarm(page, nodes, managers);
  // The timeline shows the latest command, so these are typed without the wrapper of `run`.
  const create = 'docker service create --name web --replicas 6 -p 80:80 nginx:1.27';
  await type(page, 'node1', create, 'converged');
  await type(page, 'node1', 'chaos traffic 80 10');
  await page.waitForTimeout(5000);
  await enter(page, 'clear');
  await page.mouse.move(0, 0);
  await page.waitForTimeout(1000);
}

test('a crashed worker', async ({ page }) => {
  await swarmWithTraffic(page, 4, 3);
  await enter(page, 'chaos crash node4');
  await page.waitForTimeout(4000);
  save('swarm', [await page.screenshot()]);
});

test('the animation', async ({ page }) => {
  test.setTimeout(300_000);
  await swarmWithTraffic(page, 3, 3);

  const shots: Buffer[] = [];
  const delays: number[] = [];
  /** Records for `seconds`, and plays back `speed` times as fast. */
  const record = async (seconds: number, speed: number) => {
    for (const end = Date.now() + seconds * 1000; Date.now() < end;) {
      const start = Date.now();
      shots.push(await page.screenshot());
      await page.waitForTimeout(Math.max(0, 200 * speed - (Date.now() - start)));
      delays.push(Math.round((Date.now() - start) / speed));
    }
  };
  const frame = async (delayMs: number) => {
    shots.push(await page.screenshot());
    delays.push(delayMs);
  };
  const slider = page.getByRole('slider', { name: 'Rewind' });
  const second = async () => Number(await slider.getAttribute('aria-valuenow'));

  await record(2, 1);
  const beforeCrash = await second();
  await enter(page, 'chaos crash node3');
  await record(32, 4);
  await page.getByRole('button', { name: 'Pause time' }).click();
  await page.getByRole('button', { name: 'Resume time' }).waitFor();
  await page.mouse.move(0, 0);
  await frame(1200);
  for (let now = await second(); now >= beforeCrash; now = await second()) {
    await slider.press('ArrowLeft');
    await expect.poll(second).toBeLessThan(now);
    if (now % 2 === 0) await frame(150);
  }
  await page.waitForTimeout(1000);
  await frame(2000);
  save('overview', shots, delays);
});

test('a class', async ({ page }) => {
  const shot = async (name: string) => save(name, [await page.screenshot()]);
  await picturesOfClass(page, shot);
});

test.describe('the article', () => {
  // With reduced motion, a figure waits in its initial state.
  test.use({ deviceScaleFactor: 2, contextOptions: { reducedMotion: 'reduce' } });

  test('its stills', async ({ page }) => {
    test.setTimeout(900_000);
    await page.goto('./how-it-works.html');
    for (const id of await figureIds(page))
      for (const [width, pixels] of Object.entries(STILL_WIDTHS)) {
        await page.setViewportSize({ width: width === 'wide' ? 1366 : pixels, height: 900 });
        const figure = await liveFigure(page, id);
        for (const colorScheme of ['light', 'dark'] as const) {
          await page.emulateMedia({ colorScheme });
          await page.waitForTimeout(600);
          const shot = await figure.locator('.figure-picture').screenshot();
          save(new URL(`${id}-${stillName(colorScheme, width)}`, STILLS), [shot]);
        }
      }
  });
});
