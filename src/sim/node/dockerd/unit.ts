/** The unit file of docker.service and its drop-ins, as systemd reads them (systemd.service(5)). */
import { readHostFile } from '../../../docker/engine/index.ts';
import { matchPath } from '../../../lib/go-compat/index.ts';
import { attempt, SysError, type Kernel } from '../../../linux/kernel/index.ts';

const PACKAGED = '/lib/systemd/system/docker.service';
const OVERRIDE = '/etc/systemd/system/docker.service';
const SEARCH_PATH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin'];
const SIMULATED = ['ExecStart', 'Environment', 'EnvironmentFile'];

export interface Unit {
  /** The unit file, followed by its drop-ins. */
  readonly files: readonly string[];
  /** The assignments in the [Service] sections. */
  readonly lines: readonly string[];
}

/** The existing paths that match a pattern, sorted. Its last component may contain wildcards. */
function pathsMatching(kernel: Kernel, pattern: string): string[] {
  const prefix = pattern.slice(0, pattern.lastIndexOf('/') + 1);
  const folder = attempt(() => kernel.find(prefix).inode);
  if (folder instanceof SysError || folder.type !== 'dir') return [];
  const paths = folder.fs.entries(folder).map(({ name }) => prefix + name);
  return paths.filter((path) => matchPath(pattern, path)).sort();
}

export function readUnit(kernel: Kernel): Unit {
  const dropIns = pathsMatching(kernel, `${OVERRIDE}.d/*.conf`);
  const files = [readHostFile(kernel, OVERRIDE) ? OVERRIDE : PACKAGED, ...dropIns];
  const lines = files
    .flatMap((path) =>
      readHostFile(kernel, path)
        .replaceAll('\\\n', ' ')
        .split(/^[ \t]*(?=\[)/m),
    )
    .filter((section) => section.startsWith('[Service]'))
    .flatMap((section) => [...section.matchAll(/^[ \t]*(\w+) *=(.*)$/gm)])
    .map(([, name, value]) => `${name}=${value!.trim()}`);
  return Object.freeze({ files, lines });
}

/** The values of a directive. An empty assignment clears the earlier ones. */
export function valuesOf({ lines }: Unit, name: string): string[] {
  return lines
    .slice(lines.lastIndexOf(`${name}=`) + 1)
    .filter((line) => line.startsWith(`${name}=`))
    .map((line) => line.slice(name.length + 1));
}

/** The directives that have no effect in Drydock, other than those in the packaged unit file. */
export function ignoredDirectives({ lines }: Unit): string[] {
  return lines
    .filter((line) => !/^(Type=notify|Restart=(on-failure|always)|ExecReload=.*HUP.*)$/.test(line))
    .map((line) => line.split('=')[0]!)
    .filter((name) => !SIMULATED.includes(name));
}

/** Whether the unit still has its original `ExecStart`. On a real host, that command includes `-H fd://`. */
export const hasPackagedCommand = ({ files, lines }: Unit) =>
  files[0] === PACKAGED && !lines.includes('ExecStart=');

function wordsOf(text: string): string[] {
  return (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replace(/(["'])(.*?)\1/g, '$2'),
  );
}

export const assignmentsOf = (unit: Unit) => valuesOf(unit, 'Environment').flatMap(wordsOf);

export function environmentOf(kernel: Kernel, unit: Unit): Map<string, string> {
  const files = valuesOf(unit, 'EnvironmentFile')
    .flatMap((pattern) => pathsMatching(kernel, pattern.replace(/^-/, '')))
    .map((path) => readHostFile(kernel, path));
  const found = [...assignmentsOf(unit), ...files]
    .join('\n')
    .matchAll(/^\s*(\w+)=(["']?)(.*)\2\s*$/gm);
  return new Map([...found].map(([, name, , value]) => [name!, value!]));
}

const isMissing = (kernel: Kernel, path: string) =>
  path.startsWith('/') && pathsMatching(kernel, path).length === 0;

/** Whether a required `EnvironmentFile` of the unit is missing. A `-` before the path makes the file optional. */
export const lacksEnvironmentFile = (kernel: Kernel, unit: Unit) =>
  valuesOf(unit, 'EnvironmentFile').some((path) => isMissing(kernel, path));

/**
 * Returns the path of the program that `ExecStart` runs, and whether that file is missing. Returns undefined if
 * the program is dockerd in one of its standard locations.
 */
export function otherProgram(kernel: Kernel, unit: Unit) {
  const [command = ''] = wordsOf(valuesOf(unit, 'ExecStart')[0] ?? '');
  // Remove systemd's prefixes, which only set privileges or excuse a failure.
  const path = command.replace(/^[-+!]+/, '');
  if (/^((\/usr)?\/s?bin\/)?dockerd$/.test(path)) return undefined;
  const candidates = path.includes('/') ? [path] : SEARCH_PATH.map((folder) => `${folder}/${path}`);
  return { path, isMissing: candidates.every((each) => isMissing(kernel, each)) };
}

/** dockerd's arguments, with variables such as `$DOCKER_OPTS` expanded. */
export function argumentsOf(unit: Unit, environment: ReadonlyMap<string, string>): string[] {
  const valueOf = (name: string) => environment.get(name) ?? '';
  return wordsOf(valuesOf(unit, 'ExecStart')[0] ?? '')
    .slice(1)
    .flatMap((word) =>
      /^\$\w+$/.test(word)
        ? wordsOf(valueOf(word.slice(1)))
        : word.replace(/\$\{(\w+)\}/g, (_, name: string) => valueOf(name)),
    );
}
