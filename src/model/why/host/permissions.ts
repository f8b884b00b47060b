/** Files that a process may not write or read. */
import type { FileFailure, PathFacts } from '../../../api/index.ts';
import type { Fix } from '../chain.ts';
import { because } from '../finding.ts';
import { explainLeftInVolume } from '../history/builds.ts';
import { priced } from '../prices.ts';
import { commandLine } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { instructionOf, replaceIn, resolvePath, rewrite } from '../settings.ts';
import { destinationOf, showLines, stageAt } from './dockerfile.ts';
import { capabilityFix, changeFix, commandFix, copyOf, dockerfileFix, optionFix } from './fixes.ts';
import { mountFix } from './mounts.ts';
import { octal, isOwnData, isStandardFolder } from './ownership.ts';
import {
  causeAt,
  hasContainer,
  inside,
  inspect,
  isWithin,
  mountAt,
  nameOf,
  sourceName,
  type ContainerSite,
  type Site,
} from './site.ts';

export async function explainReadOnly(site: Site, file: PathFacts): Answer {
  // The innermost mount decides.
  return hasContainer(site)
    ? firstOf([secretOrConfig, readOnlyMount, readOnlyRoot], site, file)
    : undefined;
}

/** The path is one of the task's secrets or configs. Swarm mounts those itself, so `docker inspect` lacks them. */
const secretOrConfig = rule(
  'write to a secret or config',
  (site: ContainerSite, { path }: PathFacts) => {
    const { q, container } = site;
    const id = container.Config.Labels?.['com.docker.swarm.task.id'];
    const task = q.model.services.flatMap(({ history }) => history).find((each) => each.id === id);
    const { Secrets, Configs } = task?.record.Spec.ContainerSpec ?? {};
    const secret = Secrets?.find(
      ({ File }) => File && resolvePath('/run/secrets', File.Name) === path,
    );
    const config = Configs?.find(({ File }) => File && resolvePath('/', File.Name) === path);
    const name = secret?.SecretName ?? config?.ConfigName;
    if (!name) return undefined;
    const service = container.Config.Labels?.['com.docker.swarm.service.name'];
    return causeAt(
      site,
      { kind: secret ? 'read-only-secret' : 'read-only-config', name },
      `docker service inspect --pretty ${service}`,
    );
  },
);

/** The path is in a mount that the user or Docker made read-only. */
const readOnlyMount = rule(
  'write to a read-only mount',
  async (site: ContainerSite, { path }: PathFacts) => {
    const { container } = site;
    const mount = mountAt(container, path);
    if (mount && !mount.RW) {
      const fixes = await mountFix(site, mount, (text) => text.replace(/:ro\b/, ''));
      return causeAt(
        site,
        { kind: 'read-only-mount', target: mount.Destination },
        inspect(container, 'Mounts'),
        priced(fixes, 'writable', mount.Destination),
      );
    }
    const target = ['/proc/sys', '/sys', '/run/secrets'].find((each) => isWithin(path, each));
    return target
      ? causeAt(site, { kind: 'read-only-mount', target }, inside(site, 'cat', '/proc/mounts'))
      : undefined;
  },
);

/** The container has a read-only root, and the path is in no mount. */
const readOnlyRoot = rule(
  'write to a read-only root',
  async (site: ContainerSite, file: PathFacts) => {
    const { container } = site;
    if (mountAt(container, file.path) || !container.HostConfig.ReadonlyRootfs) return undefined;
    return causeAt(
      site,
      { kind: 'read-only-root' },
      inspect(container, 'HostConfig.ReadonlyRootfs'),
      await tmpfsFixes(site, file),
    );
  },
);

export async function explainDenied(site: Site, failure: FileFailure, file: PathFacts): Answer {
  if (file.uid === 0) return missingCapability(site, failure);
  if (file.uid === file.reached.uid) return wrongMode(site, failure, file);
  return because(wrongOwner(site, file), await explainOwner(site, file));
}

const CAPABILITIES = new Map([
  ['chown', 'CHOWN'],
  ['mount', 'SYS_ADMIN'],
  ['mknod', 'MKNOD'],
  ['chmod', 'FOWNER'],
]);

/** Root was denied a call that needs a capability, which Docker never grants or the container drops. */
const missingCapability = rule(
  'root without a capability',
  async (site: Site, { errno, call = '' }: FileFailure) => {
    const { container } = site;
    const capability = errno === 'EACCES' ? 'DAC_OVERRIDE' : CAPABILITIES.get(call);
    if (!capability || !container || (call !== 'mount' && !container.HostConfig.CapDrop?.length))
      return undefined;
    const fixes = await capabilityFix(site, capability);
    return causeAt(
      site,
      { kind: 'no-capability', capability },
      inside(site, 'grep', 'Cap', '/proc/self/status'),
      fixes,
    );
  },
);

function showOwner(site: Site, path: string): string {
  const onHost = onHostOf(site, path);
  return onHost ? commandLine(['ls', '-ldn', onHost]) : inside(site, 'ls', '-ldn', path);
}

function onHostOf({ container }: Site, path: string): string | undefined {
  const mount = mountAt(container, path);
  return mount && mount.Source + path.slice(mount.Destination.length);
}

/** The file's own owner was denied, so its mode is the reason. */
const wrongMode = rule(
  'mode denies the owner',
  (site: Site, { errno, call }: FileFailure, { reached: { path, mode } }: PathFacts) =>
    errno === 'EACCES' && call !== 'unlink'
      ? causeAt(site, { kind: 'wrong-mode', path, mode: octal(mode) }, showOwner(site, path))
      : undefined,
);

/** The process's user isn't root, and isn't the file's owner. */
const wrongOwner = rule(
  'file of another user',
  (site: Site, { uid, reached: { path, uid: owner, mode } }: PathFacts) =>
    causeAt(
      site,
      { kind: 'wrong-owner', uid, owner, path, mode: octal(mode) },
      showOwner(site, path),
    ),
);

/** The origin of the owner or, failing that, of the user. */
async function explainOwner(site: Site, file: PathFacts): Answer {
  const { q, node, container } = site;
  const { path, uid: owner } = file.reached;
  if (!container && site.role !== 'build') return writtenByContainer(site, path);
  const mount = mountAt(container, path);
  const lost = mount?.Name && (await explainLeftInVolume(site, path, 'chown'));
  if (lost) return lost;
  const user = container?.Config.User;
  const isOverridden =
    user && (await q.isUp(node)) && user !== (await q.image(node, container.Image))?.Config?.User;
  // A volume that the image's own user owns is fine, so then the other user is the mistake.
  const mounted =
    !(isOverridden && mount?.Name && owner !== 0) && (await ownerFromMount(site, file));
  if (mounted) return mounted;
  if (isOverridden)
    return userSetting(
      site,
      /^\/(var\/(cache|run)|run)\b/.test(path) ? await tmpfsFixes(site, file) : [],
    );
  return owner === 0 ? firstOf([userInstruction, userFromBase], site, file) : undefined;
}

/** The path is in a mount, which keeps the owner that it has on the host. */
const ownerFromMount = rule('owner comes from a mount', async (site: Site, file: PathFacts) => {
  const { container } = site;
  const mount = mountAt(container, file.reached.path);
  const onHost = onHostOf(site, file.reached.path);
  if (!container || !mount || !onHost) return undefined;
  const fixes = await accessFixes(site, file, onHost, mount.RW);
  return causeAt(
    site,
    { kind: 'owner-from-mount', source: sourceName(mount) },
    inspect(container, 'Mounts'),
    fixes,
  );
});

/** The container's settings name its user. */
export const userSetting = rule(
  'user set for the container',
  async (site: Site, others: readonly Fix[] = []) => {
    const { container } = site;
    const user = container?.Config.User;
    if (!user) return undefined;
    const unset = await optionFix(site, { drop: (flag) => flag === '-u' }, 'user', undefined);
    const fixes = [...others, ...priced(unset, 'image-user')];
    return causeAt(site, { kind: 'user-setting', user }, inspect(container, 'Config.User'), fixes);
  },
);

/** The most COPY instructions that a fix is tried on. */
const MAX_COPIES = 3;

/** A USER instruction of the stage comes before the access to root's file. */
const userInstruction = rule(
  'USER in the Dockerfile',
  async (site: Site, { reached: { path, type } }: PathFacts) => {
    const { before } = await stageAt(site);
    const place = before.findLast((each) => instructionOf(each) === 'USER');
    if (!place) return undefined;
    const text = place.text.trim();
    const user = text.split(/\s+/)[1] ?? '';
    const copies = before.filter((each) => {
      const destination = destinationOf(before, each);
      return destination !== undefined && isWithin(path, destination);
    });
    const owned = copies
      .filter((each) => !each.text.includes('--chown'))
      .map((each) => replaceIn(each, /(?<=^\s*\w+)\s/, ` --chown=${user} `));
    // A RUN stores each file that it changes again, so `chown -R` is the last resort.
    const chown = (flags: string) => rewrite(place, `RUN chown ${flags}${user} ${path}`, text);
    const isSystem = /^\/($|etc|lib|bin|var\/(lib|cache)|usr\/(?!src))/.test(path);
    const edits =
      isSystem || isStandardFolder(path)
        ? [asRoot(site, text)]
        : [...owned.toReversed().slice(0, MAX_COPIES), chown(''), chown('-R ')];
    const fixes = (await Promise.all(edits.map((edit) => dockerfileFix(site, edit)))).flat();
    const staged = copies.findLast(
      (each) => copyOf(each)?.from && destinationOf(before, each) === path,
    );
    const fact =
      staged && type === 'dir'
        ? ({ kind: 'copy-destination-new', line: staged.line, path } as const)
        : ({ kind: 'user-instruction', line: place.line, text } as const);
    return causeAt(site, fact, showLines(place.path), fixes);
  },
);

/** A build step didn't run as root, although its stage has no USER. */
const userFromBase = rule('USER of the base image', async (site: Site, { uid }: PathFacts) => {
  const { from } = await stageAt(site);
  const edit = asRoot(site, `USER ${uid}`);
  if (!from || !edit) return undefined;
  return causeAt(
    site,
    { kind: 'user-from-base', line: from.line },
    showLines(from.path),
    await dockerfileFix(site, edit),
  );
});

/** Runs the failed step as root, and then switches back. */
function asRoot({ step = [] }: Site, back: string) {
  const before = step.map(({ text }) => text);
  return step[0] && { ...rewrite(step[0], 'USER root', ...before, back), before };
}

/** The file on the host is in a directory that a container had mounted for writing. */
const writtenByContainer = rule('file created by a container', async (site: Site, path: string) => {
  const { q, node } = site;
  const removed = (await q.evidenceOf(node, 'container-removed')).map(({ fact: { details } }) => ({
    name: details.Name.slice(1),
    Mounts: details.Mounts,
  }));
  const present = (await q.containers(node)).map((each) => ({
    name: nameOf(each),
    Mounts: each.Mounts,
  }));
  const writer = [...present, ...removed].find(({ Mounts }) =>
    Mounts.some(({ Source, RW }) => Source && RW && isWithin(path, Source)),
  );
  return (
    writer &&
    causeAt(site, { kind: 'written-by-container', name: writer.name }, showOwner(site, path))
  );
});

/**
 * Opens a mounted path to the container's user or, if others need it as it is, runs the container as its owner.
 */
async function accessFixes(
  site: Site,
  { uid, reached }: PathFacts,
  path: string,
  isWritable: boolean,
) {
  if (await isOwnData(site, path)) {
    const first = [
      commandLine(isWritable ? ['chown', '-R', String(uid), path] : ['chmod', 'o+rX', path]),
    ];
    const fixes = site.role === 'main' ? await changeFix(site, { first }) : commandFix(site, first);
    return priced(fixes, isWritable ? 'owner' : 'readable', path);
  }
  // Running as root would hand the directory to the container just the same.
  if (reached.uid === 0) return [];
  const owner = String(reached.uid);
  return optionFix(site, { drop: (flag) => flag === '-u', add: [['-u', owner]] }, 'user', owner);
}

/** Servers usually also write a PID file, so the second candidate adds /run. */
async function tmpfsFixes(site: Site, { reached, uid }: PathFacts) {
  if (reached.type !== 'dir' || reached.path === '/') return [];
  const candidates = [[reached.path], [reached.path, '/run']].map((paths) => {
    const mounts = paths.map((path) => (uid === 0 ? path : `${path}:uid=${uid}`));
    const add = mounts.map((text) => ['--tmpfs', text] as const);
    return optionFix(site, { add }, 'tmpfs', mounts, 'add');
  });
  return (await Promise.all(candidates)).flat();
}
