/** The smoke test for Windows and macOS: `npm start` builds and serves a page in which a container runs. */
import { chromium } from '@playwright/test';
import { root } from '../../tools/install.ts';
import { findBrowser } from '../../tools/find-browser.ts';
import { parseCommandLine } from '../../tools/usage.ts';
import { Program } from '../helpers/program.ts';
import { openPage, type } from '../helpers/terminal.ts';

parseCommandLine(
  `Usage:  node e2e/install/start-smoke.ts

Run npm start, open the page in a browser, and run a container in it`,
  {},
);

async function runContainer(address: string): Promise<void> {
  const executablePath = await findBrowser();
  const browser = await chromium.launch(executablePath ? { executablePath } : {});
  try {
    const page = await browser.newPage();
    page.on('pageerror', (error) => console.error(error));
    await openPage(page, `${address}?nodes=1`);
    // Python needs the generated library and a pack, which the build makes on this computer.
    await type(page, 'node1', 'docker run --rm python:alpine python -c "print(6 * 7)"', /^42$/m);
  } finally {
    await browser.close();
  }
}

console.log('Running npm start ...');
const server = new Program('npm start -- --port 0', root);
try {
  const [, address] = await server.prints(/ready at (http\S+)\s/);
  await runContainer(address!);
} finally {
  await server.interrupt();
}
console.log('1 passed, 0 failed');
