/** The unit file of docker.service and its drop-ins, as systemd reads them (systemd.service(5)). */
import { readHostFile } from '../../../docker/engine';
import { attempt, SysError, type Kernel } from '../../../linux/kernel';

const PACKAGED = '/lib/systemd/system/docker.service';
const OVERRIDE = '/etc/systemd/system/docker.service';
const SIMULATED = ['ExecStart', 'Environment', 'EnvironmentFile'];

export interface Unit {
  /** The unit file, followed by its drop-ins. */
  readonly files: readonly string[];
  /** The assignments in the [Service] sections. */
  readonly lines: readonly string[];
}

export function readUnit(kernel: Kernel): Unit {
  const folder = attempt(() => kernel.find(`${OVERRIDE}.d`).inode);
  const entries =
    folder instanceof SysError || folder.type !== 'dir' ? [] : folder.fs.entries(folder);
  const dropIns = entries
    .map(({ name }) => `${OVERRIDE}.d/${name}`)
    .filter((path) => path.endsWith('.conf'));
  const files = [readHostFile(kernel, OVERRIDE) ? OVERRIDE : PACKAGED, ...dropIns.sort()];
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
  const files = valuesOf(unit, 'EnvironmentFile').map((path) =>
    readHostFile(kernel, path.replace(/^-/, '')),
  );
  const found = [...assignmentsOf(unit), ...files]
    .join('\n')
    .matchAll(/^\s*(\w+)=(["']?)(.*)\2\s*$/gm);
  return new Map([...found].map(([, name, , value]) => [name!, value!]));
}

const isMissing = (kernel: Kernel, path: string) =>
  path.startsWith('/') && attempt(() => kernel.find(path)) instanceof SysError;

/** Whether a required `EnvironmentFile` of the unit is missing. A `-` before the path makes the file optional. */
export const lacksEnvironmentFile = (kernel: Kernel, unit: Unit) =>
  valuesOf(unit, 'EnvironmentFile').some((path) => isMissing(kernel, path));

/**
 * Returns the path of the program that `ExecStart` runs, and whether that file is missing. Returns undefined if
 * the program is dockerd in one of its standard locations.
 */
export function otherProgram(kernel: Kernel, unit: Unit) {
  const [path = ''] = wordsOf(valuesOf(unit, 'ExecStart')[0] ?? '');
  return /^((\/usr)?\/s?bin\/)?dockerd$/.test(path)
    ? undefined
    : { path, isMissing: isMissing(kernel, path) };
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
