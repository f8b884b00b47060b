/** Tours of the main page: its views, dialogs and menus. */
import { openStory } from '../../helpers/story.ts';
import { drop } from '../../helpers/folder-drop.ts';
import { chooseFromMenu, chooseOnTimeline, chooseTool, LANGUAGE_MENU } from '../../helpers/menu.ts';
import { ROLLING_UPDATE, updateAllAtOnce } from '../../helpers/other-outcome.ts';
import { run } from '../../helpers/scenes.ts';
import { enter, prompt } from '../../helpers/terminal.ts';
import { openView, showPicture, VIEWS } from '../../helpers/views.ts';
import { LANGUAGE, LAPTOP, PHONE, type Tour } from './tour.ts';
import { setScreen } from '../../helpers/screen.ts';

type View = (typeof VIEWS)[number];
const OF_SWARM: readonly View[] = ['Overview', 'Services', 'Request', 'Raft', 'Gossip'];
const OF_HOST: readonly View[] = ['Overview', 'Compose', 'Layers', 'Processes'];

async function start(tour: Tour, nodes: number, ...lines: string[]): Promise<void> {
  await tour.open(`${nodes} new nodes`, `/?nodes=${nodes}&seed=1`, '.xterm-rows');
  await prompt(tour.page);
  await tour.page.locator('.terminal-screen').first().click();
  for (const line of lines) await run(tour.page, line);
}

/** Visits views and their tabs on a laptop, and the views on a phone. */
async function visit(tour: Tour, name: string, views: readonly View[]): Promise<void> {
  for (const size of [PHONE, LAPTOP]) {
    await setScreen(tour.page, size);
    await showPicture(tour.page);
    for (const view of views) {
      await openView(tour.page, view);
      await tour.stop(`${name} ${view}`);
      if (size === LAPTOP) await tour.stopAtEach(`${name} ${view}`, '.canvas-view [role=tab]');
      if (size === LAPTOP && (await tour.page.locator('.protocol').isVisible())) {
        await tour.click(`${view} details`);
        await tour.stop(`${name} ${view} details`, '.inspector');
        await tour.click('Close the inspector');
      }
    }
  }
  await openView(tour.page, 'Overview');
}

async function search(tour: Tour, action: string): Promise<void> {
  await tour.click('Search');
  await tour.page.getByRole('dialog').locator('input').fill(action);
  await tour.page.getByRole('option', { name: action }).first().click();
}

async function inspect(tour: Tour, ...kinds: string[]): Promise<void> {
  for (const kind of kinds) {
    const object = `.canvas-view [data-object^="${kind}:"]`;
    await tour.page
      .locator(`${object}:is(button), ${object} button`)
      .first()
      .dispatchEvent('click');
    await tour.stop(`inspector of a ${kind}`, '.inspector');
    await tour.page.locator('.inspector-close').click();
  }
}

export async function swarm(tour: Tour): Promise<void> {
  const { page } = tour;
  await start(
    tour,
    3,
    'docker swarm init --advertise-addr eth0 && T=$(docker swarm join-token -q manager)',
    'for n in 2 3; do ssh node$n docker swarm join --token $T node1:2377; done',
    'docker network create -d overlay back',
    'docker service create -d --name gpu --constraint node.labels.gpu==yes nginx:1.25',
    'docker service create -q --name web --network back -p 80:80 --replicas 4 nginx:1.25',
    'curl -s 127.0.0.1 && chaos partition node3 && sleep 8',
  );
  await tour.click('Pause time');
  await visit(tour, 'swarm', OF_SWARM);
  await inspect(tour, 'node', 'service', 'task', 'network');
  // This menu keeps the items that it opened with.
  await tour.speak(LANGUAGE);
  await page.locator('.node-name').first().click({ button: 'right' });
  await tour.check('ActionMenu');
  await page.getByRole('menu').press('Escape');
  await tour.speak('en');
  await page.locator('.why-button').first().click();
  await tour.stop('explanation', '.why-chain');
  await tour.click('Close the explanation');
  await tour.click('Send traffic to port 80');
  await tour.stop('traffic', '.traffic');
  await tour.click('Show the whole run');
  await tour.stop('timeline', '.timeline');
  await search(tour, 'What if: fork');
  await tour.popup('WhatIfDialog');
}

export async function difference(tour: Tour): Promise<void> {
  await setScreen(tour.page, LAPTOP);
  await tour.open('lab', '/?lab=01-first-container', '.guide-body .command');
  await prompt(tour.page);
  await tour.page.locator('.terminal-screen').click();
  await enter(tour.page, 'docker run -d --name web --cap-drop NET_RAW nginx');
  await tour.stop('difference', '[data-difference]');
  await tour.open('update', ROLLING_UPDATE, '.guide-body .question');
  await updateAllAtOnce(tour.page);
  await tour.stop('consequence', '.adviser [data-difference]');
  await tour.click('Compare both runs');
  await tour.popup('RunsDialog');
}

export async function host(tour: Tour): Promise<void> {
  const services = 'web: {image: nginx:1.25, depends_on: [db]}, db: {image: redis:7}';
  await start(
    tour,
    1,
    "printf 'FROM alpine:3.18\\nRUN touch /data\\n' > Dockerfile && docker build -qt job .",
    `echo '{name: shop, services: {${services}}}' > compose.yaml && docker compose up -d`,
    'docker run -d --name web -p 8080:80 -m 64m -v data:/data nginx:1.25',
    "! docker run --name job job sh -c 'echo >> /etc/motd; rm /etc/issue; exit 1'",
  );
  await inspect(tour, 'container', 'volume');
  await visit(tour, 'host', OF_HOST);
  await tour.click(':8080');
  await tour.stop('web page', '.web');
  await chooseTool(tour.page, 'Edit a file');
  await tour.stop('editor', '.editor');
  await tour.click('Folder actions');
  await tour.popup('FileTree');
  const row = tour.page.locator('.file-rows button', { hasText: 'Dockerfile' });
  await row.click({ button: 'right' });
  await tour.popup('Rows');
  // A question keeps the language that it appeared in.
  await tour.speak(LANGUAGE);
  await row.press('F2');
  await tour.page.locator('.path-dialog').waitFor();
  await tour.check('PathDialog');
}

const PROJECT = {
  'compose.yaml': `services:
  web: {build: ., ports: ['80:80']}
  back: {image: shop/back, ports: ['80:80']}
  job: {build: job}
`,
  Dockerfile: `FROM python:3.13-alpine
RUN wget https://example.com/data || true
RUN pip install no_such_package
COPY data /
`,
};

export async function limits(tour: Tour): Promise<void> {
  const { page } = tour;
  await start(tour, 1);
  // A confirmation keeps the language that it appeared in.
  await tour.speak(LANGUAGE);
  await drop(page, 'shop', PROJECT);
  await tour.stop('project report', '.project-report');
  await start(
    tour,
    1,
    "printf 'FROM alpine:3.18\\nRUN wget https://example.com/data\\n' > Dockerfile",
    '! docker build -qt job .',
  );
  await tour.stop('offer of a placeholder', '.adviser[data-kind="notice"]');
  await run(page, 'chaos placeholder on && docker build -qt job .');
  await tour.stop('notes of an image', '.adviser[data-kind="notice"]:has-text("Image job")');
  await (await openStory(page)).locator('.story-source a').click();
  await tour.stop('inspector of a command', '.inspector');
  await chooseTool(tour.page, 'Edit a file');
  await page.locator('.editor').getByText('Dockerfile').first().click();
  await tour.stop('limits of a Dockerfile', '.editor-limits');
}

export async function otherViews(tour: Tour): Promise<void> {
  await start(tour, 1);
  const visited = [...new Set([...OF_SWARM, ...OF_HOST])];
  for (const view of [...visited, 'LinuxKit'] as const) {
    await openView(tour.page, view);
    await tour.stop(`empty ${view}`);
  }
  await tour.click('Build an example');
  await tour.page.locator('.kit-stack').waitFor();
  await visit(
    tour,
    'other',
    VIEWS.filter((view) => !visited.includes(view)),
  );
  await openView(tour.page, 'Swarm, Kubernetes and Mesos');
  await tour.click('Default timers');
  await tour.popup('ControlLoops');
}

export async function dialogs(tour: Tour): Promise<void> {
  const { page } = tour;
  await start(tour, 1, 'docker pull -q node:20-alpine', 'docker run -d --name web nginx');
  await tour.click(/^Speed/);
  await tour.popup('TimeControls');
  await tour.click('More views');
  await tour.popup('ViewBar');
  await tour.click('Terminal tools');
  await tour.popup('TerminalPanel');
  await tour.click('Search');
  await tour.popup('Palette');
  await tour.click('Share');
  await tour.popup('Share');
  await chooseFromMenu(page, 'Help');
  await tour.popup('Help');
  await chooseFromMenu(page, 'My runs');
  await tour.popup('MyRuns');
  await chooseFromMenu(page, 'Start a large cluster');
  await tour.popup('Sizes');
  await chooseFromMenu(page, 'Failure demos');
  await tour.stop('failures');
  await chooseOnTimeline(tour.page, 'Rewind to before your last command');
  await page.getByRole('button', { name: 'Resume time' }).waitFor();
  await page.locator('.xterm-helper-textarea').press('Control+c');
  await prompt(page);
  // The question is declined, so nothing is requested.
  await enter(
    page,
    'docker run -w /srv node:20-alpine npm install --registry https://npm.test no-such-package',
  );
  await tour.popup('dialogs');
  await tour.click('Branches');
  await tour.popup('Branches');
  await search(tour, 'Write a lab');
  await tour.stop('lab editor', '.workshop');
  await tour.speak(LANGUAGE);
  await page.locator(LANGUAGE_MENU).click();
  await tour.check('TopBar');
}

export async function requests(tour: Tour): Promise<void> {
  const server = 'docker run -d --name web -p 80:80 -p 81:81 nginx';
  await start(tour, 1, `${server} && sleep 2 && curl -s 127.0.0.1`);
  await openView(tour.page, 'Request');
  await tour.click('Requests, newest first');
  await tour.popup('RequestPanel');
  await tour.click('Send one request');
  await tour.popup('SendOne');
}

export async function drafts(tour: Tour): Promise<void> {
  // The title has no words, because an author's text isn't translated.
  await tour.page.addInitScript(() =>
    localStorage.setItem('drydock.earlier-drafts', JSON.stringify(['# 1\n\n## 2\n'])),
  );
  await start(tour, 1);
  await search(tour, 'Write a lab');
  await tour.click('Earlier drafts');
  await tour.popup('DraftButtons');
}

export async function store(tour: Tour): Promise<void> {
  await start(tour, 1);
  await drop(tour.page, 'shop', { Dockerfile: 'FROM alpine:3.18\n' });
  await tour.click('Break it as a replicated store');
  await tour.click('Options');
  await tour.popup('FolderOptions');
}

export async function largeCluster(tour: Tour): Promise<void> {
  await tour.load('Starting', '/?nodes=100&managers=3', '.large-dialog');
  await tour.speak('en');
  await tour.page.getByRole('button', { name: 'Deploy a service' }).click({ timeout: 120_000 });
  await tour.page.locator('.racks-service').waitFor();
  await tour.click('Power off a rack');
  await tour.click('Pause time');
  await visit(tour, 'large', ['Overview', 'Gossip']);
}
