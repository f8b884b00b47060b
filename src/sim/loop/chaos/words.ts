/**
 * Argument parsing for chaos commands: nodes, directions, durations, percentages. Each invalid argument gets
 * an error message that names it and says what is expected.
 */
import { listNodes, nodesNamed, type Links } from './targets';

/** A chaos command that cannot be run; the message is shown to the user. */
export class ChaosError extends Error {
  override readonly name = 'ChaosError';
  constructor(
    message: string,
    /** The exit code: 2 for an invalid command, 1 for a valid one that can't be carried out right now. */
    readonly exitCode: 1 | 2 = 2,
  ) {
    super(message);
  }
}

/** Splits a line into tokens; `->`, `<->` and `|` are separate tokens even without spaces. */
export function splitWords(line: string): string[] {
  return line
    .replace(/<->|->|\||=>/g, (sign) => ` ${sign} `)
    .split(/\s+/)
    .filter((word) => word !== '');
}

/** Parses "200ms", "1.5s", "300us" or "2m" into microseconds; undefined if invalid. */
export function parseDelay(word: string): number | undefined {
  const match = /^([+-]?)(\d+(?:\.\d+)?)(us|ms|s|m|h)$/.exec(word);
  if (!match) return undefined;
  const scale = { us: 1, ms: 1_000, s: 1_000_000, m: 60_000_000, h: 3_600_000_000 }[match[3]!]!;
  const us = Math.round(Number(match[2]) * scale);
  return match[1] === '-' ? -us : us;
}

/** Formats microseconds as a duration such as "200ms", "1.5s" or "50us". */
export function formatDelay(us: number): string {
  const sign = us < 0 ? '-' : '';
  const size = Math.abs(us);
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

/** The arguments after a command's verb, consumed in order. */
export class Words {
  private next = 0;

  constructor(
    private readonly words: readonly string[],
    private readonly names: readonly string[],
    private readonly usage: string,
    /** The cluster's initial size, which determines its zones. */
    private readonly size = names.length,
  ) {}

  /** The next argument, without consuming it. */
  peek(): string | undefined {
    return this.words[this.next];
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

  node(): string {
    const word = this.take('node name');
    if (this.known(word)[0] === word) return word;
    throw new ChaosError(`this command takes one node, not a rack or zone\n${this.usage}`);
  }

  /**
   * Parses "node1,node2" or "node1 rack2", up to an operator or the end. A rack or zone expands to its nodes
   * that pass `fits`, or to all its nodes if none do.
   */
  nodes(fits: (node: string) => boolean = () => true): string[] {
    const found: string[] = [];
    for (let word = this.peek(); word !== undefined && !isSign(word); word = this.peek()) {
      this.next++;
      for (const name of word.split(',').filter(Boolean)) {
        const group = this.known(name);
        found.push(...(group.some(fits) ? group.filter(fits) : group));
      }
    }
    if (found.length === 0) throw new ChaosError(`missing node name\n${this.usage}`);
    return [...new Set(found)];
  }

  /** Parses one argument that names nodes: "all", "node1,node2", a rack or a zone. */
  group(): readonly string[] {
    if (this.skip('all')) return this.names;
    return [
      ...new Set(
        this.take('node name')
          .split(',')
          .flatMap((name) => this.known(name)),
      ),
    ];
  }

  /** Parses network links: "A B" is both directions, "A -> B" or "A to B" is one, "all" is every link. */
  direction(): Links {
    if (this.skip('all')) return 'all';
    const from = this.known(this.take('node name'));
    const oneWay = this.skip('->', '=>', 'to');
    if (!oneWay) this.skip('<->', 'and');
    if (!oneWay && this.peek() === '-') {
      this.next++;
      throw new ChaosError(
        'the shell treats ">" as a redirection; write "A to B" for one direction',
      );
    }
    const to = this.known(this.take('node name'));
    const shared = from.find((name) => to.includes(name));
    if (shared) throw new ChaosError(`${shared} has no link to itself; name two different nodes`);
    return oneWay
      ? [[from, to]]
      : [
          [from, to],
          [to, from],
        ];
  }

  value<T>(what: string, example: string, parse: (word: string) => T | undefined): T {
    const word = this.take(what);
    const value = parse(word);
    if (value !== undefined) return value;
    throw new ChaosError(`invalid ${what} "${word}"; use a value such as ${example}`);
  }

  private known(name: string): string[] {
    const nodes = nodesNamed(name, this.names, this.size);
    if (nodes.length > 0) return nodes;
    throw new ChaosError(
      `no such node: ${name} (available nodes: ${listNodes(this.names, ', ')})`,
      1,
    );
  }
}

function isSign(word: string): boolean {
  return ['|', '/', 'vs', 'from'].includes(word);
}
