/**
 * Builder of Hub images from Dockerfile instructions and the contents of their layers. The history and config
 * are derived from the instructions, in the format of the builder that made the image.
 *
 * Known differences: only a few files exist, and sizes are declared rather than measured.
 */
import { parseDate } from '../../../lib/base/index.ts';
import type { CatalogImage, CatalogStep } from '../catalog.ts';
import { sha256Hex, type ContainerConfig, LayerBuilder } from '../../content/index.ts';

/** A layer's unpacked size, its compressed size, and a function that adds its files. */
export type LayerFacts = readonly [
  size: number,
  blobSize: number,
  fill: (layer: LayerBuilder) => unknown,
];

export interface DockerfileStep {
  readonly instruction: string;
  /** The layer that the instruction creates; absent if it creates none. */
  readonly layer?: LayerFacts;
}

export interface DockerfileImage {
  readonly repository: string;
  readonly tags: readonly string[];
  readonly created: string;
  readonly base: CatalogImage;
  readonly steps: readonly DockerfileStep[];
  /** Version of the classic builder that built the image; undefined for BuildKit. */
  readonly classic: string | undefined;
}

/**
 * Whether an instruction creates a layer. Only BuildKit creates an (empty) one for WORKDIR. `= TEXT` is our
 * notation for a history line written by another tool.
 */
export function makesLayer(instruction: string, classic: string | undefined): boolean {
  const isFolder = instruction.startsWith('WORKDIR ') && classic === undefined;
  return isFolder || /^(RUN|COPY|ADD|=) /.test(instruction);
}

export function dockerfileImage(image: DockerfileImage): CatalogImage {
  const { repository, tags, created, base, classic } = image;
  const config: Partial<ContainerConfig> = { ...base.config };
  // The base image in our catalog may be newer than this image, so cap the dates of its build steps at this
  // image's date.
  const baseCreated = (step: CatalogStep) => {
    const own = step.created ?? base.created;
    return own < created ? own : created;
  };
  for (const { instruction } of image.steps) apply(config, ...wordAndRest(instruction));
  return {
    repository,
    tags,
    created,
    config,
    dockerVersion: classic ?? '',
    steps: [
      ...base.steps.map((step) => ({ ...step, created: baseCreated(step) })),
      ...stepsOf(image),
    ],
  };
}

function stepsOf({ steps, created, classic }: DockerfileImage): CatalogStep[] {
  const mtimeUs = Math.floor(parseDate(created) / 1000) * 1_000_000;
  return steps.map(({ instruction, layer }) => {
    const line = lineOf(instruction, classic);
    if (!layer) return line;
    const [size, blobSize, fill] = layer;
    const tree = () => {
      const files = new LayerBuilder(mtimeUs);
      fill(files);
      return files.build();
    };
    return { ...line, layer: { size, blobSize, tree } };
  });
}

function lineOf(instruction: string, classic: string | undefined): CatalogStep {
  if (instruction.startsWith('= ')) return { createdBy: instruction.slice(2) };
  if (classic !== undefined) return { createdBy: classicLine(instruction) };
  return { createdBy: modern(instruction), comment: 'buildkit.dockerfile.v0' };
}

function wordAndRest(line: string): [word: string, rest: string] {
  const end = line.indexOf(' ');
  return [line.slice(0, end), line.slice(end + 1)];
}

/** An instruction as BuildKit writes it into the history. */
function modern(line: string): string {
  const [word, rest] = wordAndRest(line);
  switch (word) {
    case 'RUN':
      return `RUN ${rest.startsWith('|') ? '' : '/bin/sh -c '}${rest} # buildkit`;
    case 'COPY':
      return `${line} # buildkit`;
    case 'EXPOSE':
      return `EXPOSE map[${portsOf(rest)
        .map((port) => `${port}:{}`)
        .join(' ')}]`;
    default:
      return asGoPrints(line, word);
  }
}

/** An instruction as the classic builder writes it into the history. */
function classicLine(line: string): string {
  const [word, rest] = wordAndRest(line);
  if (word === 'RUN') return `/bin/sh -c ${rest}`;
  if (word !== 'COPY' && word !== 'ADD') return `/bin/sh -c #(nop)  ${asGoPrints(line, word)}`;
  const [source = '', target = ''] = rest.split(' ');
  const sum = /^[\da-f]{64}$/.test(source) ? source : sha256Hex(source);
  return `/bin/sh -c #(nop) ${word} file:${sum} in ${target} `;
}

/** Lists and health checks appear in the history in Go's print format. */
function asGoPrints(line: string, word: string): string {
  if (word === 'HEALTHCHECK')
    return `${word} &{["CMD-SHELL" "${line.slice(word.length + 1)}"] "0s" "0s" "0s" '\\x00'}`;
  return word === 'CMD' || word === 'ENTRYPOINT' ? line.replaceAll('", "', '" "') : line;
}

function portsOf(rest: string): string[] {
  return rest.split(' ').map((port) => (port.includes('/') ? port : `${port}/tcp`));
}

function apply(config: Partial<ContainerConfig>, word: string, rest: string): void {
  switch (word) {
    case 'ENV':
      config.Env = settingsIn(rest).reduce(withVariable, config.Env ?? []);
      return;
    case 'LABEL':
      config.Labels = { ...config.Labels, [beforeSign(rest)]: rest.slice(rest.indexOf('=') + 1) };
      return;
    case 'CMD':
      config.Cmd = JSON.parse(rest) as string[];
      return;
    case 'ENTRYPOINT':
      config.Entrypoint = JSON.parse(rest) as string[];
      config.Cmd = null;
      return;
    case 'EXPOSE':
      for (const port of portsOf(rest))
        config.ExposedPorts = { ...config.ExposedPorts, [port]: {} };
      return;
    case 'VOLUME':
      for (const path of rest.slice(1, -1).split(' '))
        config.Volumes = { ...config.Volumes, [path]: {} };
      return;
    case 'HEALTHCHECK':
      config.Healthcheck = { Test: ['CMD-SHELL', rest] };
      return;
    case 'WORKDIR':
      config.WorkingDir = rest;
      return;
    case 'USER':
      config.User = rest;
      return;
    case 'STOPSIGNAL':
      config.StopSignal = rest;
  }
}

const beforeSign = (setting: string) => setting.slice(0, setting.indexOf('='));

/**
 * Splits an instruction's arguments into `NAME=value` pairs. If any word is not a pair, the whole text is one
 * pair whose value contains spaces.
 */
function settingsIn(rest: string): string[] {
  const words = rest.split(' ');
  return words.every((word) => /^\w+=/.test(word)) ? words : [rest];
}

function withVariable(env: readonly string[], setting: string): string[] {
  const name = `${beforeSign(setting)}=`;
  const at = env.findIndex((entry) => entry.startsWith(name));
  return at < 0 ? [...env, setting] : env.map((entry, i) => (i === at ? setting : entry));
}
