/** Fixes for a container or a build. Each returns no fix if it has no way to make its change. */
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { Edit, Fix } from '../chain.ts';
import { priced } from '../prices.ts';
import { projectOf, recreate, type RunChange } from '../recreate.ts';
import { editKey, type KeyChange } from '../service-keys.ts';
import {
  findSetting,
  instructionOf,
  replaceIn,
  rewrite,
  serviceKey,
  type Place,
} from '../settings.ts';
import { buildAt, mountAt, statOf, type Site } from './site.ts';

export function commandFix(
  { node, probe }: Site,
  commands: readonly string[],
  edits: readonly Edit[] = [],
): Fix[] {
  if (probe === undefined) return [];
  return [
    {
      edits,
      commands: commands.map((command) => ({ node, command })),
      probe: { node, command: probe },
    },
  ];
}

interface Change {
  readonly edits?: readonly Edit[];
  readonly first?: readonly string[];
  readonly run?: RunChange;
  readonly rebuilds?: boolean;
}

/** Makes a change, and then replaces the container. */
export async function changeFix(
  site: Site,
  { edits, first = [], run, rebuilds }: Change,
): Promise<Fix[]> {
  const { q, container } = site;
  if (!container) return commandFix(site, first, edits);
  const again = (await recreate(q, container, run)).map(({ command }) => command);
  if (again.length === 0) return [];
  if (!rebuilds) return commandFix(site, [...first, ...again], edits);
  if (projectOf(container)) return commandFix(site, [...first, `${again[0]} --build`], edits);
  const build = await buildAt(site);
  return build ? commandFix(site, [...first, build.command, ...again], edits) : [];
}

export const dockerfileFix = (site: Site, edit: Edit | undefined): Promise<Fix[]> =>
  edit ? changeFix(site, { edits: [edit], rebuilds: true }) : Promise.resolve([]);

export const capabilityFix = async (site: Site, name: string): Promise<Fix[]> =>
  priced(
    await optionFix(site, { add: [['--cap-add', name]] }, 'cap_add', name, 'add'),
    'capability',
    name,
  );

/** Changes flags of `docker run`, or the corresponding key of a Compose service. */
export async function optionFix(site: Site, run: RunChange, ...change: KeyChange): Promise<Fix[]> {
  const { q, container } = site;
  if (!container) return [];
  if (!projectOf(container)) return changeFix(site, { run });
  if (!(await serviceKey(q, container, ''))) return [];
  return changeFix(site, { edits: await editKey(q, container, change) });
}

export async function variableFix(site: Site, name: string, value: string): Promise<Fix[]> {
  const { q, container } = site;
  const place =
    container && projectOf(container) && (await findSetting(q, container, { env: name }));
  if (place && instructionOf(place) !== 'ENV')
    return changeFix(site, { edits: [replaceIn(place, /(?<==|: ).*/, value)] });
  const run: RunChange = {
    drop: (flag, text) => flag === '-e' && text.startsWith(`${name}=`),
    add: [['-e', `${name}=${value}`]],
  };
  return optionFix(site, run, 'environment', `${name}=${value}`, 'add');
}

const jsonForm = (words: readonly string[]) =>
  `[${words.map((text) => JSON.stringify(text)).join(', ')}]`;

/** Replaces the command where it is set: in the health check, the Dockerfile, the Compose file or `docker run`. */
export async function argvFix(site: Site, argv: readonly string[]): Promise<Fix[]> {
  const { q, node, container, role } = site;
  if (!container || role === 'other') return [];
  const { Config } = container;
  const image = (await q.image(node, container.Image))?.Config;
  const inCompose = (words: readonly string[]) => words.map((w) => w.replaceAll('$', () => '$$'));
  if (role === 'probe') {
    const text = argv[1] === '-c' ? (argv[2] ?? '') : argv.join(' ');
    const isOwn = String(image?.Healthcheck?.Test) !== String(Config.Healthcheck?.Test);
    const place = !isOwn && (await findSetting(q, container, { instruction: 'HEALTHCHECK' }));
    if (place) return dockerfileFix(site, replaceIn(place, /\bCMD .*/, `CMD ${text}`));
    const run: RunChange = {
      drop: (flag) => flag === '--health-cmd',
      add: [['--health-cmd', text]],
    };
    return optionFix(site, run, 'healthcheck.test', inCompose(['CMD-SHELL', text]));
  }
  const instruction = Config.Cmd?.length ? 'CMD' : 'ENTRYPOINT';
  const place =
    String(image?.Cmd ?? '') === String(Config.Cmd ?? '') &&
    (await findSetting(q, container, { instruction }));
  if (place) return dockerfileFix(site, rewrite(place, `${instruction} ${jsonForm(argv)}`));
  return optionFix(
    site,
    { command: argv },
    'command',
    argv.length > 0 ? inCompose(argv) : undefined,
  );
}

/** The file on the host that a path in the container was mounted or copied from. */
export async function originOf(site: Site, path: string) {
  if (!site.container && site.role !== 'build') return { path, rebuilds: false };
  const mount = mountAt(site.container, path);
  if (mount) return { path: mount.Source + path.slice(mount.Destination.length), rebuilds: false };
  const build = await buildAt(site);
  if (!build) return undefined;
  const named = build.dockerfile.map(copyOf).findLast((copy) => copy?.target === path)?.sources[0];
  const names = path.split('/').slice(1);
  for (const tail of [named ?? baseOf(path), ...names.map((_, i) => names.slice(i).join('/'))]) {
    const source = `${build.context}/${tail.replace(/^\.\//, '')}`;
    if (await statOf(site, source)) return { path: source, rebuilds: true };
  }
  return undefined;
}

/** The parts of a COPY or ADD line. */
export function copyOf(place: Place) {
  if (!/^(COPY|ADD)$/.test(instructionOf(place))) return undefined;
  const words = place.text
    .split(/[\s"[\],]+/)
    .filter(Boolean)
    .slice(1);
  const paths = words.filter((text) => !text.startsWith('--'));
  return {
    sources: paths.slice(0, -1),
    target: paths.at(-1),
    from: /--from=(\S+)/.exec(place.text)?.[1],
  };
}
