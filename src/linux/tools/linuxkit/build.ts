/**
 * Assembles a LinuxKit system: the kernel, the `init` images layered on each other, a runc bundle per
 * container, and files (linuxkit 1.8: moby/build). Differences: no SBOM or apk database is written, and
 * `metadata` lists only the keys present in the YAML file.
 */
import {
  ArchiveError,
  dirOf,
  marshalYaml,
  readTar,
  type GoOutput,
  type TarEntry,
} from '../../../lib/go-compat/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { SystemArchive } from './archive.ts';
import { BuildError, type Config, type ConfigFile, type Container } from './config.ts';
import { expanded, imageSource, type ImageSource } from './images.ts';
import { ociConfig } from './oci.ts';

const SECTIONS = [
  ['onboot', 'Add onboot containers:'],
  ['onshutdown', 'Add onshutdown containers:'],
  ['services', 'Add service containers:'],
] as const;

const jsonOf = (value: unknown) => JSON.stringify(value, undefined, 4);

/**
 * Converts nested objects to Maps for YAML output. The recursion is bounded, because a validated file is no
 * deeper than its schema.
 */
function withMaps(value: unknown): GoOutput {
  if (typeof value !== 'object' || value === null) return value as GoOutput;
  if (Array.isArray(value)) return value.map(withMaps);
  return new Map(Object.entries(value).map(([key, item]) => [key, withMaps(item)]));
}

/** Prefixes errors with context, as Go's error wrapping does. */
function* within<T>(context: string, work: () => Sys<T>): Sys<T> {
  try {
    return yield* work();
  } catch (error) {
    if (!(error instanceof BuildError) || error.message.startsWith('not simulated')) throw error;
    throw new BuildError(`${context}: ${error.message}`);
  }
}

export function* readOrFail(path: string, context: string): Sys<Uint8Array> {
  const bytes = yield* sys.attempt(sys.readFile(path));
  if (!(bytes instanceof SysError)) return bytes;
  const verb = bytes.errno === 'EISDIR' ? 'read' : 'open';
  throw new BuildError(`${context}${verb} ${path}: ${errnoText(bytes.errno).toLowerCase()}`);
}

export class SystemBuild {
  private readonly config: Config;
  private readonly options: { readonly withDocker: boolean; readonly home: string };
  private readonly tell: (line: string) => Sys<void>;
  private readonly archive = new SystemArchive();
  /** The root filesystem directory of each image. Containers of the same image share that directory. */
  private readonly roots = new Map<string, string>();

  constructor(
    config: Config,
    options: { readonly withDocker: boolean; readonly home: string },
    tell: (line: string) => Sys<void>,
  ) {
    this.config = config;
    this.options = options;
    this.tell = tell;
  }

  *run(): Sys<readonly TarEntry[]> {
    const { config, archive } = this;
    if (config.kernel.image) yield* this.addKernel(expanded(config.kernel.image));
    if (config.init.length > 0) yield* this.tell('Add init containers:');
    for (const [i, image] of config.init.map(expanded).entries()) {
      yield* this.tell(`Process init image: ${image}`);
      const { entries } = yield* within(`failed to build init tarball from ${image}`, () =>
        this.fetch(image),
      );
      archive.begin(`init[${i}]`, image);
      archive.root('', entries);
    }
    for (const [section, heading] of SECTIONS) {
      if (config[section].length > 0) yield* this.tell(heading);
      for (const [i, container] of config[section].entries())
        yield* this.addContainer(section, i, container);
    }
    if (config.files.length > 0) yield* this.tell('Add files:');
    for (const [i, file] of config.files.entries()) {
      yield* this.tell(`  ${file.path ?? ''}`);
      archive.begin(`files[${i}]`, 'linuxkit.files');
      yield* within('failed to add filesystem parts', () => this.addFile(file));
    }
    return archive.entries;
  }

  private fetch(image: string): Sys<ImageSource> {
    return imageSource(image, this.options.withDocker);
  }

  private *addKernel(image: string): Sys<void> {
    const { archive } = this;
    const { cmdline = '', tar = 'kernel.tar' } = this.config.kernel;
    yield* this.tell(`Extract kernel image: ${image}`);
    const { entries } = yield* within('failed to extract kernel image and tarball', () =>
      this.fetch(image),
    );
    const [kernel, modules] = ['kernel', tar].map((name) =>
      entries.find((entry) => entry.name === name),
    );
    if (!kernel) throw new BuildError('close error: did not find kernel in kernel image');
    if (!modules && tar !== 'none' && tar !== '')
      throw new BuildError('close error: did not find kernel tar in kernel image');
    archive.begin('kernel', image);
    archive.folders('boot');
    archive.file('boot/cmdline', cmdline);
    archive.file('boot/kernel', kernel.data, kernel.mode);
    try {
      for (const entry of modules ? readTar(modules.data) : []) archive.add(entry);
    } catch (error) {
      throw error instanceof ArchiveError ? new BuildError(`close error: ${error.message}`) : error;
    }
  }

  private *addContainer(section: string, index: number, container: Container): Sys<void> {
    const { archive } = this;
    const image = expanded(container.image);
    yield* this.tell(`  Create OCI config for ${container.image}`);
    const source = yield* this.fetch(container.image);
    const oci = ociOrFail(container, source);
    // Containers outside `services` run one after another in name order, so prefix each name with its index.
    const order = section === 'services' ? '' : `${String(index).padStart(3, '0')}-`;
    const bundle = `containers/${section}/${order}${container.name}`;
    const isReadOnly = oci.root.readonly === true;
    const root = this.roots.get(image) ?? `${bundle}/${isReadOnly ? 'rootfs' : 'lower'}`;
    archive.begin(`${section}[${index}]`, image);
    if (this.roots.has(image)) archive.folders(bundle);
    else archive.root(root, source.entries);
    this.roots.set(image, root);
    archive.file(`${bundle}/config.json`, jsonOf(oci));
    for (const name of isReadOnly ? ['rootfs'] : ['tmp', 'rootfs'])
      if (`${bundle}/${name}` !== root) archive.add({ name: `${bundle}/${name}`, type: 'dir' });
    archive.file(`${bundle}/runtime.json`, jsonOf(runtimeOf(`/${bundle}`, `/${root}`, isReadOnly)));
  }

  private *addFile(file: ConfigFile): Sys<void> {
    const {
      path = '',
      directory = false,
      symlink = '',
      mode: octal = directory ? '700' : '600',
    } = file;
    if (path === '') throw new BuildError('did not specify path for file');
    if (!/^[0-7]{1,10}$/.test(octal))
      throw new BuildError(
        `cannot parse file mode as octal value: strconv.ParseInt: parsing "${octal}": invalid syntax`,
      );
    const name = path.replace(/^\//, '');
    const mode = Number.parseInt(octal, 8) & 0o7777;
    const data = directory || symlink !== '' ? '' : yield* this.contentsOf(file, name);
    if (data === undefined) return;
    // The mode of the parent directories: the file's mode, plus execute permission for each of owner, group and
    // others that has any access to the file.
    const entering = [0o700, 0o070, 0o007].reduce(
      (sum, who) => sum | (mode & who ? who & 0o111 : 0),
      mode,
    );
    this.archive.folders(dirOf(name), entering);
    if (directory) this.archive.add({ name, type: 'dir', mode });
    else if (symlink !== '') this.archive.add({ name, type: 'symlink', mode, linkname: symlink });
    else this.archive.file(name, data, mode);
  }

  /** Returns a file's contents, or undefined if the file is optional and missing. */
  private *contentsOf(file: ConfigFile, name: string): Sys<string | Uint8Array | undefined> {
    const { contents, source, metadata } = file;
    const given = Object.entries({ Contents: contents, Source: source, Metadata: metadata })
      .filter(([, value]) => value !== undefined)
      .map(([key]) => key);
    if (given.length === 0) throw new BuildError(`contents of file (${name}) not specified`);
    if (given.length > 1)
      throw new BuildError(`specified ${given[0]} and ${given.at(-1)} for file: ${name}`);
    if (contents !== undefined) return contents;
    if (metadata === 'json') return jsonOf(this.config);
    if (metadata === 'yaml') return marshalYaml(withMaps(this.config));
    if (source === undefined) throw new BuildError(`unsupported metadata type: ${metadata}`);
    const path = source.replace(/^~(?=\/)/, this.options.home);
    if (file.optional && (yield* sys.attempt(sys.stat(path))) instanceof SysError) return undefined;
    return yield* readOrFail(path, '');
  }
}

function ociOrFail(container: Container, { config }: ImageSource) {
  try {
    return ociConfig(container, config);
  } catch (error) {
    if (!(error instanceof BuildError)) throw error;
    throw new BuildError(`failed to create OCI spec for ${container.image}: ${error.message}`);
  }
}

/**
 * The mounts to set up before runc starts a container. A writable container gets an overlay whose upper
 * directory is on a tmpfs.
 */
function runtimeOf(bundle: string, root: string, isReadOnly: boolean) {
  const tmp = `${bundle}/tmp`;
  const destination = `${bundle}/rootfs`;
  const layers = [`lowerdir=${root}`, `upperdir=${tmp}/upper`, `workdir=${tmp}/work`];
  const mounts = isReadOnly
    ? [{ destination, source: root, options: ['bind'] }]
    : [
        { destination: tmp, type: 'tmpfs', source: 'tmpfs' },
        { destination: tmp, options: ['remount', 'private'] },
        { destination, type: 'overlay', source: 'overlay', options: layers },
      ];
  return { cgroups: [], mounts, mkdir: [], interfaces: [], bindNS: {}, namespace: '' };
}
