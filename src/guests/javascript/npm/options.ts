/**
 * npm's options, from the definitions in `@npmcli/config`, and what each does here. A name with `=` takes a value.
 */
import { wordTable } from '../../../lib/base/index.ts';

const SUPPORT = {
  used: `audit cache= force fund global if-present ignore-scripts include= loglevel= omit= only= package= package-lock
    prefix= production registry= save save-dev save-exact save-optional save-prod update-notifier version yes location=`,
  /**
   * These can't change a result: they tune downloads or the display, or belong to commands that are refused,
   * such as `publish`, `version`, `search`, `diff`, `sbom` and `token`.
   */
  moot: `color progress unicode maxsockets= fetch-retries= fetch-retry-factor= fetch-retry-maxtimeout=
    fetch-retry-mintimeout= fetch-timeout= prefer-offline prefer-online cache-max= cache-min= user-agent= access=
    allow-same-version auth-type= browser bypass-2fa cidr= commit-hooks description diff= diff-dst-prefix=
    diff-ignore-all-space diff-name-only diff-no-prefix diff-src-prefix= diff-text diff-unified= editor=
    expect-result-count= expect-results expires= git-tag-version include-attestations include-staged message= name= orgs=
    orgs-permission= otp= pack-destination= packages= packages-all packages-and-scopes-permission= password= preid=
    provenance provenance-file= read-only sbom-format= sbom-type= scopes= searchexclude= searchlimit= searchopts=
    searchstaleness= shell= sign-git-commit sign-git-tag tag-version-prefix= token-description= viewer= which=`,
  /** These raise a notice. */
  ignored: `_auth= all allow-directory= allow-file= allow-git= allow-remote= allow-scripts= allow-scripts-pending
    allow-scripts-pin also= audit-level= before= bin-links ca= cafile= cert= cpu= dangerously-allow-all-scripts depth= dev
    engine-strict foreground-scripts format-package-lock git= global-style globalconfig= heading= https-proxy=
    include-workspace-root init-author-email= init-author-name= init-author-url= init-license= init-module= init-private
    init-type= init-version= init.author.email= init.author.name= init.author.url= init.license= init.module= init.version=
    install-links install-strategy= json key= legacy-bundling legacy-peer-deps libc= link local-address= lockfile-version=
    logs-dir= logs-max= long min-release-age= min-release-age-exclude= node-gyp= node-options= noproxy= offline
    omit-lockfile-registry-resolved optional os= parseable prefer-dedupe proxy= rebuild-bundle replace-registry-host=
    save-bundle save-peer save-prefix= scope= script-shell= shrinkwrap strict-allow-scripts strict-peer-deps strict-ssl
    tag= timing umask= userconfig= versions workspaces-update`,
  /** Ignoring these would change the wrong files, or run the wrong thing. */
  refused: 'call= dry-run package-lock-only usage workspace= workspaces',
};

export const NPM_OPTIONS: Readonly<Record<string, { support: string; isValued: boolean }>> =
  wordTable(
    Object.fromEntries(
      Object.entries(SUPPORT).flatMap(([support, names]) =>
        names
          .split(/\s+/)
          .map((name) => [name.replace('=', ''), { support, isValued: name.endsWith('=') }]),
      ),
    ),
  );

export const SHORTHANDS: Readonly<Record<string, string>> = wordTable(
  Object.fromEntries(
    `enjoy-by:before d:loglevel=info dd:loglevel=verbose ddd:loglevel=silly quiet:loglevel=warn q:loglevel=warn
    s:loglevel=silent silent:loglevel=silent verbose:loglevel=verbose desc:description help:usage local:no-global
    n:no-yes no:no-yes porcelain:parseable readonly:read-only reg:registry iwr:include-workspace-root ws:workspaces a:all
    c:call f:force g:global L:location l:long m:message p:parseable C:prefix S:save B:save-bundle D:save-dev E:save-exact
    O:save-optional P:save-prod ?:usage H:usage h:usage v:version w:workspace y:yes`
      .split(/\s+/)
      .map((pair) => pair.split(':')),
  ),
);

/** The values of options in `used` whose effect isn't simulated. */
export const IGNORED_VALUES =
  /^--(omit=(?!dev$)|only=(?!prod)|location=user|loglevel=(?!silent|warn|notice)|no-yes)/;
