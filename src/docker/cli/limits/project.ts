/** A prediction of how each service of a project will run in Drydock, made from the project's files alone. */
import { english } from '../../../lib/base/index.ts';
import {
  BUILD_LIMITS,
  VERDICTS,
  type BuildLimit,
  type BuildLimitsQuestion,
  type ServiceReport,
  type Verdict,
} from '../../../api/index.ts';
import { baseOf, joinPath } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { get, post } from '../client.ts';
import { PROJECT_FILES, readProject, type ServiceConfig } from '../compose/index.ts';
import { CliError, ifPossible } from '../errors.ts';
import { tellingFiles, textOf } from './ask.ts';
import { asRelease } from '../release.ts';
import { releaseOf } from '../../../api/versions/index.ts';

type Finding = readonly [verdict: Verdict, reason: string];

function* entriesOf(folder: string): Sys<string[]> {
  const entries = yield* sys.attemptExcept(sys.readdir(folder), 'EINTR');
  return entries instanceof SysError ? [] : entries.map(({ name }) => name);
}

export function* hasComposeFile(folder: string): Sys<boolean> {
  return (yield* entriesOf(folder)).some((name) => PROJECT_FILES.includes(name));
}

/** Checks a service's Dockerfile. A service without one is checked as `FROM` its image. */
function* checkImage({ build, image, command, entrypoint }: ServiceConfig): Sys<Finding[]> {
  if (!build && !image)
    return [['mistake', english`the service has neither an image nor a build context`]];
  const { context = '', dockerfile: file = 'Dockerfile', target = '', args = {} } = build ?? {};
  if (build && !context.startsWith('/'))
    return [['unsupported', english`cannot download ${context}`]];
  const path = file.startsWith('/') ? file : joinPath(context, file);
  const dockerfile = build
    ? (build.dockerfile_inline ??
      (yield* textOf(path)) ??
      (yield* textOf(path.replace(/Dockerfile$/, 'dockerfile'))))
    : `FROM ${image}`;
  if (dockerfile === undefined) return [['mistake', english`${path} does not exist`]];
  const body: BuildLimitsQuestion = {
    dockerfile,
    target,
    args: Object.fromEntries(
      Object.entries(args).flatMap(([name, value]) =>
        typeof value === 'string' ? [[name, value]] : [],
      ),
    ),
    files: build ? Object.fromEntries(yield* tellingFiles(context)) : {},
    service: {
      entries: build ? yield* entriesOf(context) : [],
      command: command ?? [],
      entrypoint: entrypoint ?? [],
    },
  };
  const limits = yield* post<readonly BuildLimit[]>(BUILD_LIMITS, { body });
  return limits.map(({ lines: [line], text, verdict = 'real' }) => [
    verdict,
    build && line > 0 ? `${file}:${line}: ${text}` : text,
  ]);
}

/** Finds host ports that an earlier service has already published. */
function checkPorts(service: ServiceConfig, earlier: readonly ServiceConfig[]): Finding[] {
  return (service.ports ?? []).flatMap(({ published, protocol, host_ip: address }) => {
    const other = earlier.find(({ ports }) =>
      ports?.some(
        (port) =>
          port.published === published && port.protocol === protocol && port.host_ip === address,
      ),
    );
    return other && Number(published) > 0
      ? [['mistake', english`${other.name} also publishes port ${published}`] as const]
      : [];
  });
}

function reportOf(name: string, findings: readonly Finding[]): ServiceReport {
  const verdicts = Object.keys(VERDICTS) as Verdict[];
  const sorted = findings.toSorted(([a], [b]) => verdicts.indexOf(b) - verdicts.indexOf(a));
  return { name, verdict: sorted[0]?.[0] ?? 'real', reasons: sorted.map(([, reason]) => reason) };
}

/** Reports on the Compose project or the Dockerfile in `folder`. Empty if the daemon is down. */
export function* reportProject(
  folder: string,
  env: Readonly<Record<string, string>>,
): Sys<ServiceReport[]> {
  let services: ServiceConfig[] = [];
  if (yield* hasComposeFile(folder)) {
    // COMPOSE_FILE in .env is relative to the working directory.
    yield* sys.chdir(folder);
    const options = {
      files: [],
      envFiles: [],
      profiles: [],
      directory: folder,
      env: { ...env, PWD: folder },
    };
    const engine = yield* ifPossible(get<{ Version: string }>('/version'));
    const reading = asRelease(
      releaseOf(engine?.Version ?? ''),
      readProject(options, () => {}),
    );
    try {
      services = Object.values((yield* reading).services);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      return [
        reportOf('Compose file', [
          [error.message.includes('not simulated') ? 'unsupported' : 'mistake', error.message],
        ]),
      ];
    }
  } else if (yield* sys.exists(`${folder}/Dockerfile`))
    services = [{ name: baseOf(folder), build: { context: folder } }];
  const reports: ServiceReport[] = [];
  for (const [i, service] of services.entries()) {
    // A service can run an image that another service builds.
    const build =
      service.build ??
      services.find((other) => other.build && other.image && other.image === service.image)?.build;
    const findings = yield* ifPossible(checkImage({ ...service, ...(build && { build }) }));
    if (!findings) return [];
    reports.push(
      reportOf(service.name, [...findings, ...checkPorts(service, services.slice(0, i))]),
    );
  }
  return reports;
}
