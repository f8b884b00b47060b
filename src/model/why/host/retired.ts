/** Removed images, archived releases and removed packages (api/retired.ts), with their replacements. */
import { imageProblem, type Rejection } from '../../../api';
import { NEWEST_VERSION } from '../../../api/versions';
import type { Fix } from '../chain';
import { instructionOf, replaceIn, rewrite } from '../settings';
import { dockerfileFix } from './fixes';
import { causeAt, type Answer, type Site } from './site';

/** The fact that the publisher has deleted an image that couldn't be pulled, if that is so. */
export function removedImage(image: string) {
  const problem = imageProblem(image, NEWEST_VERSION);
  return problem?.kind === 'removed'
    ? ({ kind: 'image-removed', image, replacement: problem.replacement } as const)
    : undefined;
}

export async function explainRemovedImage(site: Site, image: string): Answer {
  const fact = removedImage(image);
  if (!fact) return undefined;
  const from = site.step?.find((place) => instructionOf(place) === 'FROM');
  const edit = from && replaceIn(from, /(?<=^\s*FROM\s+(--\S+\s+)*)[^-\s]\S*/i, fact.replacement);
  return causeAt(site, fact, `docker pull ${image}`, await dockerfileFix(site, edit));
}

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
