/** Containers that are older than their Compose file, env file, image or mounted files. */
import type { ProjectsXray, SettingChange } from '../../../api';
import { baseOf, parseRfc3339 } from '../../../lib/go-compat';
import { flagValues } from '../../commands/facts';
import type { Finding } from '../finding';
import { explainStaleMount } from '../host/files';
import { changeFix, commandFix } from '../host/fixes';
import { explainStaleImage } from '../host/images';
import { causeAt, hostPathOf, inspect, statOf, variableOf, type ContainerSite } from '../host/site';
import { commandLine, projectOf } from '../recreate';
import { linesOf, resolvePath } from '../settings';
import { endsIn, mentions, wordsOf, type Unapplied } from './change';
import { skippedByNginx } from './nginx';

/** Failures that follow from a container's program, or from the files that it came with. */
const OF_PROGRAM =
  /^(uncaught|script-|module-|config-|file-|not-(installed|in-path|executable)|no-(stdin|bash|shebang|interpreter)|crlf|needs-shell|main-finished|daemonized|loopback-only)/;
/** The failures that a Compose key decides, even if they don't quote its value. */
const DECIDES: readonly (readonly [key: RegExp, kinds: RegExp])[] = [
  [/^(command|entrypoint|image|working_dir)/, OF_PROGRAM],
  [/^ports/, /publish|mapping|swapped/],
  [/^volumes/, /mount|^file-missing/],
  [/^networks/, /network/],
  [/^healthcheck/, /^(probe-|unhealthy)/],
  [/mem/, /^memory-limit/],
  [/^(user|read_only|cap_)/, /^(user-setting|owner-|read-only|no-capability)/],
];

export async function unappliedChanges(site: ContainerSite): Promise<Unapplied[]> {
  return [
    ...(await changedSettings(site)),
    ...(await changedEnvFiles(site)),
    ...(await changedImage(site)),
    ...(await skippedByNginx(site)),
    ...(await changedFiles(site)),
  ];
}

/** Whether a failure states the setting's name, or a part of its value that is now gone. */
function quotes(failure: Finding, { key, before, after }: SettingChange): boolean {
  const gone = wordsOf(before).filter((word) => !wordsOf(after).includes(word));
  return mentions(failure, [key.split('.').at(-1)!, ...gone]);
}

async function changedSettings(site: ContainerSite): Promise<Unapplied[]> {
  const { q, node, container } = site;
  const project = projectOf(container);
  const xray =
    project && (await q.json<ProjectsXray>(node, `/xray/projects?project=${project.name}`));
  // The preview doesn't have the variables of the user's shell.
  if (xray?.shown?.unset.length !== 0) return [];
  const preview = xray.shown.services
    .flatMap(({ containers }) => containers)
    .find(({ id }) => id === container.Id);
  const fixes = await changeFix(untilReplaced(site), {});
  const shows = `${project!.command} up --dry-run -d`;
  return (preview?.changes ?? []).map((change) => ({
    found: causeAt(
      site,
      { kind: 'settings-changed', key: change.key, name: container.name },
      shows,
      fixes,
    ),
    bearsOn: (failure) =>
      quotes(failure, change) ||
      DECIDES.some(([key, kinds]) => key.test(change.key) && endsIn(failure, site, kinds)),
  }));
}

/** Without a failure, the symptom is the old container itself. */
const untilReplaced = (site: ContainerSite): ContainerSite => ({
  ...site,
  probe: site.probe ?? `${inspect(site.container, 'Id')} | grep -qv ${site.container.Id}`,
});

/** The files of `docker run --env-file`. */
async function changedEnvFiles(site: ContainerSite): Promise<Unapplied[]> {
  const { q, node, container } = site;
  const { name } = container;
  const call = (await q.creatorOf(container))?.docker.findLast(
    (each) =>
      each.args[0] === container.Config.Image && (flagValues(each, 'name')[0] ?? name) === name,
  );
  if (!call) return [];
  const listed = new Map<string, { key: string; after: string; path: string }>();
  for (const file of flagValues(call, 'env-file'))
    for (const { text, path } of await linesOf(q, node, resolvePath(q.folderOf(call), file))) {
      const [, key, after = ''] = /^\s*(\w+)=(.*)/.exec(text) ?? [];
      if (key) listed.set(key, { key, after, path });
    }
  for (const entry of flagValues(call, 'env')) listed.delete(entry.split('=')[0]!);
  const changes = [...listed.values()].filter(
    ({ key, after }) => variableOf(container, key) !== after,
  );
  const fixes = await changeFix(untilReplaced(site), {
    run: {
      drop: (flag, entry) => flag === '-e' && listed.has(entry.split('=')[0]!),
      add: flagValues(call, 'env-file').map((file) => [
        '--env-file',
        resolvePath(q.folderOf(call), file),
      ]),
    },
  });
  return changes.map(({ key, after, path }) => ({
    found: causeAt(
      site,
      { kind: 'env-file-changed', key, path, name },
      inspect(container, 'Config.Env'),
      fixes,
    ),
    bearsOn: (failure) => quotes(failure, { key, after, before: variableOf(container, key) ?? '' }),
  }));
}

async function changedImage(site: ContainerSite): Promise<Unapplied[]> {
  const found = await explainStaleImage(site);
  if (!found) return [];
  const { fact } = found.links[0]!;
  const file = fact.kind === 'not-rebuilt' ? baseOf(String(fact.path)) : 'Dockerfile';
  const isUsed = [
    'Dockerfile',
    ...wordsOf([site.container.Path, ...site.container.Args].join(' ')),
  ].includes(file);
  return [
    {
      found,
      bearsOn: (failure) =>
        endsIn(failure, site, OF_PROGRAM) && (isUsed || mentions(failure, [file])),
    },
  ];
}

/** Mounted files that the container's command names. Most programs read those only when they start. */
async function changedFiles(site: ContainerSite): Promise<Unapplied[]> {
  const { container } = site;
  const { name, State, Config, Args } = container;
  if (State.Status !== 'running') return [];
  for (const word of Args) {
    const isConfig = /\.(conf|cfg|cnf|ini|toml|ya?ml)$/.test(word);
    // A script may reload itself, so it is worth a mention only beside a failure.
    if (!isConfig && !(site.probe && /\.(py|[cm]?js|rb)$/.test(word))) continue;
    const file = resolvePath(Config.WorkingDir || '/', word.replace(/^-.*=/, ''));
    const bearsOn = (failure: Finding) =>
      endsIn(failure, site, isConfig ? /^(wrong-port|loopback-only|login-)/ : OF_PROGRAM);
    const replaced = await explainStaleMount(site, file);
    if (replaced) return [{ found: replaced, bearsOn }];
    const path = hostPathOf(container, file);
    if (!path || ((await statOf(site, path))?.mtimeUs ?? 0) <= parseRfc3339(State.StartedAt)!)
      continue;
    const shows = `${commandLine(['stat', path])}; ${inspect(container, 'State.StartedAt')}`;
    const found = causeAt(
      site,
      { kind: 'changed-since-start', path, name },
      shows,
      commandFix(site, [`docker restart ${name}`]),
    );
    return [{ found, bearsOn: (failure) => isConfig && bearsOn(failure) }];
  }
  return [];
}
