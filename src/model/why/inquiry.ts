/** One question's read-only access to a cluster. Each read is made at most once. */
import { jsonRequest, type FolderEntry } from '../../api/index.ts';
import type {
  ApiRequest,
  ContainerDetails,
  ContainerSummary,
  LookAnswer,
} from '../../api/index.ts';
import type { Evidence, EvidenceFact, EvidenceOf, InheritedConfig } from '../../api/index.ts';
import type { OnlineLevel } from '../../host/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { joinPath } from '../../lib/go-compat/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import type { CommandFacts, DockerCall } from '../commands/facts.ts';
import { waterfallOf, type CallRecords, type Waterfall } from '../waterfall/index.ts';
import type { BrowserRequest, Subject } from './chain.ts';
import type { Finding } from './finding.ts';
import type { Answer } from './rule.ts';

/** What the nodes of a real-mode server reach outside it. */
export type Reach = OnlineLevel | 'offline';

export interface Source {
  readonly model: ClusterModel;
  /** The latest commands, oldest first. Older simulator builds have none. */
  readonly commands?: readonly CommandFacts[] | undefined;
  /** Undefined in the simulator and in an attached swarm. */
  readonly reach?: Reach | undefined;
  /** The present time on the clock of `commands`. */
  readonly now?: (() => number) | undefined;
  /** Reads the records of calls, with its client's record of the request `id`. Real engines have none. */
  readonly calls?: ((id: string) => Promise<CallRecords>) | undefined;
  /** The request that the user is looking at. The nodes may have dropped its records. */
  readonly shown?: Waterfall | undefined;
  /** The built-in browser's request that the user asks about. */
  readonly browsed?: BrowserRequest | undefined;
  look(node: string, request: ApiRequest): Promise<LookAnswer>;
}

export interface Failure {
  readonly subject: Subject;
  /** The virtual time at which it happened; 0 if that is unknown. */
  readonly at: number;
  readonly cause?: number | undefined;
}

/** The rules of one area. Each returns undefined for anything that belongs to another area, or that is fine. */
export interface Area {
  explain(q: Inquiry, subject: Subject): Answer;
  /** The candidates for "the latest failure". */
  failures?(q: Inquiry): Promise<readonly Failure[]>;
  evidence?(q: Inquiry, node: string, entry: Evidence): Answer;
  command?(q: Inquiry, command: CommandFacts): Answer;
}

export interface Inspected extends ContainerDetails {
  readonly node: string;
  /** The name without the API's leading slash. */
  readonly name: string;
  readonly isRemoved: boolean;
}

interface InspectedImage {
  readonly RootFS?: { readonly Layers?: readonly string[] };
  readonly Id: string;
  readonly Architecture: string;
  readonly Comment?: string;
  readonly Created?: string;
  readonly Config: InheritedConfig | null;
}

/** The most nodes that a search reads. */
const MAX_SEARCHED = 24;

const filesPath = (path: string) => `/xray/files?path=${encodeURIComponent(path)}`;
const isFile = ({ headers }: LookAnswer) => 'X-File-Mode' in headers;

export class Inquiry {
  readonly source: Source;
  private readonly areas: readonly Area[];
  /** The nodes worth searching. In a large swarm: those with commands or faults, and the first few. */
  readonly nodes: readonly string[];
  readonly model: ClusterModel;
  private readonly answers = new Map<string, Promise<LookAnswer | undefined>>();
  private readonly values = new Map<LookAnswer, unknown>();
  private readonly open = new Set<unknown>();
  private callRecords: Promise<CallRecords> | undefined;
  /** The request that is being explained. Evidence alone merges it with others of its kind. */
  followed: Waterfall | undefined;

  constructor(source: Source, areas: readonly Area[]) {
    this.source = source;
    this.areas = areas;
    this.model = source.model;
    const all = this.model.nodes.map(({ name }) => name);
    const used = (source.commands ?? []).map(({ node }) => node).reverse();
    const faulty = this.model.nodes
      .filter(({ faults }) => faults.length > 0)
      .map(({ name }) => name);
    const ranked = new Set([...all.slice(0, 7), ...used, ...faulty, ...all]);
    const chosen = new Set(Array.from(ranked).slice(0, MAX_SEARCHED));
    this.nodes = all.filter((name) => chosen.has(name));
  }

  /** Whether the current subject is the one that the user asked about. */
  get isAsked(): boolean {
    return this.open.size === 1;
  }

  /** Continues with another object. Returns undefined if it is fine, or is already being explained. */
  explain(subject: Subject): Answer {
    const key = [subject.type, subject.name, subject.node].join(' ');
    return this.ask(key, (area) => area.explain(this, subject));
  }

  explainEvidence(node: string, entry: Evidence): Answer {
    return this.ask(entry, (area) => area.evidence?.(this, node, entry));
  }

  explainCommand(command: CommandFacts): Answer {
    return this.ask(command, (area) => area.command?.(this, command));
  }

  /** The first area that knows a cause decides. Failing that, the first one with any answer does. */
  private async ask(key: unknown, use: (area: Area) => Answer | undefined) {
    if (this.open.has(key)) return undefined;
    this.open.add(key);
    let found: Finding | undefined;
    for (const area of this.areas) {
      const next = await use(area);
      if (!found || next?.isCause) found = next;
      if (found?.isCause) break;
    }
    this.open.delete(key);
    return found;
  }

  private read(node: string, path: string): Promise<LookAnswer | undefined> {
    const answer =
      this.answers.get(node + path) ??
      this.source.look(node, jsonRequest('GET', path)).then(
        (found) => (found.status === 200 ? found : undefined),
        // A node that can't be reached has nothing to add.
        () => undefined,
      );
    this.answers.set(node + path, answer);
    return answer;
  }

  async json<T>(node: string, path: string): Promise<T | undefined> {
    const answer = await this.read(node, path);
    if (!answer || isFile(answer) || answer.body.length === 0) return undefined;
    if (!this.values.has(answer)) this.values.set(answer, JSON.parse(decodeUtf8(answer.body)));
    return this.values.get(answer) as T;
  }

  /** Empty if the query fails. */
  async bytes(node: string, path: string): Promise<Uint8Array> {
    return (await this.read(node, path))?.body ?? new Uint8Array();
  }

  async fileBytes(node: string, path: string): Promise<Uint8Array | undefined> {
    const answer = await this.read(node, filesPath(path));
    return answer && isFile(answer) ? answer.body : undefined;
  }

  /** The text of a file on a node. */
  async file(node: string, path: string): Promise<string | undefined> {
    const bytes = await this.fileBytes(node, path);
    return bytes && decodeUtf8(bytes);
  }

  folder(node: string, path: string): Promise<readonly FolderEntry[] | undefined> {
    return this.json(node, filesPath(path));
  }

  /** Real nodes and older simulator builds record no evidence. */
  async isRecorded(node: string): Promise<boolean> {
    return (await this.read(node, '/xray/evidence')) !== undefined;
  }

  /** Oldest first. */
  async evidence(node: string): Promise<readonly (Evidence & { readonly node: string })[]> {
    const all = (await this.json<Evidence[]>(node, '/xray/evidence')) ?? [];
    // An entry keeps its identity, by which `ask` knows it.
    return all.map((entry) => Object.assign(entry, { node }));
  }

  async evidenceOf<Kind extends EvidenceFact['kind']>(node: string, ...kinds: Kind[]) {
    const all = await this.evidence(node);
    return all.filter((entry): entry is EvidenceOf<Kind> & typeof entry =>
      kinds.includes(entry.fact.kind as Kind),
    );
  }

  /** The evidence of all nodes, oldest first. */
  async allEvidence<Kind extends EvidenceFact['kind']>(...kinds: Kind[]) {
    const all = await this.onAll((node) => this.evidenceOf(node, ...kinds));
    return all.sort((a, b) => a.at - b.at);
  }

  async onAll<T>(read: (node: string) => Promise<readonly T[]>): Promise<T[]> {
    return (await Promise.all(this.nodes.map(read))).flat();
  }

  /** Newest first, including stopped ones. */
  async containers(node: string): Promise<readonly ContainerSummary[]> {
    return (await this.json<ContainerSummary[]>(node, '/containers/json?all=1')) ?? [];
  }

  /**
   * Finds a container by name or ID. One that is removed, or whose node is down, is found if there
   * is evidence about it.
   */
  async container(node: string, name: string | undefined): Promise<Inspected | undefined> {
    if (!name) return undefined;
    const path = `/containers/${encodeURIComponent(name)}/json`;
    const live = await this.json<ContainerDetails>(node, path);
    if (live) return { ...live, node, name: live.Name.slice(1), isRemoved: false };
    const kept = (await this.evidenceOf(node, 'container-removed', 'container-ended'))
      .map(({ fact }) => fact)
      .findLast(
        ({ details: { Id, Name } }) =>
          Name === `/${name}` || (name.length >= 12 && Id.startsWith(name)),
      );
    const isRemoved = kept?.kind === 'container-removed';
    if (!kept || (!isRemoved && (await this.isUp(node)))) return undefined;
    const { details } = kept;
    const State = isRemoved ? details.State : { ...details.State, Status: 'exited' as const };
    return { ...details, State, node, name: details.Name.slice(1), isRemoved };
  }

  /** If a node's daemon is down, an image or a container that isn't found may exist all the same. */
  async isUp(node: string): Promise<boolean> {
    return (await this.read(node, '/containers/json?all=1')) !== undefined;
  }

  /** The command that created a container. */
  async creatorOf({ node, Id }: Inspected): Promise<CommandFacts | undefined> {
    const xray = await this.json<{ cause?: number }>(node, `/xray/containers/${Id}`);
    return this.commandWith(xray?.cause);
  }

  /** The calls and the account of the request that a call, such as that of a `RequestFailure`, belongs to. */
  async request(id: string): Promise<Waterfall | undefined> {
    const { shown, calls } = this.source;
    this.followed = shown?.rows[0].id === id ? shown : calls && waterfallOf(await calls(id), id);
    return this.followed;
  }

  async records(): Promise<CallRecords | undefined> {
    return (this.callRecords ??= this.source.calls?.(''));
  }

  /** The latest `docker` calls, oldest first. */
  get calls(): DockerCall[] {
    return this.source.commands?.flatMap(({ docker }) => docker) ?? [];
  }

  /** The command with an input's ID, such as the `cause` of evidence. */
  commandWith(id: number | undefined): CommandFacts | undefined {
    return this.source.commands?.find((each) => each.id === id);
  }

  commandOf(call: DockerCall): CommandFacts | undefined {
    return this.source.commands?.find(({ docker }) => docker.includes(call));
  }

  /** The working directory of a call. */
  folderOf(call: DockerCall): string {
    const line = this.commandOf(call)?.lines.findLast(({ at }) => at <= call.at);
    // The trace has the directory at the start of the line, which may go on as `cd shop && docker ...`.
    const [before = ''] = line?.text.split(/(?:^|[\s;&(])docker\s/) ?? [];
    return Array.from(before.matchAll(/(?:^|[;&(])\s*cd +([\w./][\w./-]*) *(?=[;&])/g)).reduce(
      (folder, [, path = '']) => joinPath(path.startsWith('/') ? '/' : folder, path),
      line?.directory ?? '/root',
    );
  }

  image(node: string, name: string): Promise<InspectedImage | undefined> {
    return this.json(node, `/images/${name}/json`);
  }
}
