/**
 * Generator for the files in a simulated image's layer, from a list of their paths. recipe.ts defines the syntax.
 */
import { type LayerBuilder, groupOf, passwdOf, type Distribution } from '../../content/index.ts';

/**
 * The values that one release of an image substitutes for the placeholders in its recipe (the text that
 * describes the image's layers).
 */
export type Values = Readonly<Record<string, string>>;
/** Functions that generate files in a layer, keyed by the name that image recipes use for them. */
export type Fills = Readonly<Record<string, (layer: LayerBuilder, values: Values) => unknown>>;

export interface FileSource {
  readonly distribution: Distribution;
  readonly values: Values;
  readonly fills: Fills | undefined;
}

export function filesOf(
  layer: LayerBuilder,
  words: readonly string[],
  source: FileSource,
): LayerBuilder {
  for (const word of words) place(layer, word, source);
  return layer;
}

function place(layer: LayerBuilder, word: string, source: FileSource): void {
  if (word.startsWith('&')) {
    source.fills?.[word.slice(1)]?.(layer, source.values);
  } else if (word.startsWith('user:')) {
    addUser(layer, word.split(':').slice(1), source.distribution);
  } else if (word.includes('->')) {
    const [path = '', target = ''] = word.split('->');
    layer.symlink(path, target);
  } else if (word.includes('/:')) {
    const [path = '', owner = '0', mode = '755'] = word.split(':');
    layer.dir(path, Number.parseInt(mode, 8), Number(owner), Number(owner));
  } else {
    const [path = '', name] = word.split('=');
    layer.program(path, name);
  }
}

function addUser(layer: LayerBuilder, fields: readonly string[], distribution: Distribution): void {
  const [name = '', id = '', home = `/home/${name}`, shell = '/bin/sh'] = fields;
  const users = {
    passwd: [`${name}:x:${id}:${id}::${home}:${shell}`],
    group: [`${name}:x:${id}:`],
  };
  layer
    .file('/etc/passwd', passwdOf(distribution, users))
    .file('/etc/group', groupOf(distribution, users));
}

/** Infers the distribution from the base image's name. */
export function distributionOf(base: string): Distribution {
  const alpine = /alpine:?([\d.]*)/.exec(base);
  if (alpine) return `alpine:${alpine[1]}`;
  return /^(centos|fedora|\w+linux):/.test(base) ? 'redhat' : 'debian';
}
