/**
 * Argument parsing for chaos commands: nodes, directions, durations, percentages. Each invalid argument gets
 * an error message that names it and says what is expected.
 */
import { listNodes, MAX_LISTED, nodesNamed, suggestion, type Links } from './targets.ts';

/** A chaos command that cannot be run; the message is shown to the user. */
export class ChaosError extends Error {
  /** The exit code: 2 for an invalid command, 1 for a valid one that can't be carried out right now. */
  readonly exitCode: 1 | 2;
  override readonly name = 'ChaosError';
  constructor(message: string, exitCode: 1 | 2 = 2) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Splits a line into tokens; `->`, `<->` and `|` are separate tokens even without spaces. */
export function splitWords(line: string): string[] {
  return line
    .replace(/<->|->|\||=>/g, (sign) => ` ${sign} `)
    .split(/\s+/)
    .filter((word) => word !== '');
}

const HOUR_US = 3_600_000_000;
const UNITS_US = { us: 1, ms: 1_000, s: 1_000_000, m: 60_000_000, h: HOUR_US, d: 24 * HOUR_US };

/** Parses "200ms", "1.5s", "300us", "2m" or "2d" into microseconds; undefined if invalid. */
export function parseDelay(word: string): number | undefined {
  const match = /^([+-]?)(\d+(?:\.\d+)?)(us|ms|s|m|h|d)$/.exec(word);
  if (!match) return undefined;
  const us = Math.round(Number(match[2]) * UNITS_US[match[3] as keyof typeof UNITS_US]);
  if (!Number.isSafeInteger(us)) return undefined;
  return match[1] === '-' ? -us : us;
}

/** Formats microseconds as a duration such as "200ms", "1.5s", "50us" or "48h". */
export function formatDelay(us: number): string {
  const sign = us < 0 ? '-' : '';
  const size = Math.abs(us);
  if (size >= HOUR_US && size % (HOUR_US / 100) === 0) return `${sign}${size / HOUR_US}h`;
  if (size >= 1_000_000) return `${sign}${size / 1_000_000}s`;
  if (size >= 1_000) return `${sign}${size / 1_000}ms`;
  return `${sign}${size}us`;
}

/** Parses "10%", "2.5%" or "0.1%" into thousandths; undefined if invalid. */
export function parseShare(word: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)%?$/.exec(word);
  if (!match) return undefined;
  const permille = Math.round(Number(match[1]) * 10);
  return permille <= 1000 ? permille : undefined;
}

/** Formats thousandths as a percentage such as "10%" or "2.5%". */
export function formatShare(permille: number): string {
  return `${permille / 10}%`;
}

/** Parses "10mbit", "1gbit" or "500kbit" into bytes per second; undefined if invalid. */
export function parseRate(word: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)(k|m|g)bit$/.exec(word);
  if (!match) return undefined;
  const scale = { k: 1_000, m: 1_000_000, g: 1_000_000_000 }[match[2]!]!;
  const rate = Math.floor((Number(match[1]) * scale) / 8);
  return rate > 0 ? rate : undefined;
}

/** Formats bytes per second as a bit rate such as "10mbit". */
export function formatRate(bytesPerSecond: number): string {
  const bits = bytesPerSecond * 8;
  if (bits >= 1_000_000_000) return `${bits / 1_000_000_000}gbit`;
  if (bits >= 1_000_000) return `${bits / 1_000_000}mbit`;
  return `${bits / 1_000}kbit`;
}

/** The nodes that a command can name. */
export interface NodeNames {
  readonly names: readonly string[];
  /** The cluster's initial size, which determines its zones. */
  readonly size: number;
  leader(): string | undefined;
  /** Whether a word that names no node names a container, a task or a service. */
  isWorkload(word: string): boolean;
}

/** Links as a command names them. */
export interface Direction {
  readonly links: Links;
  /** For messages: "node1 <-> node2". */
  readonly label: string;
  /** The arguments that name the same links later, when another node may be the leader. */
  readonly args: string;
  /** False if the command names one side only, and means all its links. */
  readonly isPair: boolean;
}

const ONE_WAY = ['->', '=>', 'to'];

/** Whether a word can't be a name, so that the names before it are complete. */
export const isValue = (word: string | undefined): boolean =>
  word === undefined || /^(off$|[-+]?[.\d])/.test(word);

/** The arguments after a command's verb, consumed in order. */
export class Words {
  private readonly words: readonly string[];
  private readonly cluster: NodeNames;
  private readonly usage: string;
  /** The nodes named so far, except those of a rack, a zone or another large group. */
  readonly named = new Set<string>();
  private next = 0;

  constructor(words: readonly string[], cluster: NodeNames, usage: string) {
    this.words = words;
    this.cluster = cluster;
    this.usage = usage;
  }

  /** The next argument, without consuming it. */
  peek(): string | undefined {
    return this.words[this.next];
  }

  /** Whether `word` is among the remaining arguments. */
  has(word: string): boolean {
    return this.words.includes(word, this.next);
  }

  take(what: string): string {
    const word = this.words[this.next++];
    if (word === undefined) throw new ChaosError(`missing ${what}\n${this.usage}`);
    return word;
  }

  /** Consumes the next argument if it is one of `signs`, and returns whether it did. */
  skip(...signs: readonly string[]): boolean {
    const word = this.peek();
    if (word === undefined || !signs.includes(word)) return false;
    this.next++;
    return true;
  }

  end(): void {
    const extra = this.peek();
    if (extra !== undefined) throw new ChaosError(`unexpected "${extra}"\n${this.usage}`);
  }

  /** Whether the next argument starts with a name of nodes. */
  isAtNodes(): boolean {
    const [name = ''] = this.peek()?.split(',') ?? [];
    const { names, size } = this.cluster;
    return name === 'leader' || nodesNamed(name, names, size).length > 0;
  }

  node(): string {
    const [node, ...more] = this.group();
    if (more.length === 0) return node!;
    throw new ChaosError(`this command takes one node, not a group\n${this.usage}`);
  }

  /**
   * Parses "node1,node2" or "node1 rack2", up to an operator or the end. A rack, a zone or "all" expands to its
   * nodes that pass `fits`, or to all its nodes if none do.
   */
  nodes(fits?: (node: string) => boolean): string[] {
    const found: string[] = [];
    do found.push(...this.group(fits));
    while (this.peek() !== undefined && !isSign(this.peek()!));
    return [...new Set(found)];
  }

  /** Parses one argument that names nodes, or "node1, node2" with spaces after its commas. */
  group(fits: (node: string) => boolean = () => true): string[] {
    let list = isSign(this.peek() ?? '') ? '' : this.take('node name');
    while (list.endsWith(',') && this.isAtNodes()) list += this.take('node name');
    const names = list.split(',').filter(Boolean);
    if (names.length === 0) throw new ChaosError(`missing node name\n${this.usage}`);
    const found = names.flatMap((name) => {
      const all = this.known(name);
      const group = all.some(fits) ? all.filter(fits) : all;
      if (group.length <= MAX_LISTED) for (const node of group) this.named.add(node);
      return group;
    });
    return [...new Set(found)];
  }

  /**
   * Parses network links: "A B" is both directions, "A -> B" or "A to B" is one, "A" is every link of A, and
   * "all" is every link.
   */
  direction(): Direction {
    const from = this.side();
    const isOneWay = this.skip(...ONE_WAY);
    const isJoined = isOneWay || this.skip('<->', 'and');
    if (!isOneWay && this.peek() === '-')
      throw new ChaosError(
        'the shell treats ">" as a redirection; write "A to B" for one direction',
      );
    const to = isJoined || !isValue(this.peek()) ? this.side() : undefined;
    if (!from && !to) return { links: 'all', label: 'all links', args: 'all', isPair: false };
    const shared = from?.find((name) => to?.includes(name));
    // A fault that was ended in part can leave the links within a group.
    if (shared && !(this.has('off') && from!.length > 1))
      throw new ChaosError(`${shared} has no link to itself; name two different nodes`);
    const senders = from ?? this.cluster.names;
    const receivers = to ?? this.cluster.names;
    const links = [[senders, receivers] as const, [receivers, senders] as const];
    const [a, b] = [from, to].map((side) => (side ? listNodes(side) : 'all')) as [string, string];
    const isPair = from !== undefined && to !== undefined;
    if (isOneWay)
      return { links: [links[0]!], label: `${a} -> ${b}`, args: `${a} to ${b}`, isPair };
    const only = from ? a : b;
    return isPair
      ? { links, label: `${a} <-> ${b}`, args: `${a} ${b}`, isPair }
      : { links, label: `all links of ${only}`, args: only, isPair };
  }

  value<T>(what: string, example: string, parse: (word: string) => T | undefined): T {
    const word = this.take(what);
    const value = parse(word);
    if (value !== undefined) return value;
    throw new ChaosError(`invalid ${what} "${word}"; use a value such as ${example}`);
  }

  /** One end of links; undefined for all nodes. */
  private side(): string[] | undefined {
    return this.skip('all') ? undefined : this.group();
  }

  private known(name: string): string[] {
    const { cluster } = this;
    if (name === 'leader') {
      const leader = cluster.leader();
      if (leader) return [leader];
      throw new ChaosError('there is no leader right now', 1);
    }
    const nodes = nodesNamed(name, cluster.names, cluster.size);
    if (nodes.length > 0) return nodes;
    // Every other number is as close to an unknown one as the next.
    const isNumbered = /^node(\d+|.)$/.test(name);
    const candidates = isNumbered ? [] : [...cluster.names, 'leader', 'all'];
    const advice = cluster.isWorkload(name)
      ? '; only "kill", "oom", "hang" and "delay" take a container or service'
      : suggestion(/^\d+$/.test(name) ? `node${name}` : name, candidates);
    throw new ChaosError(
      `no such node: ${name} (available nodes: ${listNodes(cluster.names, ', ')})${advice}`,
      1,
    );
  }
}

function isSign(word: string): boolean {
  return ['|', '/', 'vs', 'from'].includes(word);
}

export function positiveDelay(word: string): number | undefined {
  const us = parseDelay(word);
  return us !== undefined && us >= 0 ? us : undefined;
}
