/** Finds the runtimes, servers, npm packs and snapshots that an assignment needs, by playing its solutions. */
import { t } from '../../../i18n/index.ts';
import { buildOf, onCurrentBuild } from '../../../host/index.ts';
import { findSnapshot } from '../../../host/sources/snapshots.ts';
import { createWatchedHost } from '../../../host/watched-host.ts';
import { hasSolutions, partsOf, type Assignment, type Part } from '../../../labs/class/index.ts';
import { singleQuote } from '../../../lib/base/index.ts';
import { PageMachines, type CreateCluster } from '../../guide/lab-editor/page-machines.ts';
import { siteSnapshots, snapshotsOnly } from '../../state/registry/site-snapshots.ts';
import type { ListedSnapshot } from '../../state/registry/site-snapshots.ts';
import { readRun } from '../../state/run/read-run.ts';
import { isSolvable } from '../teacher/make-assignment.ts';

/** A lab that couldn't be played through, and so may need more than was measured. */
export interface Unsolved {
  readonly title: string;
  readonly hasSolutions: boolean;
  /** The images and repositories that it asked for, and that neither Drydock nor the site has. */
  readonly missing: readonly string[];
}

export interface Needs {
  readonly parts: Set<string>;
  readonly packs: Set<string>;
  readonly snapshots: Set<ListedSnapshot>;
  readonly unsolved: Unsolved[];
}

export async function measureNeeds(
  assignment: Assignment,
  onProgress: (text: string) => void,
): Promise<Needs> {
  const needs: Needs = { parts: new Set(), packs: new Set(), snapshots: new Set(), unsolved: [] };
  const listed = await siteSnapshots();
  const missing = new Set<string>();
  const create = createWatchedHost((job) => {
    if ('load' in job) needs.parts.add(job.load);
    if ('packs' in job) for (const pack of job.packs) needs.packs.add(pack);
    if ('source' in job) {
      const snapshot = findSnapshot(listed, job);
      if (snapshot) needs.snapshots.add(snapshot);
      else missing.add(job.name);
    }
    return snapshotsOnly(job);
  });
  const parts = partsOf({ ...assignment, allowsSolutions: true }, '');
  for (const [i, part] of parts.entries()) {
    const { lab } = part;
    const { title } = lab;
    onProgress(t`Playing lab ${i + 1} of ${parts.length}, “${lab.title}”…`);
    if (lab.run !== undefined && needsOtherBuild(lab.run))
      throw new Error(
        t`“${lab.title}” starts from a run of another simulator build. Save that run again with this release`,
      );
    missing.clear();
    if (!(await isSolvable(lab, create))) {
      const { files } = assignment.labs[i]!;
      needs.unsolved.push({ title, hasSolutions: hasSolutions(files), missing: [...missing] });
    }
    const others = namedIn(part, listed).filter((each) => !needs.snapshots.has(each));
    for (const each of others) needs.snapshots.add(each);
    await buildImages(part, others, create);
  }
  return needs;
}

/** The snapshots that a lab's text names, with any tag. Students may use one that the play didn't reach. */
function namedIn({ files }: Part, listed: readonly ListedSnapshot[]): ListedSnapshot[] {
  const text = files.map(([, each]) => each.toLowerCase()).join('\n');
  return listed.filter(({ name }) => text.includes(name.toLowerCase().replace(/:[^/]*$/, '')));
}

/** A build shows which base images and npm packs it needs. */
async function buildImages({ lab }: Part, all: readonly ListedSnapshot[], create: CreateCluster) {
  const images = all.filter(({ source }) => source === 'image');
  if (images.length === 0) return;
  const cluster = new PageMachines(lab, create);
  try {
    await cluster.start(undefined);
    for (const { name } of images)
      await cluster.exec('node1', /* untranslated: a command */ `docker pull ${singleQuote(name)}`);
  } finally {
    await cluster.stop();
  }
}

function needsOtherBuild(link: string): boolean {
  const shared = readRun(link);
  if (typeof shared === 'string') return false;
  const build = buildOf(shared.run);
  return build !== undefined && build !== buildOf(onCurrentBuild(shared.run));
}
