/**
 * Browser tests for custom labs, loaded from a URL, dropped onto the page or contained in a link. They are
 * rendered as text and work like the built-in labs.
 */
import { expect, test, type Page } from '@playwright/test';
import { ownLab } from '../../src/testing/own-labs.ts';
import { drop } from '../helpers/folder-drop.ts';
import { skipPreloading } from '../helpers/preloading.ts';
import { openPage, prompt, type } from '../helpers/terminal.ts';

test.beforeEach(skipPreloading);

const LAB = `---
title: Data that stays
machines: 1
view: containers
---
It begins here. ![spy](http://elsewhere.test/spy.png) [Read on](https://elsewhere.test/) <img src=x>

\`\`\`setup
echo prepared > note
\`\`\`

## Keep a file

\`\`\`predict
What comes?
- [x] an id
- [ ] nothing
> That of the container.
\`\`\`

\`\`\`run
docker run -d --name web -v data:/data alpine sleep 1000
\`\`\`

\`\`\`question
What stands in \`note\`?
= node1$ cat note
\`\`\`

\`\`\`check node1 The volume is there
docker volume inspect data && docker volume create trace
\`\`\`

\`\`\`hint
One
\`\`\`

\`\`\`hint
Two
\`\`\`

## Now you

\`\`\`check node1 There is a word
test -s /root/word
\`\`\`

\`\`\`solution
node1$ echo hello > word
\`\`\`
`;

const guide = (page: Page) => page.getByRole('region', { name: 'Step' });

async function solve(page: Page): Promise<void> {
  const step = guide(page);
  await expect(page.locator('.terminal-tab')).toHaveCount(1);
  await expect(step).toContainText('[spy] Read on (https://elsewhere.test/) <img src=x>');
  await expect(step.locator('img, a')).toHaveCount(0);
  await expect(page.getByText('Setting up the lab…')).toHaveCount(0);
  await prompt(page);
  await page.getByLabel('an id').check();
  await page.getByRole('button', { name: 'Confirm prediction' }).click();
  await expect(step).toContainText('Now run the next command to find out.');
  await page.getByRole('button', { name: 'Run on node1' }).click();
  await expect(step).toContainText('Your prediction was right.');
  await expect(step).toContainText('That of the container.');
  await page.getByRole('textbox', { name: 'Your answer' }).fill('nothing');
  await page.keyboard.press('Enter');
  await expect(step).toContainText('Not quite.');
  await page.getByRole('textbox', { name: 'Your answer' }).fill(' Prepared');
  await page.keyboard.press('Enter');
  await expect(step).toContainText('Correct.');
  await expect(page.locator('.check[data-state="done"]')).toHaveCount(1);
  await page.getByRole('button', { name: 'Hint', exact: true }).click();
  await expect(step).not.toContainText('Two');
  await page.getByRole('button', { name: 'Show hint 2 of 2' }).click();
  await expect(step).toContainText('Two');
  // The lab's script ran in a copy of the cluster, so it didn't change this one.
  await type(page, 'node1', 'docker volume ls -q | wc -l', /\n1\n/);
  await page.getByRole('button', { name: 'Next step' }).click();
  await page.getByRole('button', { name: 'Solution' }).click();
  await page.getByRole('button', { name: 'Run on node1' }).click();
  await expect(page.getByRole('button', { name: 'Next step' })).toBeVisible();
}

test('a lab and a catalog load from another URL', async ({ page }) => {
  const asked: string[] = [];
  await page.route('http://labs.test/**', (route) => {
    const { pathname } = new URL(route.request().url());
    asked.push(pathname);
    const texts: Readonly<Record<string, string>> = {
      '/course/catalogue.md': '# Our course\n\n## Week 1\n- [Data](data.md): first\n',
      '/course/data.md': LAB,
    };
    const body = texts[pathname];
    const headers = { 'access-control-allow-origin': '*' };
    return route.fulfill(body === undefined ? { status: 404, headers } : { body, headers });
  });
  page.on('request', (request) => {
    if (request.url().includes('elsewhere.test')) asked.push(request.url());
  });
  await openPage(page, '/?lab=http://labs.test/course/');
  await page.getByRole('link', { name: 'Data first' }).click();
  await solve(page);
  expect(new Set(asked)).toEqual(
    new Set(['/course/lab.md', '/course/index.json', '/course/catalogue.md', '/course/data.md']),
  );
  await page.getByRole('button', { name: 'Leave this lab' }).click();
  await expect(page.locator('.bar-lab')).toHaveText(ownLab('01-swarm').title);
  await expect(page.locator('.terminal-tab')).toHaveCount(3);
});

test('a dropped lab is stored in the URL', async ({ page }) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await drop(page, 'labs', { 'data.md': 'no lab' }, 'data.md');
  await expect(page.getByRole('alert')).toContainText('this lab has no steps');
  await drop(page, 'labs', { 'data.md': LAB.replaceAll('\n', '\r\n') }, 'data.md');
  await expect(page).toHaveURL(/#lab=/);
  await solve(page);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Now you' })).toBeVisible();
});

test("a lab without checks resumes after a reload and doesn't rerun its setup", async ({
  page,
}) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  const setup = (word: string) => `\`\`\`setup\necho ${word} >> done\n\`\`\`\n`;
  const text = `---\nmachines: 1\n---\n${setup('lab')}## One\nRead.\n## Two\n${setup('two')}Read.\n`;
  await drop(page, 'labs', { 'a.md': text }, 'a.md');
  for (const [title, done] of [
    ['One', '\nlab\n'],
    ['Two', '\nlab two\n'],
  ] as const) {
    await expect(page.getByRole('heading', { name: title })).toBeVisible();
    await expect(page.getByText('Setting up the lab…')).toHaveCount(0);
    await type(page, 'node1', 'xargs < done', done);
    await page.reload();
    await expect(page.getByRole('heading', { name: title })).toBeVisible();
    await type(page, 'node1', 'sleep 1; xargs < done', done);
    await page.getByRole('button', { name: 'Next step' }).click();
  }
});

test("a scenario's second terminal is a second shell, and its solution is collapsed", async ({
  page,
}) => {
  await openPage(page, '/?nodes=1');
  await prompt(page);
  await drop(page, 'scenario', {
    'index.json': JSON.stringify({
      details: {
        steps: [{ title: 'Serve', text: 'a.md' }],
        assets: { host01: [{ file: 'site/**', target: '~/' }] },
      },
    }),
    'assets/site/index.html': 'Ahoy',
    'a.md':
      '`docker run -p 80:80 -v ~/site:/usr/share/nginx/html nginx:alpine`{{execute}}\n\n' +
      '`watch date`{{execute T3}} `echo $((6 * 7))`{{execute T3}}\n\n' +
      '<details><summary>Solution</summary>\n\n`curl localhost`{{execute T2}}\n</details>',
  });
  await expect(page.getByRole('heading', { name: 'Serve' })).toBeVisible();
  await expect(guide(page)).not.toContainText('curl');
  await page.getByRole('button', { name: 'Run on node1', exact: true }).click();
  const rows = (name: string) => page.getByRole('tabpanel', { name, exact: true });
  await expect(rows('node1, terminal')).toContainText('start worker process');
  const third = page.getByRole('button', { name: 'Run on node1:3' });
  await third.first().click();
  await expect(rows('node1, terminal 3')).toContainText('Every 2.0s');
  await page.getByRole('button', { name: 'Hint', exact: true }).click();
  await guide(page).getByRole('button', { name: 'Solution' }).click();
  await page.getByRole('button', { name: 'Run on node1:2' }).click();
  await expect(rows('node1, terminal 2')).toContainText('Ahoy');
  // The command that blocks this shell is stopped, even though the node's last command was typed in another
  // shell.
  await third.nth(1).click();
  await expect(rows('node1, terminal 3')).toContainText('42');
});
