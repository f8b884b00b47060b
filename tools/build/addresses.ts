/** The project's public addresses. The source has none, so that a fork's build links to the fork. */

export interface Addresses {
  readonly repository: string | undefined;
  readonly site: string | undefined;
}

/** Reads the addresses from the environment. Throws if one is set but isn't a web address. */
export function addressesIn(env: NodeJS.ProcessEnv): Addresses {
  const read = (name: string) => {
    const value = env[name]?.trim();
    if (!value) return undefined;
    const url = URL.parse(value);
    // The build publishes the address, so it must not contain a login.
    if (!url || !/^https?:$/.test(url.protocol) || url.href !== url.origin + url.pathname)
      throw new Error(`${name} must be an http or https URL without a login, query or fragment`);
    return url.href;
  };
  return {
    repository: read('DRYDOCK_REPOSITORY')?.replace(/(\.git)?\/*$/, ''),
    site: read('DRYDOCK_SITE'),
  };
}

/** The URL of the form in `.github/ISSUE_TEMPLATE`. */
export const bugFormOf = ({ repository }: Addresses): string | undefined =>
  repository && `${repository}/issues/new?template=bug.yml`;

/** The fields that a release adds to `package.json`. Those without an address are undefined. */
export const packageLinksOf = ({ repository, site }: Addresses) => ({
  repository: repository && { type: 'git', url: `git+${repository}.git` },
  homepage: site,
  bugs: repository && { url: `${repository}/issues` },
});
