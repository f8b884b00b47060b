/** Containers that are older than their Compose file, env file, image or mounted files. */
import type { ProjectsXray, SettingChange } from '../../../api/index.ts';
import { baseOf, parseRfc3339 } from '../../../lib/go-compat/index.ts';
import { flagValues } from '../../commands/facts.ts';
import type { Finding } from '../finding.ts';
import { changeFix, commandFix } from '../host/fixes.ts';
import { explainStaleImage } from '../host/images.ts';
import { explainStaleMount } from '../host/mounts.ts';
import {
  causeAt,
  hostPathOf,
  inspect,
  statOf,
  variableOf,
  type ContainerSite,
} from '../host/site.ts';
import { commandLine, projectOf } from '../recreate.ts';
import { rule } from '../rule.ts';
import { linesOf, resolvePath } from '../settings.ts';
import { endsIn, mentions, suspectsOf, wordsOf, type Suspect } from './change.ts';
import {
  OF_HEALTH,
  OF_LOGIN,
  OF_MOUNTS,
  OF_NETWORKS,
  OF_PORTS,
  OF_PROGRAM,
  OF_RIGHTS,
  type Kinds,
} from './kinds.ts';
import { skippedByNginx } from './nginx.ts';

/** The failures that a Compose key decides. */
const DECIDES: readonly (readonly [key: RegExp, kinds: Kinds])[] = [
  [/^(command|entrypoint|image|working_dir)/, OF_PROGRAM],
  [/^ports/, OF_PORTS],
  [/^volumes/, [...OF_MOUNTS, 'file-missing']],
  [/^networks/, OF_NETWORKS],
  [/^healthcheck/, OF_HEALTH],
  [/mem/, ['memory-limit']],
  [/pids/, ['pids-limit']],
  [/^(user|read_only|cap_)/, OF_RIGHTS],
];

/** Changes that need a new container come first, because that applies the others too. */
export function unappliedChanges(site: ContainerSite): Promise<Suspect[]> {
  return suspectsOf(
    [changedSettings, changedEnvFiles, changedImage, skippedByNginx, changedFiles],
    site,
  );
}

/** A preview of `docker compose up` would recreate the container for this key. */
const changedSettings = rule(
  'Compose file changed since',
  async (site: ContainerSite): Promise<Suspect[]> => {
    const { q, node, container } = site;
    const project = projectOf(container);
    if (!project) return [];
    const xray = await q.json<ProjectsXray>(node, `/xray/projects?project=${project.name}`);
    // The preview doesn't have the variables of the user's shell.
    if (xray?.shown?.unset.length !== 0) return [];
    const preview = xray.shown.services
      .flatMap(({ containers }) => containers)
      .find(({ id }) => id === container.Id);
    const fixes = await changeFix(untilReplaced(site), {});
    const shows = `${project.command} up --dry-run -d`;
    return (preview?.changes ?? []).map((change) => ({
      ...causeAt(
        site,
        { kind: 'settings-changed', key: change.key, name: container.name },
        shows,
        fixes,
      ),
      bearsOn: (failure) =>
        quotes(failure, change) ||
        DECIDES.some(([key, kinds]) => key.test(change.key) && endsIn(failure, site, kinds)),
    }));
  },
);

/** A file of `docker run --env-file` now has another value than the container. */
const changedEnvFiles = rule(
  'env file changed since',
  async (site: ContainerSite): Promise<Suspect[]> => {
    const { q, node, container } = site;
    const { name } = container;
    const call = (await q.creatorOf(container))?.docker.findLast(
      (each) =>
        each.args[0] === container.Config.Image && (flagValues(each, 'name')[0] ?? name) === name,
    );
    if (!call) return [];
    const paths = flagValues(call, 'env-file').map((file) => resolvePath(q.folderOf(call), file));
    const listed = new Map<string, { key: string; after: string; path: string }>();
    for (const path of paths)
      for (const { text } of await linesOf(q, node, path)) {
        const [, key, after = ''] = /^\s*(\w+)=(.*)/.exec(text) ?? [];
        if (key) listed.set(key, { key, after, path });
      }
    for (const entry of flagValues(call, 'env')) listed.delete(keyOf(entry));
    const fixes = await changeFix(untilReplaced(site), {
      run: {
        drop: (flag, entry) => flag === '-e' && listed.has(keyOf(entry)),
        add: paths.map((path) => ['--env-file', path]),
      },
    });
    const shows = inspect(container, 'Config.Env');
    return [...listed.values()]
      .filter(({ key, after }) => variableOf(container, key) !== after)
      .map(({ key, after, path }) => ({
        ...causeAt(site, { kind: 'env-file-changed', key, path, name }, shows, fixes),
        bearsOn: (failure) =>
          quotes(failure, { key, after, before: variableOf(container, key) ?? '' }),
      }));
  },
);

/** An outdated image bears on a failure of its program, if that uses or names the changed file. */
async function changedImage(site: ContainerSite): Promise<Suspect[]> {
  const found = await explainStaleImage(site);
  if (!found) return [];
  const fact = found.links[0]?.fact;
  const file = fact?.kind === 'not-rebuilt' ? baseOf(String(fact.path)) : 'Dockerfile';
  const { Path, Args } = site.container;
  const isUsed = file === 'Dockerfile' || wordsOf([Path, ...Args].join(' ')).includes(file);
  const bearsOn = (failure: Finding) =>
    endsIn(failure, site, OF_PROGRAM) && (isUsed || mentions(failure, [file]));
  return [{ ...found, bearsOn }];
}

/** Mounted files that the container's command names. Most programs read those only when they start. */
async function changedFiles(site: ContainerSite): Promise<Suspect[]> {
  const { State, Config, Args } = site.container;
  if (State.Status !== 'running') return [];
  for (const word of Args) {
    const isConfig = /\.(conf|cfg|cnf|ini|toml|ya?ml)$/.test(word);
    // A script may reload itself, so it is worth a mention only beside a failure.
    if (!isConfig && !(site.probe && /\.(py|[cm]?js|rb)$/.test(word))) continue;
    const file = resolvePath(Config.WorkingDir || '/', word.replace(/^-.*=/, ''));
    const bearsOn = (failure: Finding) =>
      endsIn(failure, site, isConfig ? ['wrong-port', 'loopback-only', ...OF_LOGIN] : OF_PROGRAM);
    // A replaced file is newer too, but the container doesn't even see it.
    const replaced = await explainStaleMount(site, file);
    if (replaced) return [{ ...replaced, bearsOn }];
    const newer = await newerThanStart(site, file);
    if (newer) return [{ ...newer, bearsOn: (failure) => isConfig && bearsOn(failure) }];
  }
  return [];
}

/** The file on the host was modified after the container started. */
const newerThanStart = rule(
  'file changed since the start',
  async (site: ContainerSite, file: string) => {
    const { container } = site;
    const { name, State } = container;
    const path = hostPathOf(container, file);
    const modifiedUs = path ? (await statOf(site, path))?.mtimeUs : undefined;
    if (!path || (modifiedUs ?? 0) <= (parseRfc3339(State.StartedAt) ?? Infinity)) return undefined;
    const shows = `${commandLine(['stat', path])}; ${inspect(container, 'State.StartedAt')}`;
    const fixes = commandFix(site, [`docker restart ${name}`]);
    return causeAt(site, { kind: 'changed-since-start', path, name }, shows, fixes);
  },
);

const keyOf = (entry: string) => entry.replace(/=.*/s, '');

/** Whether a failure states the setting's name, or a part of its value that is now gone. */
function quotes(failure: Finding, { key, before, after }: SettingChange): boolean {
  const gone = wordsOf(before).filter((word) => !wordsOf(after).includes(word));
  return mentions(failure, [...key.split('.').slice(-1), ...gone]);
}

/** Without a failure, the symptom is the old container itself. */
const untilReplaced = (site: ContainerSite): ContainerSite => ({
  ...site,
  probe: site.probe ?? `${inspect(site.container, 'Id')} | grep -qv ${site.container.Id}`,
});
