/**
 * The engine's support for placeholder servers, which replace apps that Drydock can't run. Decides which failed
 * processes get replaced, and which of their health checks pass.
 */
import {
  DEFAULT_BEHAVIOR,
  PLACEHOLDER_PATH,
  splitVersion,
  isIncomplete,
  notesOf,
  placeholderNames,
  withoutDigest,
  type AppBehavior,
  type PlaceholderContainer,
  type PlaceholderFault,
  type ReplacedApp,
} from '../../../api/index.ts';
import { NO_BYTES, decodeUtf8, english, isShell, oncePer } from '../../../lib/base/index.ts';
import { offerPlaceholder, type Process } from '../../../linux/kernel/index.ts';
import { environmentOf } from '../containers/command.ts';
import type { Container } from '../containers/container.ts';
import type { EngineCore } from '../core.ts';
import { PIP_NOTE, noteFailedDownload } from './build-steps.ts';

const NOT_SIMULATED = 125;
const NOT_FOUND = 127;
const MISSING_FILE =
  /not found|No such file|Cannot find module|No module named|Unable to access|Could not open input|\.dll' does not exist/i;
const RUNTIME = /^(node|np[mx]|yarn|python|ruby|bundle|php|java|dotnet|cargo|built-program|go)/;
/**
 * Simulated servers that a placeholder replaces if their configuration isn't supported. Unlike apps, they have no
 * source code in which to look for the port to listen on.
 */
const PROXY = /^(traefik|nginx|httpd|registry)$/;
const SERVER =
  /\b(\w+corn|daphne|uwsgi|waitress|streamlit|jupyter|celery|php-fpm|apache2|(run)?server?|start)\b|^init$/;
/** Commands that prepare an app and exit. They are skipped, so that the server after them starts. */
const SETUP =
  /migrat|collectstatic|superuser|loaddata|alembic|\b(db|assets|config|cache|key|route|view|storage):|\b(manage\.py|artisan) (?!run|serve|queue)|(\b|_)(seeds?|init|initial|setup|wait|generate|build|install|upgrade|prisma|create|pre_?start)(\b|_)(?!\/)|^python\S*( -c |( -)?$)/;
/** Test runners, linters and help commands. They aren't skipped, because that would look like success. */
const TEST =
  /\b(pytest|unittest|jest|mocha|vitest|rspec|phpunit|test|flake8|eslint|lint)( |$)| --(help|version)\b/;

/** The app that a placeholder replaces in this container, if one is running. */
export function replacedIn({ running }: Container): ReplacedApp | undefined {
  for (const { replaces } of running?.cgroup.members ?? []) if (replaces) return replaces;
  return undefined;
}

const containerOf = (core: EngineCore, { cgroup }: Process) =>
  core.disk.containers.get(cgroup.container ?? '');

const isBuildStep = (core: EngineCore, process: Process) =>
  containerOf(core, process)?.isBuildStep ?? process.cgroup.isBuildStep;

/** Whether the container's command started the process, rather than `docker exec` or a user at a prompt. */
function isPartOfApp(process: Process, { running }: Container): boolean {
  for (let at: Process | undefined = process; at; at = at.parent) {
    if (isShell(at.comm) && at.argv.slice(1).every((word) => word.startsWith('-'))) return false;
    if (at.globalPid === running?.pid) return true;
  }
  return false;
}

function commandOf({ argv }: Process): string[] {
  // For an installed script such as gunicorn, omit the interpreter, so that the command starts with the script.
  const [program = '', ...args] = /^\/.*bin\//.test(argv[1] ?? '') ? argv.slice(1) : argv;
  return [program.replace(/.*\//, ''), ...args];
}

/** The placeholder for a command that is missing from an incomplete image; undefined if it isn't allowed. */
export function forMissingCommand(
  core: EngineCore,
  container: Container,
  name: string,
): ReplacedApp | undefined {
  if (container.isBuildStep || !isIncomplete(notesOf(container.config))) return undefined;
  const reason = english`It needs files that Drydock could not put in the image.`;
  return offerPlaceholder(core.kernel, name, reason)
    ? { name, reason, kind: 'script', ports: [] }
    : undefined;
}

/**
 * Decides what happens to a process that is about to fail. Returns the app to replace with a placeholder,
 * 'skip' to make the process print a note and exit with code 0, or undefined to let it fail.
 */
export function rescue(
  core: EngineCore,
  process: Process,
  exitCode: number,
): ReplacedApp | 'skip' | undefined {
  const container = containerOf(core, process);
  const isBuilding = isBuildStep(core, process);
  if (process.replaces || !(isBuilding || (container && isPartOfApp(process, container))))
    return undefined;
  // Don't replace a forked worker. Its parent, such as gunicorn, holds the port and exits next, so the placeholder
  // replaces the parent instead.
  if (process.parent && process.copies > 0 && RUNTIME.test(process.program)) {
    if (exitCode === NOT_SIMULATED) process.parent.workerError = process.lastError;
    return undefined;
  }
  const error = decodeUtf8(
    (process.workerError ?? process.lastError)?.subarray(0, 2000) ?? NO_BYTES,
  );
  const words = commandOf(process);
  const command = words.join(' ');
  if (isBuilding) noteFailedDownload(core, process.cgroup.container!, command);
  // Name the app by at most the first two words of its command, because later arguments may contain passwords.
  const name = words
    .slice(0, /^[\w./:-]{1,40}$/.test(words[1] ?? '') && !words[1]!.startsWith('-') ? 2 : 1)
    .join(' ');
  const isProxy = PROXY.test(process.program);
  const missing =
    exitCode === NOT_SIMULATED || isProxy
      ? /not simulated: (.{1,200})/.exec(error)?.[1]
      : undefined;
  const reason = missing?.startsWith('the ')
    ? english`It needs ${missing}, which Drydock lacks.`
    : english`It stopped with "not simulated: ${missing}".`;
  if (isBuilding || !container)
    return missing && offerPlaceholder(core.kernel, name, reason) ? 'skip' : undefined;
  // Allow a placeholder for a test runner only in watch mode. Such a runner never exits, so its placeholder
  // can't be mistaken for passing tests.
  const isWatching = /--watch(All)?( |$)/.test(command) || missing?.endsWith('in watch mode');
  if (!isWatching && (isProxy ? words.includes('-t') : TEST.test(command) && !SERVER.test(command)))
    return undefined;
  const isMain = process.globalPid === container.running?.pid;
  const isApp =
    isMain || isWatching || isProxy || RUNTIME.test(process.program) || SERVER.test(command);
  let app: ReplacedApp | undefined;
  if (missing)
    app = offerPlaceholder(core.kernel, name, reason)
      ? { name, reason, kind: 'script', ports: [] }
      : undefined;
  else if (isApp && (exitCode === NOT_FOUND || MISSING_FILE.test(error)))
    app = forMissingCommand(core, container, name);
  if (!app) return undefined;
  const isServer = isApp && (isProxy || SERVER.test(command) || !SETUP.test(command));
  if (isServer) return isProxy ? { ...app, kind: 'image' } : app;
  core.runtime.notice(name, english`The command was skipped. ${app.reason}`);
  return 'skip';
}

const imageOf = ({ config }: Container) => withoutDigest(config.Image);

const namesOf = ({ name, config }: Container) =>
  placeholderNames(name, config.Image, config.Labels);

function faultOf(core: EngineCore, container: Container): PlaceholderFault | undefined {
  return core.kernel.placeholders.faults.findLast(({ target }) =>
    namesOf(container).includes(target),
  );
}

function behaviorOf(core: EngineCore, container: Container): AppBehavior | undefined {
  const { apps } = core.kernel.placeholders;
  if (!apps) return undefined;
  const names = namesOf(container);
  return apps.findLast(({ service }) => names.includes(service)) ?? DEFAULT_BEHAVIOR;
}

/** The app that a placeholder replaces whatever the container's command is, after `chaos placeholder apps`. */
export function forcedApp(core: EngineCore, container: Container): ReplacedApp | undefined {
  const behavior = behaviorOf(core, container);
  if (!behavior || container.isBuildStep) return undefined;
  const { base: name, version = 'good' } = splitVersion(imageOf(container));
  const because = (reason: string): ReplacedApp => ({ name, reason, kind: 'image', ports: [] });
  if (version !== 'good') return because(english`This version is broken on purpose.`);
  if (core.disk.imageOf(container)?.config.Entrypoint?.[0] === PLACEHOLDER_PATH)
    return because(english`Drydock doesn't have this image.`);
  return behavior.isReplaced ? because(english`It was replaced with "chaos app".`) : undefined;
}

/** The container's user. A placeholder runs as root, because it lacks the real image's accounts. */
export const userOf = (core: EngineCore, container: Container): string =>
  forcedApp(core, container) ? '' : container.config.User;

const tcpPorts = (ports: object | null | undefined) =>
  Object.keys(ports ?? {}).flatMap((port) => /^(\d+)(\/tcp)?$/.exec(port)?.[1] ?? []);

/** A local address in a command, such as a URL, `nc HOST PORT` or `/dev/tcp/HOST/PORT`. */
const LOCAL_ADDRESS =
  /(?:(\w+):\/\/(?:[^\s/@]*@)?)?(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])(?![\w.-])(?:(?::|(?<!\/\S*) |(?<=\/dev\/tcp\/\S+)\/)(\d+)(?![\d>])|(?!:))/g;

/** The local ports that the container's health check connects to. A placeholder asks with every request. */
const probedPorts = oncePer(({ healthCheck, config }: Container): readonly string[] => {
  const env = environmentOf(config.Env ?? []);
  const command = (healthCheck?.Test ?? [])
    .join(' ')
    .replace(
      /\$\{?(\w+)(?::?-(\w*))?\}?/g,
      (_, name: string, fallback = '') => env[name] || fallback,
    );
  // curl and wget assume HTTP for a URL without a scheme.
  const assumed = /\b(curl|wget)\b/.test(command) ? 'http' : '';
  return [...command.matchAll(LOCAL_ADDRESS)].flatMap(
    ([, scheme = assumed, port]) =>
      port ?? (scheme === 'http' ? '80' : scheme === 'https' ? '443' : []),
  );
});

/**
 * Describes a placeholder's container. Refuses to start a placeholder in a build step, or as a command next to a
 * running one (such as `consul members`), because it would never exit.
 */
export function describeContainer(
  core: EngineCore,
  process: Process,
): PlaceholderContainer | 'refused' | undefined {
  if (isBuildStep(core, process)) return 'refused';
  const container = containerOf(core, process);
  if (!container) return undefined;
  if (!process.replaces && replacedIn(container) && !isPartOfApp(process, container))
    return 'refused';
  if (!process.replaces) core.placeholdersStarted++;
  const { config } = container;
  return {
    node: core.name,
    name: container.name.replace(/^\//, ''),
    task: config.Labels?.['com.docker.swarm.task.name'],
    isJob: container.isJob,
    image: imageOf(container),
    mounts: container.mounts.map(({ kind, point, anonymous }) => ({
      type: kind,
      source: anonymous ? '' : (point.Name ?? point.Source),
      target: point.Destination,
    })),
    exposed: tcpPorts(core.disk.imageOf(container)?.config.ExposedPorts),
    expected: [
      ...tcpPorts(config.ExposedPorts),
      ...container.ingressPorts.map(String),
      ...probedPorts(container),
    ],
    fault: faultOf(core, container),
    behavior: behaviorOf(core, container),
  };
}

interface Probe {
  readonly container: Container;
  readonly session:
    | { readonly isUnconnected: boolean; readonly unresolved: string | undefined }
    | undefined;
}

/**
 * Whether a check would pass against the real app in the placeholder's state, judging by the tools that it uses.
 */
function wouldPass(container: Container, { state }: ReplacedApp): boolean {
  const command = container.healthCheck?.Test?.slice(1).join(' ') ?? '';
  if (/^(exit \d+|(\/bin\/)?false)$/.test(command)) return false;
  if (/^(pgrep|pidof|ps)\b/.test(command)) return true;
  if (state === 'starting') return false;
  // A test for a port or a file can't tell whether the app works.
  if (/^(nc|ncat|netcat|netstat|ss|stat|ls|cat|(test|\[) -[efsS]) /.test(command)) return true;
  return (
    state === 'ready' && !isHung(container) && splitVersion(imageOf(container)).version !== '500'
  );
}

const isHung = ({ running }: Container) =>
  [...(running?.cgroup.members ?? [])].some(({ replaces, stopped }) => replaces && stopped);

/** Names that only the cluster can resolve. Others may exist in the real world. */
const LOCAL_NAME = /^[^.]*\.?$|^tasks\.|\.docker\.internal$/;

/**
 * Whether a failed health check passes anyway, because it needs something that only the real app has.
 * A failed connection, a local name that doesn't resolve, or a tool that the user's own image lacks, still fails.
 */
export function excusesProbe(
  core: EngineCore,
  { container, session }: Probe,
  output: string,
): boolean {
  const app = replacedIn(container);
  if (!app || faultOf(core, container) || session?.isUnconnected) return false;
  const name = session?.unresolved;
  if (name !== undefined && LOCAL_NAME.test(name)) return false;
  if (app.state ? !wouldPass(container, app) : isHung(container)) return false;
  const isExcused =
    app.kind === 'image' ||
    output.includes('not simulated') ||
    (isIncomplete(notesOf(container.config).filter((note) => !note.startsWith(PIP_NOTE))) &&
      MISSING_FILE.test(output));
  if (isExcused)
    core.runtime.notice(
      app.name,
      name === undefined
        ? english`Its health check needs the real app, so the check passes while the placeholder runs.`
        : english`Its health check can't resolve ${name}. That name may exist outside Drydock, so the check passes while the placeholder runs.`,
    );
  return isExcused;
}
