/** Differences between Compose 2, which comes with Docker 28, and Compose 5. Docker 20.10 has no Compose. */
import type { ByRelease } from './release.ts';

interface ComposeBehavior {
  readonly version: string;
  /** Progress lines name a resource and its state, and one display lasts for the whole command. */
  readonly reportsResources: boolean;
  /** `up` plans all changes before it makes the first one. */
  readonly plansFirst: boolean;
  /** Images are compared by their platform's manifest, which a cached build doesn't change. */
  readonly comparesManifests: boolean;
  /** `build` warns if it builds nothing. */
  readonly warnsOfNoBuild: boolean;
  /** A failed hook's error includes its last output. */
  readonly quotesHooks: boolean;
  /** `expose` is sent as single ports with their protocol, instead of as written. */
  readonly expandsPorts: boolean;
  /** `post_start` hooks also apply to the container of `run`. */
  readonly hooksOneOffs: boolean;
  /** The first failed dependency ends the wait for the others. */
  readonly failsFast: boolean;
  /** The menu of an attached `up` has a key that leaves the containers running. */
  readonly detaches: boolean;
  /** `down --rmi` also removes the project's untagged images. */
  readonly prunesDangling: boolean;
  /** `images` shows when an image was created instead of tagged, and tolerates a deleted image. */
  readonly datesByCreation: boolean;
  /** The error of `port` lists the container's ports instead of the host's. */
  readonly listsPrivatePorts: boolean;
  /** `events` checks its service names, and `up` checks for a negative timeout or an empty scale. */
  readonly checksArguments: boolean;
  /** A command that fails without a message prints a blank line. */
  readonly printsEmptyErrors: boolean;
  /** A provider may declare a `stop` command. */
  readonly stopsProviders: boolean;
  readonly nothingToKill: string;
  /** The long name of `run -T`. */
  readonly noTtyFlag: string;
}

export const COMPOSE: ByRelease<ComposeBehavior> = {
  '20.10': {
    version: '2.40.3',
    reportsResources: false,
    plansFirst: false,
    comparesManifests: false,
    warnsOfNoBuild: false,
    quotesHooks: false,
    expandsPorts: false,
    hooksOneOffs: false,
    failsFast: false,
    detaches: false,
    prunesDangling: false,
    datesByCreation: false,
    listsPrivatePorts: false,
    checksArguments: false,
    printsEmptyErrors: true,
    stopsProviders: false,
    nothingToKill: 'no container to kill',
    noTtyFlag: 'no-TTY',
  },
  '29': {
    version: '5.5.1',
    reportsResources: true,
    plansFirst: true,
    comparesManifests: true,
    warnsOfNoBuild: true,
    quotesHooks: true,
    expandsPorts: true,
    hooksOneOffs: true,
    failsFast: true,
    detaches: true,
    prunesDangling: true,
    datesByCreation: true,
    listsPrivatePorts: true,
    checksArguments: true,
    printsEmptyErrors: false,
    stopsProviders: true,
    nothingToKill: 'No container to kill\n',
    noTtyFlag: 'no-tty',
  },
};

/** The loader of Compose files, compose-go 2.9 or 2.15. */
export const COMPOSE_LOADER: ByRelease<{
  /** The major version of go-yaml. */
  readonly yaml: 3 | 4;
  /** `pre_start` and `no_cache_filter` exist, and the options of `ipam` take effect. */
  readonly knowsNewKeys: boolean;
  /** `create_host_path` defaults to true, so it is printed only when false. */
  readonly createsHostPaths: boolean;
  /** A file may override a resource that it includes, and extend an included service. */
  readonly overridesIncludes: boolean;
  /** The default in `${A:-$B}` is only evaluated if it's used. */
  readonly skipsUnusedDefaults: boolean;
  /** Merging two lists doesn't repeat an item that both have. */
  readonly mergesDuplicates: boolean;
  /** `!override` also applies to a service that another service of the file extends. */
  readonly overridesInChains: boolean;
  /** A file is converted to JSON for validation, which accepts dates and rejects infinity. */
  readonly validatesAsJson: boolean;
  /** A Compose file that can't be read is reported as invalid. */
  readonly checksPaths: boolean;
  /** `config` reads env files for `--hash`, `--images` and `--profiles`, and keeps `label_file`. */
  readonly resolvesForLists: boolean;
  /** `config --variables` doesn't validate, and raw output warns that it ignores service names. */
  readonly skipsValidationForVariables: boolean;
  /** `config` pins and locks the sources of `type: image` volumes too. */
  readonly pinsVolumes: boolean;
}> = {
  '20.10': {
    yaml: 3,
    knowsNewKeys: false,
    createsHostPaths: false,
    overridesIncludes: false,
    skipsUnusedDefaults: false,
    mergesDuplicates: false,
    overridesInChains: false,
    validatesAsJson: false,
    checksPaths: false,
    resolvesForLists: false,
    skipsValidationForVariables: false,
    pinsVolumes: false,
  },
  '29': {
    yaml: 4,
    knowsNewKeys: true,
    createsHostPaths: true,
    overridesIncludes: true,
    skipsUnusedDefaults: true,
    mergesDuplicates: true,
    overridesInChains: true,
    validatesAsJson: true,
    checksPaths: true,
    resolvesForLists: true,
    skipsValidationForVariables: true,
    pinsVolumes: true,
  },
};
