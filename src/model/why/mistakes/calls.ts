/** The files that a `docker compose` or `docker stack` command has loaded, and their mistakes. */
import { releaseOf, NEWEST_VERSION } from '../../../api/versions/index.ts';
import type { KnownDaemon } from '../../../host/objections.ts';
import { oncePer } from '../../../lib/base/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { flagValues, type DockerCall } from '../../commands/facts.ts';
import type { Inquiry } from '../inquiry.ts';
import { verdictOn, type Project, type Read } from './project.ts';
import { diagnose } from './search.ts';

export async function daemonOn(q: Inquiry, node: string): Promise<KnownDaemon> {
  const info = nodeNamed(q.model, node)?.engine?.info;
  const settings = (await q.file(node, '/etc/docker/daemon.json')) ?? '';
  return {
    release: releaseOf(info?.ServerVersion ?? NEWEST_VERSION),
    // Any node may get a stack's task.
    cpus: Math.max(...q.model.nodes.map(({ engine }) => engine?.info.NCPU ?? 0)) || undefined,
    logDriver: /"log-driver"\s*:\s*"(.*?)"/.exec(settings)?.[1],
  };
}

/** The files that a call names. The flags of `docker compose` itself come before its subcommand. */
function filesOf(call: DockerCall): string[] {
  if (call.command.startsWith('stack '))
    return flagValues(call, 'compose-file').flatMap((value) => value.split(','));
  const [, subcommand = ''] = call.command.split(' ');
  const words = call.words.slice(0, call.words.indexOf(subcommand));
  return words.flatMap((word, i) =>
    /^(-f|--file)$/.test(words[i - 1] ?? '') ? word : (/^--file=(.*)/.exec(word)?.[1] ?? []),
  );
}

/** A client that refused its files has recorded how it loaded them. For any other, the command line must do. */
export async function projectOfCall(q: Inquiry, call: DockerCall): Promise<Project> {
  const { node, at, endedAt = at, command } = call;
  const recorded = (await q.evidenceOf(node, 'config-invalid')).findLast(
    (entry) => entry.fact.input && entry.at >= at && entry.firstAt <= endedAt,
  )?.fact.input;
  const loader = command.startsWith('stack ') ? 'stack' : 'compose';
  const input = recorded ?? { loader, files: filesOf(call), env: { HOME: '/root' } };
  return { ...input, ...(await daemonOn(q, node)), cwd: input.env['PWD'] ?? q.folderOf(call) };
}

/** The files of one node, for a loader that can't wait for them. */
export class NodeFiles {
  private readonly q: Inquiry;
  private readonly node: string;
  readonly known;

  constructor(q: Inquiry, node: string, known = new Map<string, Uint8Array | undefined>()) {
    this.q = q;
    this.node = node;
    this.known = known;
  }

  /** The work starts again until it has had every file that it asks for. */
  private async run<T>(work: (read: Read) => T): Promise<T> {
    const { q, node, known } = this;
    for (;;) {
      const missing = new Set<string>();
      const result = work((path) => {
        if (!known.has(path)) missing.add(path);
        return known.get(path);
      });
      if (missing.size === 0) return result;
      await Promise.all(
        [...missing].map(async (path) => known.set(path, await q.fileBytes(node, path))),
      );
    }
  }

  readonly verdictOn = oncePer((project: Project) => this.run((read) => verdictOn(project, read)));

  async diagnose(project: Project) {
    const verdict = await this.verdictOn(project);
    return this.run((read) => diagnose(project, read, verdict));
  }
}
