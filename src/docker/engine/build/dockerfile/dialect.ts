/** Versions of the Dockerfile language, and the features of each (buildkit's tags `dockerfile/1.*`). */

export interface Language {
  /** The minor version: 4 for `docker/dockerfile:1.4`. */
  readonly minor: number;
  /** The `labs` channel has some features earlier. */
  readonly isLabs?: boolean;
}

/** The language of one Dockerfile, with its escape character. */
export interface Dialect extends Language {
  readonly escape: string;
}

/** The version that floating tags such as `docker/dockerfile:1` stand for. */
export const NEWEST: Language = { minor: 26 };

/** The first stable version with each feature, and the first labs version if that is earlier. */
const SINCE = {
  '--network': [3, 2],
  '--security': [20, 2],
  '--device': [14],
  '--link': [4],
  '--keep-git-dir': [5],
  '--checksum': [5],
  '--start-interval': [6],
  '--unpack': [17],
  '--exclude': [19, 7],
  '--parents': [20, 7],
  all_proxy: [3],
  'mount variables': [3],
  'mount size': [4],
  'mount env': [10],
  heredocs: [4, 3],
  'space before a heredoc name': [16],
  'zero retries': [5],
  'Git sources': [6, 5],
  'defaults without a colon': [6],
  'patterns in variables': [7],
  'check directive': [8],
  'checked chmod': [10],
  'symbolic chmod': [14, 11],
} as const;

export type Feature = keyof typeof SINCE;

export function has({ minor, isLabs }: Language, feature: Feature): boolean {
  const [stable, labs = stable]: readonly [number, number?] = SINCE[feature];
  return minor >= (isLabs ? labs : stable);
}

/** Whether a flag exists in this version. Flags without an entry above have always existed. */
export function hasFlag(language: Language, name: string): boolean {
  const flag = `--${name}`;
  return !Object.hasOwn(SINCE, flag) || has(language, flag as Feature);
}

/** The language of the image in a `# syntax=` line; undefined unless it is one of Docker's own frontends. */
export function languageOf(image: string): Language | undefined {
  const match = /^(?:docker\.io\/)?docker\/dockerfile(?:-upstream)?(?::([\w.-]+))?(?:@|$)/.exec(
    image,
  );
  if (!match) return undefined;
  const tag = match[1] ?? 'latest';
  const minor = /^1\.(\d+)/.exec(tag)?.[1];
  return {
    minor: minor === undefined ? NEWEST.minor : Number(minor),
    isLabs: tag.endsWith('labs'),
  };
}
