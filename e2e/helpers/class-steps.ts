/** Steps that the browser tests of classes share. `DRYDOCK_SHOTS=FOLDER` saves screenshots. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type Browser, type Page } from '@playwright/test';
import { Program } from './program.ts';
import { enter, openPage, prompt } from './terminal.ts';

/** `drydock class` on loopback. A restart keeps the port and the class. */
export class ClassServer {
  readonly state = mkdtempSync(join(tmpdir(), 'drydock-class-'));
  private program: Program | undefined;
  private port = '0';

  /** `name` must end in `.test`. */
  async start(name: string) {
    const options = `--host 127.0.0.1 --name ${name} --port ${this.port} --state "${this.state}"`;
    this.program = new Program(`node src/bin/command.js class ${options}`, '.');
    const [, address, code, link] = await this.program.prints(
      /(http\S+)\nJoin code +(\S+)\nYour page +(\S+)/,
    );
    this.port = new URL(address!).port;
    return { address: address!, port: this.port, code: code!, link: link! };
  }

  async stop(): Promise<void> {
    await this.program?.interrupt();
  }
}

export const serverTest = test.extend<{ server: ClassServer }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  server: async ({}, use) => {
    const server = new ClassServer();
    await use(server);
    await server.stop();
    rmSync(server.state, { recursive: true });
  },
});

/** Names that end in `.test` resolve to loopback. Unlike 127.0.0.1, browsers don't treat them as secure contexts. */
export const classTest = serverTest.extend({
  viewport: { width: 1366, height: 657 },
  launchOptions: async ({ launchOptions }, use) =>
    use({
      ...launchOptions,
      args: [
        ...launchOptions.args!,
        '--no-proxy-server',
        '--host-resolver-rules=MAP *.test 127.0.0.1',
      ],
    }),
});

export const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

export async function shot(page: Page, name: string): Promise<void> {
  const folder = process.env['DRYDOCK_SHOTS'];
  if (folder) await page.screenshot({ path: `${folder}/${name}.png` });
}

export async function downloaded(page: Page, name: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await download.path());
}

export async function handIn(page: Page): Promise<Buffer> {
  await button(page, 'Assignment').click();
  return downloaded(page, 'Hand in');
}

export async function newPage(browser: Browser, address: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await openPage(page, address);
  return page;
}

export async function run(page: Page, line: string): Promise<void> {
  await prompt(page);
  await page.locator('.xterm-helper-textarea').first().focus();
  await enter(page, line);
}

/**
 * Returns each row of the teacher's progress table as the student's name followed by the state of each step.
 */
export const gridOf = (teacher: Page) =>
  teacher.locator('.class-grid tbody tr').evaluateAll((rows) =>
    rows.map((row) => {
      const looks = [...row.querySelectorAll('td')].map((cell) => cell.dataset['look']);
      return `${row.querySelector('bdi')!.textContent}: ${looks.join(' ').replace('stuck', 'working')}`;
    }),
  );

export async function joinClass(page: Page, name: string, code: string): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Join code').fill(code);
  await button(page, 'Join').click();
}
