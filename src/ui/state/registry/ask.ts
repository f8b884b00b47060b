/**
 * Requests from nodes for packages and repositories. The user approves each external registry, and each repository
 * on GitHub, once. A single-file page serves its own bundled packages.
 */
import type { SourceAnswer, SourceJob } from '../../../api/index.ts';
import { readContentPolicy } from '../../../host/index.ts';
import { fetchWhere, packsOfPage, type Ask } from '../../../host/sources/outside.ts';
import { GITHUB, GitHub, gitHubName } from '../../../host/sources/github.ts';
import { noSource } from '../../../host/sources/snapshots.ts';
import { t } from '../../../i18n/index.ts';
import { isAllowed, withProgress } from './dialogs.tsx';
import { noteDownload } from './download-store.ts';
import { fromSite } from './site-snapshots.ts';

const fetchAllowed = fetchWhere((origin) =>
  isAllowed(origin, () => ({
    title: t`Download packages`,
    question: t`A program on a node wants to download packages from ${origin}. Allow it?`,
    detail: t`Your browser will contact that address. The downloads are saved with this run.`,
  })),
);

const gitHub = new GitHub(GITHUB);
/** Finished and pending downloads, which all nodes share. */
const downloads = new Map<string, Promise<SourceAnswer>>();

async function download(job: SourceJob, name: string): Promise<SourceAnswer> {
  const allows = await readContentPolicy();
  const isReachable = (origin: string) =>
    allows('connect-src', '*', 'https:', origin, new URL(origin).host);
  if (!Object.values(GITHUB).every(isReachable))
    // untranslated: terminal output
    return noSource(job, "this site's Content-Security-Policy blocks GitHub");
  const question = () => ({
    title: t`Download from GitHub`,
    question: t`A node wants to download the repository ${name} from GitHub. Allow it?`,
    detail: t`Your browser will contact GitHub without logging in. The files are saved with this run.`,
  });
  if (!(await isAllowed(name.toLowerCase(), question)))
    // untranslated: terminal output
    return noSource(job, 'you blocked the download. To allow it, reload the page and try again');
  const result = await withProgress(
    () => t`Downloading ${name}…`,
    (watcher) => gitHub.download(job, watcher),
  );
  if (!('missing' in result)) noteDownload();
  return result;
}

async function fromGitHub(job: SourceJob): Promise<SourceAnswer | undefined> {
  const name = gitHubName(job);
  if (name === undefined) return undefined;
  const key = JSON.stringify([name.toLowerCase(), job.ref, job.folder]);
  if (!downloads.has(key) && !job.isSnapshotOnly) downloads.set(key, download(job, name));
  const result = await downloads.get(key);
  if (result && 'missing' in result) downloads.delete(key);
  return result;
}

export const answer: Ask = async (job) => {
  if ('source' in job) return (await fromSite(job)) ?? fromGitHub(job);
  return 'packs' in job ? packsOfPage(job) : fetchAllowed(job);
};
