/** Removed images, releases, packages, programs and options (api/retired.ts), with their replacements. */
import {
  REMOVED_FEATURES,
  VERSION_VARIABLES,
  imageProblem,
  type Rejection,
} from '../../../api/index.ts';
import { NEWEST_VERSION } from '../../../api/versions/index.ts';
import type { Fix } from '../chain.ts';
import { projectOf } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { findSetting, instructionOf, replaceIn, rewrite } from '../settings.ts';
import { argvFix, changeFix, dockerfileFix, originOf } from './fixes.ts';
import { causeAt, evidenceAt, inspect, variableOf, type Site } from './site.ts';

/** The fact that the publisher has deleted an image that couldn't be pulled, if that is so. */
export function removedImage(image: string) {
  const problem = imageProblem(image, NEWEST_VERSION);
  return problem?.kind === 'removed'
    ? ({ kind: 'image-removed', image, replacement: problem.replacement } as const)
    : undefined;
}

/** The image that couldn't be pulled is on the list of removed ones. */
export const explainRemovedImage = rule(
  'image deleted by its publisher',
  async (site: Site, image: string): Answer => {
    const fact = removedImage(image);
    if (!fact) return undefined;
    const from = site.step?.find((place) => instructionOf(place) === 'FROM');
    const edit = from && replaceIn(from, /(?<=^\s*FROM\s+(--\S+\s+)*)[^-\s]\S*/i, fact.replacement);
    return causeAt(site, fact, `docker pull ${image}`, await dockerfileFix(site, edit));
  },
);

/** Points Debian's sources to its archive, and deletes the suite that the archive may lack. */
const TO_ARCHIVE = String.raw`RUN sed -i 's|//[a-z]*\.debian|//archive.debian|; /-updates/d' /etc/apt/sources.list`;

async function releaseFixes(site: Site, suite: string, replacement: string): Promise<Fix[]> {
  const line = site.step?.[0]?.line ?? 0;
  const from = site.build?.dockerfile.findLast(
    (place) => place.line < line && instructionOf(place) === 'FROM',
  );
  if (!from) return [];
  const [code = ''] = suite.split(/\W/);
  const named = new RegExp(`${code}|(?<=\\b(debian|ubuntu):)[\\d.]+|\\bcentos:\\S+`);
  return [
    ...(await dockerfileFix(
      site,
      named.test(from.text) ? replaceIn(from, named, replacement) : undefined,
    )),
    ...(await dockerfileFix(site, rewrite(from, from.text, TO_ARCHIVE))),
  ];
}

export function retiredFixes(site: Site, { why, subject, other }: Rejection): Promise<Fix[]> {
  if (why === 'release-archived') return releaseFixes(site, subject, other);
  const word = new RegExp(`(?<=^|\\s)${subject}(=\\S*)?(?=[\\s;&\\\\]|$)`);
  const place = site.step?.find(({ text }) => word.test(text));
  return dockerfileFix(site, place && replaceIn(place, word, other));
}

/** The row for a program or an option that the container's version no longer has. */
export function removedFeature({ container }: Site, type: 'program' | 'option', name: string) {
  const spellings = [name, name.replace(/^(skip|enable|disable)[-_]/, '')].map((each) =>
    each.replaceAll('_', '-'),
  );
  for (const { product, version, names, ...row } of REMOVED_FEATURES) {
    // Debian's versions may start with an epoch, as in `1:11.4`.
    const own =
      container && variableOf(container, VERSION_VARIABLES[product])?.replace(/^\d+:/, '');
    if (row.type !== type || !(Number.parseFloat(own ?? '') >= Number(version))) continue;
    const pairs = names.split(' ').map((each) => each.split('='));
    const [found, successor = ''] = pairs.find(([each]) => spellings.includes(each ?? '')) ?? [];
    if (found) return { kind: `${type}-removed`, product, version, name, successor } as const;
  }
  return undefined;
}

/** The refused option is listed as removed in the container's version. Its successor takes other values. */
export const explainRemovedOption = rule(
  'option removed from a server',
  async (site: Site, option: string, path: string): Answer => {
    const fact = removedFeature(site, 'option', option);
    const { container } = site;
    if (!fact || !container) return undefined;
    const words = container.Config.Cmd ?? [];
    const at = words.findIndex((word) => word.replace(/^--/, '').split('=')[0] === option);
    const place = at < 0 && (await findSetting(site.q, container, { text: option }));
    const count = words[at]?.includes('=') || (words[at + 1] ?? '-').startsWith('-') ? 1 : 2;
    const rest = words[at - 1] === '-c' ? words.toSpliced(at - 1, 2) : words.toSpliced(at, count);
    const fixes = place
      ? await changeFix(site, {
          edits: [rewrite(place)],
          rebuilds: (path && (await originOf(site, path))?.rebuilds) || false,
        })
      : at < 0
        ? []
        : await argvFix(site, rest);
    const shows = place ? `cat -n ${place.path}` : inspect(container, 'Config.Cmd');
    return causeAt(site, fact, shows, [...fixes, ...(await withFreshData(site, fixes))]);
  },
);

/** The same fixes, after removing the volumes that a failed first start has left half made. */
export async function withFreshData(site: Site, fixes: readonly Fix[]): Promise<Fix[]> {
  const { node, container } = site;
  if (!container) return [];
  const volumes = container.Mounts.filter(({ Destination }) => Destination === '/var/lib/mysql');
  const [name] = volumes.map(({ Name }) => Name);
  const isTask = container.Config.Labels?.['com.docker.swarm.task.id'];
  if (!name || isTask || (await evidenceAt(site, 'data-found')).length > 0) return [];
  const project = projectOf(container);
  const remove = project
    ? `${project.command} rm -fs ${project.service}`
    : `docker rm -f ${container.name}`;
  const first = [remove, `docker volume rm ${name}`].map((command) => ({ node, command }));
  return fixes.map((fix) => ({
    ...fix,
    commands: [...first, ...fix.commands.filter(({ command }) => command !== remove)],
  }));
}
