/** The deeper causes of a refusal, and its fixes. */
import type { Rejection } from '../../../api/index.ts';
import { baseOf } from '../../../lib/go-compat/index.ts';
import type { Fix } from '../chain.ts';
import { because, follow, type Finding } from '../finding.ts';
import { explainImport } from '../history/copies.ts';
import { projectOf } from '../recreate.ts';
import { rule, type Answer } from '../rule.ts';
import { linesOf, replaceIn, rewrite } from '../settings.ts';
import { explainLateFlag } from './arguments.ts';
import { explainNotInImage, installLine, stageAt } from './dockerfile.ts';
import {
  capabilityFix,
  changeFix,
  commandFix,
  dockerfileFix,
  optionFix,
  variableFix,
} from './fixes.ts';
import { explainSource, mountFix } from './mounts.ts';
import { userSetting } from './permissions.ts';
import { retiredFixes, withFreshData } from './retired.ts';
import { causeAt, inspect, messageOf, mountAt, type Site } from './site.ts';
import { explainVariable } from './variables.ts';
import type { HostFact } from './words.ts';

export async function explainRejection(site: Site, rejected: Rejection): Promise<Finding> {
  const { why, subject, other } = rejected;
  const fact = {
    kind: why satisfies HostFact['kind'],
    subject: messageOf(subject),
    other,
  } as HostFact;
  const found = stated(site, fact);
  return (
    (await ofContainer(site, rejected, found)) ??
    (await ofInstaller(site, rejected, found)) ??
    (await ofClient(site, rejected, fact)) ??
    found
  );
}

/** The program that refused recorded its reason. */
const stated = rule(
  'reason stated by a program',
  (site: Site, fact: HostFact, shows?: string, fixes?: readonly Fix[]) =>
    causeAt(site, fact, shows, fixes),
);

async function ofContainer(site: Site, { why, subject, other }: Rejection, found: Finding): Answer {
  const { container } = site;
  switch (why) {
    case 'no-password':
      return because(
        { ...found, fixes: await variableFix(site, subject, 'change-me') },
        (await explainLateFlag(site)) ?? (await explainVariable(site, subject)),
      );
    case 'no-variable':
      return because(found, (await explainVariable(site, subject)) ?? (await explainImport(site)));
    case 'data-version': {
      const image =
        container?.Config.Image.replace(/(:(latest|[\d.]+))?(-\w+)?$/, `:${subject}$3`) ?? '';
      return { ...found, fixes: await optionFix(site, { image }, 'image', image) };
    }
    case 'data-unfinished':
      return { ...found, fixes: await withFreshData(site, await changeFix(site, {})) };
    case 'data-owner':
      return because(found, await userSetting(site));
    case 'directory-on-file':
      return because(
        found,
        await explainSource(
          site,
          subject.startsWith('/') ? { Source: subject } : { Source: '', Name: subject },
        ),
      );
    case 'file-on-directory': {
      const mount = mountAt(container, other);
      return {
        ...found,
        fixes: mount
          ? await mountFix(site, mount, (text) =>
              text.replace(`:${other}`, `:${other}/${baseOf(subject)}`),
            )
          : [],
      };
    }
    case 'capability-missing':
      return { ...found, fixes: await capabilityFix(site, subject) };
    default:
      return undefined;
  }
}

async function ofInstaller(site: Site, rejected: Rejection, found: Finding): Answer {
  const install = site.step?.find(({ text }) => /\bapt(-get)? .*install/.test(text));
  switch (rejected.why) {
    case 'no-apt-lists':
      return {
        ...found,
        fixes: await dockerfileFix(
          site,
          install && replaceIn(install, /\bapt(-get)? /, 'apt-get update && apt-get '),
        ),
      };
    case 'apt-unconfirmed':
      return {
        ...found,
        fixes: await dockerfileFix(site, install && replaceIn(install, ' install', ' install -y')),
      };
    case 'no-build-tools': {
      const [first] = site.step ?? [];
      const { from } = await stageAt(site);
      const edit = first && from && rewrite(first, installLine(from, rejected.other), first.text);
      return { ...found, fixes: await dockerfileFix(site, edit) };
    }
    case 'release-archived':
    case 'package-removed':
      return { ...found, fixes: await retiredFixes(site, rejected) };
    case 'npm-in-root': {
      const [step] = site.step ?? [];
      const lines = step ? await linesOf(site.q, step.node, step.path) : [];
      const from = lines.findLast(
        ({ line, text }) => line < (step?.line ?? 0) && /^\s*FROM\s/i.test(text),
      );
      const edit = from && rewrite(from, from.text, 'WORKDIR /app');
      return { ...found, fixes: await dockerfileFix(site, edit) };
    }
    case 'no-lockfile':
      return because(
        found,
        await explainNotInImage(site, { path: './package-lock.json', cwd: '.' }),
      );
    default:
      return undefined;
  }
}

async function ofClient(site: Site, { why, subject }: Rejection, fact: HostFact): Answer {
  const { q, node } = site;
  switch (why) {
    case 'daemon-down':
      return unmountedSocket(site) ?? stoppedDaemon(site, fact);
    case 'daemon-config':
      return stated(site, fact, 'journalctl -u docker');
    case 'socket-denied':
      return stated(site, fact, 'id; ls -l /var/run/docker.sock');
    case 'service-down': {
      const own = (await q.containers(node)).find(
        ({ Labels }) => Labels['com.docker.compose.service'] === subject,
      );
      return (
        (await containerForService(site, subject)) ??
        because(
          stated(site, fact),
          own && (await q.explain({ type: 'container', name: own.Id, node })),
        )
      );
    }
    case 'dependency-failed':
      return (
        (await healthyTooLate(site, subject)) ??
        (await q.explain({ type: 'container', name: subject, node })) ?? {
          ...stated(site, fact),
          isCause: false,
        }
      );
    default:
      return undefined;
  }
}

/** A client in a container didn't reach the daemon, and the container has no mount of its socket. */
const unmountedSocket = rule('Docker socket not mounted', (site: Site) => {
  const { container } = site;
  if (
    !container ||
    container.Mounts.some(({ Destination }) => Destination.endsWith('/docker.sock'))
  )
    return undefined;
  return causeAt(site, { kind: 'socket-not-mounted' }, inspect(container, 'Mounts'));
});

async function stoppedDaemon(site: Site, fact: HostFact): Answer {
  const { q, node } = site;
  const upAt = q.calls.findLast((call) => call.node === node && call.status === 0)?.at ?? 0;
  const config = (await q.evidenceOf(node, 'rejected')).findLast(
    (entry) => entry.fact.why === 'daemon-config' && entry.at > upAt,
  );
  const down = stated(
    site,
    fact,
    'systemctl status docker',
    commandFix({ ...site, probe: 'docker ps' }, ['systemctl start docker']),
  );
  return config ? follow(down.links, 'after', await explainRejection(site, config.fact)) : down;
}

/** The name that Compose took for a service is that of a container. */
const containerForService = rule(
  'container name for a service',
  async (site: Site, subject: string) => {
    const named = await site.q.container(site.node, subject);
    if (!named || projectOf(named)?.service === subject) return undefined;
    return causeAt(site, { kind: 'no-service', subject }, 'docker compose ps');
  },
);

/** The dependency that Compose gave up on has become healthy since, without a restart. */
const healthyTooLate = rule('dependency healthy too late', async (site: Site, name: string) => {
  const container = await site.q.container(site.node, name);
  if (container?.State.Health?.Status !== 'healthy' || container.RestartCount > 0) return undefined;
  return causeAt(
    { ...site, container },
    { kind: 'probe-too-early', name: container.name },
    inspect(container, 'State.Health'),
  );
});
