/** Steps that export a SCORM package and launch it in scorm-again, an independent runtime. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect, type Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import type { Site } from './site.ts';

const require = createRequire(import.meta.url);

const TITLE = 'Web <servers> & "more"';

const step = (name: string) => `## Start ${name}

\`\`\`run
docker run -d --name ${name} nginx
\`\`\`

\`\`\`check
container ${name} is running on node1
\`\`\`
`;

const LAB = `---\ntitle: Two servers\nnodes: 1\n---\n\n${step('one')}\n${step('two')}`;

interface Cmi {
  readonly suspend_data?: string;
  readonly core: Readonly<Record<string, unknown>>;
}

/** The part of scorm-again that the test uses. */
interface Runtime {
  loadFromJSON(data: object): void;
  on(event: string, listener: () => void): void;
  LMSGetLastError(): string;
  renderCMIToJSONObject(): { cmi: Cmi };
}

interface Lms {
  Scorm12API: new (settings: object) => Runtime;
  API: Runtime;
  record: { committed?: Cmi; isFinished?: boolean; errors: string[] };
}

/** Starts a session with the data that the LMS has stored, and returns the student's page. */
export async function launch(page: Page, address: string, cmi: Cmi) {
  await page.goto(address);
  await page.addScriptTag({ path: require.resolve('scorm-again/scorm12') });
  await page.evaluate((stored) => {
    const lms = window as unknown as Lms;
    const api = (lms.API = new lms.Scorm12API({}));
    const record: Lms['record'] = (lms.record = { errors: [] });
    api.loadFromJSON({ cmi: stored });
    api.on('LMSCommit', () => (record.committed = api.renderCMIToJSONObject().cmi));
    api.on('LMSFinish', () => (record.isFinished = true));
    api.on('LMSSetValue', () => api.LMSGetLastError() === '0' || record.errors.push('set'));
    document.body.innerHTML = '<iframe src="course/index.html" width="1400" height="860"></iframe>';
  }, cmi);
  return page.frameLocator('iframe').frameLocator('iframe');
}

export const recordOf = (page: Page) => page.evaluate(() => (window as unknown as Lms).record);

export async function exportPackage(page: Page, site: Site, passingScore = '') {
  await page.goto(`${site.address}?teach`);
  const lab = { name: 'lab.md', mimeType: 'text/markdown', buffer: Buffer.from(LAB) };
  await page.getByLabel('Add your own lab').setInputFiles(lab);
  await expect(page.getByRole('group', { name: 'Two servers' })).toBeVisible();
  await page.getByLabel('Title').fill(TITLE);
  await page.getByRole('button', { name: 'Make the assignment' }).click();
  await expect(page.getByText('This link works only on your computer.')).toBeVisible();
  await page.getByLabel('Passing score').fill(passingScore);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download SCORM package' }).click();
  const zip = readFileSync(await (await download).path());
  await expect(page.getByText(`.zip (${(zip.length / 1e6).toFixed(1)} MB).`)).toBeVisible();
  const { 'imsmanifest.xml': manifest, ...files } = unzipSync(zip);
  const listed = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, 'text/xml');
    const paths = [...xml.querySelectorAll('file')].map((file) => file.getAttribute('href')!);
    return { title: xml.querySelector('item > title')?.textContent, paths: paths.sort() };
  }, strFromU8(manifest!));
  expect(listed).toEqual({ title: TITLE, paths: Object.keys(files).sort() });
  expect(listed.paths.join('\n')).not.toMatch(/^(machines|packs)\/|\/python-/m);
  expect(strFromU8(manifest!)).not.toContain('masteryscore');
  for (const [path, content] of Object.entries(files)) site.put(`course/${path}`, content);
  return site.put('lms.html', '<!doctype html><title>LMS</title>');
}
