/**
 * The Hub used by the web page and by `serve`. Its images have the histories and sizes of the real ones
 * (amd64, as of fall 2023, when Docker 20.10 was still in use, plus some newer ones that tutorials mention).
 * An image is built when its repository is first requested.
 */
import { assert, wordTable } from '../../../lib/base';
import type { CatalogueImage } from '../catalogue';
import { BASES } from './bases';
import { copiedTags, originalOf } from './copies';
import { COURSES } from './courses';
import { DATABASES } from './databases';
import { DISTROLESS } from './distroless';
import { docker } from './docker';
import { DOTNET } from './dotnet';
import { ELSEWHERE } from './elsewhere';
import { JAVA_TOOLS } from './java';
import { LANGUAGES } from './languages';
import { LINUXKIT } from './linuxkit';
import { officialImagesOf } from '../official';
import { officialOffers } from './by-rule';
import { nginx } from './nginx';
import { OTHERS } from './others';
import { buildpackDeps, node, python } from './python-node';
import { imageOf, offersOf, type Family, type Offered } from './recipe';
import { linesOf, releasesOf } from './releases';
import { SERVERS } from './servers';
import { TUTORIALS } from './tutorials';

const FAMILIES: readonly Family[] = [
  ...BASES,
  nginx,
  ...SERVERS,
  ...DATABASES,
  buildpackDeps,
  python,
  node,
  ...LANGUAGES,
  ...TUTORIALS,
  ...COURSES,
  docker,
  ...OTHERS,
  ...JAVA_TOOLS,
  ...DOTNET,
  ...DISTROLESS,
  ...ELSEWHERE,
  ...LINUXKIT,
];

/** Cache by repository, shared by all nodes. */
const OFFERS = new Map<string, readonly Offered[]>();
const OFFERS_BY_RULE = new Map<string, readonly Offered[]>();

const PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const SCRATCH: CatalogueImage = {
  repository: 'scratch',
  tags: [],
  created: '2013-01-01T00:00:00Z',
  config: { Env: [PATH] },
  steps: [],
};
/** busybox has a default command but no history line for it. */
const SCRATCH_WITH_SHELL = { ...SCRATCH, config: { Env: [PATH], Cmd: ['sh'] } };

const familiesOf = (repository: string) => {
  const name = repository.replace(/^library\//, '');
  return FAMILIES.filter((family) => family.name === name);
};

/** The explicitly listed images of a repository (`library/nginx`); empty if the Hub doesn't have it. */
export function offersIn(repository: string): readonly Offered[] {
  const name = originalOf(repository);
  let offers = OFFERS.get(name);
  if (!offers) {
    const copied = copiedTags(name).map(([tag, image]) => new Copy(tag, image));
    offers = [...copied, ...familiesOf(name).flatMap((family) => offersOf(family, baseNamed))];
    OFFERS.set(name, offers);
  }
  return offers;
}

/**
 * All other releases of an official image. There are thousands, so call this only for a tag that `offersIn`
 * doesn't have.
 */
export function offersByRule(repository: string): readonly Offered[] {
  const name = originalOf(repository);
  let offers = OFFERS_BY_RULE.get(name);
  if (!offers) {
    const families = familiesOf(name);
    const written = new Set(offersIn(name).flatMap((offer) => offer.tags));
    const images = families.length === 0 ? [] : officialImagesOf(families[0]!.name);
    const followed = FOLLOWED[name];
    offers =
      followed === undefined
        ? officialOffers(images, families, written, BASES_OF_RULE)
        : [...offersIn(followed), ...offersByRule(followed)].map(
            ({ tags }) => new Follower(families[0]!, tags),
          );
    OFFERS_BY_RULE.set(name, offers);
  }
  return offers;
}

/** Repositories that have a derived image for each image of another repository. */
const FOLLOWED: Readonly<Record<string, string>> = wordTable({
  'nginxinc/nginx-unprivileged': 'library/nginx',
});

class Follower implements Offered {
  private made: CatalogueImage | undefined;

  constructor(
    private readonly family: Family,
    readonly tags: readonly string[],
  ) {}

  image(): CatalogueImage {
    const release = releasesOf(linesOf(this.family.releases)[0]!)[0]!;
    const build = { ...release.builds[0]!, on: this.tags[0]! };
    this.made ??= imageOf(this.family, release, build, this.tags, baseNamed);
    return this.made;
  }
}

/** A tag that is an alias for another image. */
class Copy implements Offered {
  readonly tags: readonly string[];

  constructor(
    tag: string,
    private readonly original: string,
  ) {
    this.tags = [tag];
  }

  image(): CatalogueImage {
    return baseNamed(this.original);
  }
}

function baseNamed(name: string): CatalogueImage {
  if (name === 'scratch') return SCRATCH;
  if (name === 'scratch:sh') return SCRATCH_WITH_SHELL;
  const found = offerNamed(name);
  assert(found, `no base ${name}`);
  return found.image();
}

function offerNamed(name: string): Offered | undefined {
  const [repository = '', tag = ''] = name.split(':');
  const isTagged = ({ tags }: Offered) => tags.includes(tag);
  const path = repository.includes('/') ? repository : `library/${repository}`;
  return offersIn(path).find(isTagged) ?? offersByRule(path).find(isTagged);
}

const BASES_OF_RULE = {
  has: (name: string) => offerNamed(name) !== undefined,
  named: baseNamed,
};

/** Repository names as written on the command line. */
export function repositories(): readonly string[] {
  return [...new Set(FAMILIES.map((family) => family.name))];
}
