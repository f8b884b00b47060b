/** Builds a SCORM package in the browser, from the files of the site that serves this page. */
import { strToU8 } from 'fflate';
import { t } from '../../../i18n/index.ts';
import type { Assignment } from '../../../labs/class/index.ts';
import { measureNeeds } from './measure-needs.ts';
import { packagedCopy, siteFiles, translationFiles, writtenFiles } from './package-files.ts';
import { PLAN_FILE, type PackagePlan } from './plan.ts';
import { zipOf } from './zip.ts';

const DOWNLOADS_AT_ONCE = 6;

/** Throws an error for the teacher. */
export async function makePackage(assignment: Assignment, onProgress: (text: string) => void) {
  if (import.meta.env.DEV)
    throw new Error(t`the development server has no built files to copy. Use “npm start”`);
  if (document.getElementById('packs'))
    throw new Error(
      t`the single-file page has no separate files to copy. Use a hosted Drydock, or “drydock class”`,
    );
  const plan = (await (await fetchFile(PLAN_FILE, 'no-cache')).json()) as PackagePlan;
  const needs = await measureNeeds(assignment, onProgress);
  const paths = [...siteFiles(plan, needs), ...translationFiles(plan, assignment)];
  const copied = await copyFiles(paths, (count) =>
    onProgress(t`Copying files… ${Math.floor((10 * count) / paths.length) * 10}%`),
  );
  const copy = await packagedCopy(assignment);
  const written = Object.entries(writtenFiles(copy, plan, paths, needs.snapshots)).map(
    ([path, text]) => [path, strToU8(text)] as const,
  );
  const zip = await zipOf(new Map<string, Uint8Array>([...written, ...copied]));
  return { zip, needs };
}

async function copyFiles(paths: readonly string[], onProgress: (count: number) => void) {
  const files = new Map<string, Uint8Array>();
  const waiting = [...paths];
  const work = async () => {
    for (let path = waiting.pop(); path !== undefined; path = waiting.pop()) {
      files.set(path, new Uint8Array(await (await fetchFile(path)).arrayBuffer()));
      onProgress(files.size);
    }
  };
  // After a failure, the other downloads must end before the error replaces the progress.
  const results = await Promise.allSettled(Array.from({ length: DOWNLOADS_AT_ONCE }, work));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
  return files;
}

async function fetchFile(path: string, cache: RequestCache = 'default'): Promise<Response> {
  const response = await fetch(path, { cache }).catch(() => undefined);
  // Some servers return their index page instead of a 404.
  if (response?.ok && !response.headers.get('content-type')?.includes('html')) return response;
  throw new Error(t`${path} couldn’t be downloaded. Check your connection, and reload this page`);
}
