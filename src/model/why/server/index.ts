/** Causes that lie in a real-mode server: what it lets nodes reach, and the limits of its nodes. */
import { isPublicName, registryHost, unresolvedHost } from '../../../api/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { CommandFacts } from '../../commands/facts.ts';
import type { Link, Subject } from '../chain.ts';
import { alsoSeen, because, cause, link, open, type Finding } from '../finding.ts';
import type { Inquiry, Reach } from '../inquiry.ts';
import { firstOf, rule } from '../rule.ts';
import type { Fact } from '../words.ts';
import { builtInBaseOf, explainBuiltIn } from './built-in.ts';
import { commandBehind, errorOf } from './command-error.ts';
import type { ServerFact } from './words.ts';

interface Clues {
  readonly q: Inquiry;
  readonly reach: Reach;
  readonly command: CommandFacts | undefined;
  /** The deepest fact that the other rules found. */
  readonly last: Link<Fact>;
  /** The messages that this fact quotes, and the failed command's own. */
  readonly error: string;
}

/** Continues a finding with the server's part in it, if it has one. */
export async function withServerCause(
  q: Inquiry,
  subject: Subject,
  finding: Finding,
): Promise<Finding> {
  const { reach } = q.source;
  const last = finding.links.at(-1);
  if (!reach || !last || last.fact.kind.startsWith('server-')) return finding;
  const command = await commandBehind(q, subject, last.shownBy.node);
  const error = [...quotesIn(last.fact), errorOf(command)].join('\n');
  const found = await firstOf(
    [
      missingImage,
      unreachableHost,
      missingIndex,
      missingPackageManager,
      nodeMemory,
      nodeDisk,
      nodeLimit,
    ],
    { q, reach, last, error, command },
  );
  if (!found) return finding;
  return found.isCause ? because(finding, found) : alsoSeen(finding, found);
}

/** The server is offline, and its Docker Hub lacked an image that is no typo and no local one. */
const missingImage = rule('image needs the internet', (clues: Clues) => {
  const { fact, shownBy } = clues.last;
  const isMissing = fact.kind === 'registry-lacks' || fact.kind === 'image-not-in-registry';
  const image = /^docker pull (.*)/.exec(shownBy.command)?.[1] ?? '';
  if (clues.reach !== 'offline' || !isMissing || registryHost(image)) return undefined;
  return causeOf(clues, { kind: 'server-lacks-images' });
});

/** A public name didn't resolve, or a task's image is in a public registry that the cluster can't reach. */
const unreachableHost = rule('host needs the internet', (clues: Clues) => {
  const { reach, last, error } = clues;
  const { fact, shownBy } = last;
  // A task's error doesn't say why its pull failed.
  const registry = fact.kind === 'task-pull-failed' && reach !== 'web' && registryHost(fact.image);
  const host = registry && isPublicName(registry) ? registry : unresolvedHost(error);
  if (host === undefined) return undefined;
  const say = (kind: 'server-offline' | 'server-images-only' | 'server-refuses-name') =>
    link({ kind, host }, shownBy.node, `nslookup ${host}`);
  if (reach === 'web') return open(say('server-refuses-name'));
  return cause(say(reach === 'images' ? 'server-images-only' : 'server-offline'));
});

/** pip, whose error names no host, found no version of a package in a cluster without the web. */
const missingIndex = rule('package needs the internet', (clues: Clues) =>
  clues.reach !== 'web' && clues.error.includes('No matching distribution found')
    ? causeOf(clues, { kind: 'server-no-index' })
    : undefined,
);

/** A step or a script found no `apk` or `apt-get`. The server is offline, or the base was a built-in image. */
const missingPackageManager = rule('image without package manager', async (clues: Clues) => {
  const { q, reach, last, error, command } = clues;
  if (!/\b(?:apk|apt|apt-get)(?:: not found|\\?": executable file not found)/.test(error))
    return undefined;
  // That rule has seen that the image isn't a built-in one.
  if (last.fact.kind === 'other-package-manager') return undefined;
  if (reach === 'offline') return causeOf(clues, { kind: 'server-no-package-manager' });
  const base = command && (await builtInBaseOf(q, command));
  return base ? explainBuiltIn(q, last.shownBy.node, base, base) : undefined;
});

/** The OOM killer ended a container that has no limit of its own. */
const nodeMemory = rule('memory limit of a node', (clues: Clues) =>
  clues.last.fact.kind === 'host-memory' ? causeOf(clues, { kind: 'server-memory' }) : undefined,
);

/** Other things that run out with the same error: filesystems in memory, /dev/full, and inotify's watches. */
const NOT_DISK = /(?<![\w/])\/(?:dev|run)\/(?!u?random|zero|null)|tmpfs|inotify|watch/i;
const ABSOLUTE_PATH = /(?:^|[\s'"‘])\/\w/;
/** A disk that has refused a write may still report a few free blocks. */
const FULL_BELOW_BYTES = 2 ** 24;

/**
 * A write failed with ENOSPC, and neither the command nor its container has a filesystem in memory. Either the
 * error names the file, or the node's disk is still full.
 */
const nodeDisk = rule('disk quota of a node', async (clues: Clues) => {
  const { q, last, error, command } = clues;
  const { node } = last.shownBy;
  const line = /^.*no space left on device.*$/im.exec(error)?.[0];
  if (line === undefined) return undefined;
  const call = command?.docker.at(-1);
  const name = call?.command === 'container exec' ? call.args[0] : last.about?.name;
  const { HostConfig, Mounts = [] } = (await q.container(node, name)) ?? {};
  const hasTmpfs =
    Object.keys(HostConfig?.Tmpfs ?? {}).length > 0 || Mounts.some(({ Type }) => Type === 'tmpfs');
  const words = [line, ...(call?.flags.flat() ?? []), ...(call?.args ?? [])];
  if (hasTmpfs || NOT_DISK.test(words.join(' '))) return undefined;
  const isFilled = nodeNamed(q.model, node)?.faults.some(
    ({ detail }) => detail?.kind === 'disk-full',
  );
  if (!isFilled && !ABSOLUTE_PATH.test(line)) {
    const freeBytes = (await q.json<number>(node, '/xray/free-space')) ?? Infinity;
    if (freeBytes >= FULL_BELOW_BYTES) return undefined;
  }
  return cause(
    link(
      isFilled ? { kind: 'disk-full', node } : { kind: 'server-disk' },
      node,
      'df -h /var/lib/docker',
    ),
  );
});

const LIMITS = [
  [
    /(?:chown|change ownership|setup user)\b.*invalid argument|[ug]id to unmapped user/i,
    'server-high-id',
  ],
  [/error setting rlimit/, 'server-ulimit'],
  [/^sysctl: .*(?:denied.* ["']vm\.|["']vm\..*denied)|max_map_count.*too low/im, 'server-sysctl'],
  [/is not a shared (?:or slave )?mount/, 'server-propagation'],
  [/^mknod: .*not permitted|adding custom device "\/dev\/.*no such file/m, 'server-devices'],
] as const;

/** The error is one that the kernel gives to a node's unprivileged root. */
const nodeLimit = rule('limit of a contained node', (clues: Clues) => {
  const kind = LIMITS.find(([pattern]) => pattern.test(clues.error))?.[1];
  return kind && causeOf(clues, { kind });
});

/** No command shows the server's options, so the link keeps the one that shows the failure. */
const causeOf = ({ last: { shownBy } }: Clues, fact: ServerFact) =>
  cause(link(fact, shownBy.node, shownBy.command));

const quotesIn = (fact: Fact): string[] =>
  Object.entries(fact).flatMap(([key, value]) =>
    ['output', 'error', 'message'].includes(key) ? String(value) : [],
  );
