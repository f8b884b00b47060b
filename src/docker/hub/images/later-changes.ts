/** Changes that official images made after their last hand-written release. Only current.ts applies them. */
import { addUbuntuUser, type LayerBuilder } from '../../content/index.ts';
import type { Values } from './layer-files.ts';
import { compareVersions, type Family, type Flavour } from './recipe.ts';

type Change = readonly [image: string, since: string, before: string | RegExp, after: string];

/** Replacements in the text of a recipe. */
const CHANGES: readonly Change[] = [
  ['node', '25', '&node', '&nodeWithoutCorepack'],
  ['node', '26', /ENV YARN_VERSION[^]*&yarn/g, ''],
  ['docker', '29', '%CLIENT%', 'docker-29'],
  ['registry', '3', '/etc/docker/registry/', '/etc/distribution/'],
  ['registry', '3', '&config', '&distributionConfig'],
];

/** The family as it builds `version` on the release `base` of its base image. */
export function withLaterChanges(family: Family, version: string, base: string): Family {
  const changes = CHANGES.filter(
    ([name, since]) => name === family.name && compareVersions(version, since) >= 0,
  );
  const amended = (flavour: Flavour): Flavour => {
    if (typeof flavour.recipe !== 'string') return flavour;
    // PostgreSQL's package versions name the Debian release.
    let recipe = base === 'trixie' ? flavour.recipe.replace('%PGDG%', '13') : flavour.recipe;
    for (const [, , before, after] of changes) recipe = recipe.replaceAll(before, after);
    return { ...flavour, recipe };
  };
  const flavours = Object.entries(family.flavours).map(
    ([name, own]) => [name, amended(own)] as const,
  );
  return { ...family, flavours: Object.fromEntries(flavours) };
}

/** The family with the `ubuntu` user, which Ubuntu's images have had since 23.04. */
export function withUbuntuUser(family: Family): Family {
  if (family.name !== 'ubuntu') return family;
  const root = (layer: LayerBuilder, values: Values) => {
    family.fills!['root']!(layer, values);
    if (Number.parseInt(values['V']!, 10) >= 23) addUbuntuUser(layer);
  };
  return { ...family, fills: { root } };
}
