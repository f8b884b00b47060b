/** Files that a process didn't find, and where they are instead. */
import type { PathFacts } from '../../../api/index.ts';
import { baseOf, dirOf } from '../../../lib/go-compat/index.ts';
import { because, type Finding } from '../finding.ts';
import { explainDiscarded } from '../history/builds.ts';
import { secretMountsIn } from '../learner-files.ts';
import { commandLine, projectOf } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { explainLostData } from './data.ts';
import { explainNotInImage, stageAt } from './dockerfile.ts';
import { argvFix, optionFix } from './fixes.ts';
import { explainStaleImage } from './images.ts';
import { explainHidden, explainSource, explainStaleMount, tmpfsAt } from './mounts.ts';
import {
  causeAt,
  hasContainer,
  imagePaths,
  inside,
  inspect,
  isWithin,
  mountAt,
  sourceName,
  statOf,
  type ContainerSite,
  type Site,
} from './site.ts';

type File = Pick<PathFacts, 'path' | 'cwd'> & Partial<Pick<PathFacts, 'reached'>>;

export async function explainMissing(site: Site, file: File): Promise<Finding> {
  return (
    carriageReturn(site, file.path) ??
    because(missingFile(site, file.path), await whereItIs(site, file))
  );
}

/** The name that wasn't found ends in a carriage return. */
export const carriageReturn = rule('name ends in a carriage return', (site: Site, name: string) =>
  name.endsWith('\r')
    ? causeAt(site, { kind: 'crlf-word', word: name.trim() || '\\r' })
    : undefined,
);

/** The lookup of the path failed with ENOENT. */
const missingFile = rule('file not found', (site: Site, path: string) =>
  causeAt(site, { kind: 'file-missing', path }, inside(site, 'ls', '-la', dirOf(path))),
);

async function whereItIs(site: Site, file: File): Answer {
  const { path } = file;
  if (!hasContainer(site))
    return (
      secretNotPassed(site, path) ??
      (await explainDiscarded(site, path)) ??
      explainNotInImage(site, file)
    );
  const isInImage = (await imagePaths(site, baseOf(path))).includes(path);
  // A mount over a stock image's sample content is meant to hide it.
  const isSample = site.role === 'other' && !(await stageAt(site)).from;
  return (
    // What happened to the file comes before the place that lacks it.
    (await explainStaleMount(site, path)) ??
    (isInImage && !isSample ? await explainHidden(site, path) : undefined) ??
    (isInImage ? undefined : await explainDiscarded(site, path)) ??
    (await explainLostData(site, path)) ??
    (await explainSource(site, mountAt(site.container, path))) ??
    notInMount(site, firstMissing(file), isInImage) ??
    emptiedTmpfs(site, path) ??
    (await explainStaleImage(site, baseOf(path))) ??
    // A file with the same name is only a guess, so these are last.
    firstOf([explainNotInImage, elsewhereInContainer, onlyInProject, onlyOnHost], site, file)
  );
}

/** The failed step mounts a secret at the path. BuildKit leaves out one that the client didn't pass. */
const secretNotPassed = rule('build secret not passed', (site: Site, path: string) => {
  const id = secretMountsIn(site.step ?? []).find(({ target }) => target === path)?.id;
  if (!id || !site.build) return undefined;
  const flag = `--secret id=${id},src=${site.build.context}/${id}`;
  const probe = { node: site.node, command: `${site.build.command} ${flag}` };
  const fix = { edits: [], commands: [probe], probe, isRetry: true };
  return causeAt(site, { kind: 'secret-not-passed', id }, undefined, [fix]);
});

/** A program may create its file, but not the directories above it. */
function firstMissing({ path, reached }: File): string {
  const start = reached && isWithin(path, reached.path) ? reached.path.length + 1 : path.length;
  const end = path.indexOf('/', start);
  return end < 0 ? path : path.slice(0, end);
}

/** The path is in a volume or a bind mount. */
const notInMount = rule(
  'file missing from a mount',
  (site: ContainerSite, path: string, isInImage: boolean) => {
    const mount = mountAt(site.container, path);
    if (!mount?.Source) return undefined;
    const { Source, Destination: target } = mount;
    const values = { target, source: sourceName(mount), rest: path.slice(target.length + 1) };
    return causeAt(
      site,
      { kind: isInImage ? 'mount-lacks' : 'not-in-mount', ...values },
      commandLine(['ls', '-la', Source]),
    );
  },
);

/** The path is on a tmpfs. */
const emptiedTmpfs = rule('file missing from a tmpfs', (site: ContainerSite, path: string) => {
  const target = mountAt(site.container, path)?.Destination ?? tmpfsAt(site, path);
  return target
    ? causeAt(site, { kind: 'tmpfs-emptied', target }, inside(site, 'cat', '/proc/mounts'))
    : undefined;
});

/** A mount or the image has a file with the same name in another directory. */
const elsewhereInContainer = rule(
  'file in another directory',
  async (site: ContainerSite, { path, cwd }: File) => {
    const { container } = site;
    const name = baseOf(path);
    const others = (await imagePaths(site, name)).filter(
      (each) =>
        each !== path &&
        !/\/(lib|node_modules|share\/doc)\//.test(each) &&
        !mountAt(container, each),
    );
    for (const { Source, Destination } of container.Mounts)
      if (Source && (await statOf(site, `${Source}/${name}`)))
        others.unshift(`${Destination}/${name}`);
    const [other] = others;
    if (!other) return undefined;
    const argv = (container.Config.Cmd ?? container.Config.Entrypoint ?? []).map((text) =>
      baseOf(text) === name ? other : text,
    );
    const folder = dirOf(other);
    const fixes = argv.includes(other)
      ? await argvFix(site, argv)
      : await optionFix(
          site,
          { drop: (flag) => flag === '-w', add: [['-w', folder]] },
          'working_dir',
          folder,
        );
    return causeAt(
      site,
      { kind: 'file-elsewhere', path: other, cwd },
      inside(site, 'find', '/', '-iname', name),
      fixes,
    );
  },
);

/** The Compose project's folder has the file at the same relative path. */
const onlyInProject = rule(
  'file only in the project',
  async (site: ContainerSite, { path, cwd }: File) => {
    const project = projectOf(site.container);
    if (!project || (cwd !== '/' && !isWithin(path, cwd))) return undefined;
    const source = `${project.folder}/${path.slice(cwd.length).replace(/^\//, '')}`;
    if ((await statOf(site, source))?.type !== 'file') return undefined;
    return causeAt(site, { kind: 'only-in-project', source }, commandLine(['ls', '-l', source]));
  },
);

/** The host has the same path, in a directory for users' files. */
const onlyOnHost = rule('file only on the host', async (site: ContainerSite, { path }: File) => {
  if (!/^\/(root|home|srv|opt|mnt|tmp|data)\//.test(path) || !(await statOf(site, path)))
    return undefined;
  return causeAt(site, { kind: 'host-path' }, inspect(site.container, 'Mounts'));
});
