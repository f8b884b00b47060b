/**
 * Maps the hosts of a Swarm lesson to the lab's nodes, and replaces their names, addresses and join tokens.
 * Untranslated: it has only commands.
 */
const MANAGER = '192.168.0.11';
const ADDRESS = String.raw`\d+\.\d+\.\d+\.\d+`;
const ADVERTISED = new RegExp(
  `(?<=--(?:advertise|listen)-addr[ =])(?:${ADDRESS}|[\\w-]+(?=:2377))`,
  'g',
);
const JOINED = new RegExp(`${ADDRESS}(?=:2377)`);
const HOST = /(?<![\w./-])(?:manager1|worker-?([1-4])|node-?([1-5]))(?![\w./-])/g;
const SWARM_NODES = 3;
const NODES_MAX = 5;

export class Hosts {
  /** The number of nodes that the commands so far need. */
  count = 1;
  isAdapted = false;
  private joined = 1;
  private role = 'worker';

  /** The node that a command runs on, and its text there. */
  place(written: string, prompt = ''): { node: string; text: string } {
    let node = /node\d/.exec(this.withNodes(prompt))?.[0];
    let text = written;
    if (/\bdocker (swarm|node|service|stack)\b/.test(text)) this.use(SWARM_NODES);
    this.role = /\bjoin-token .*(worker|manager)/.exec(text)?.[1] ?? this.role;
    if (/\bdocker node /.test(text)) text = this.withNodes(text);
    if (/\bdocker swarm init\b/.test(text))
      text = text.replace(ADVERTISED, node === undefined ? MANAGER : 'eth0');
    if (/^(sudo )?docker swarm join\s[^]*--token/.test(text)) {
      node ??= this.use(Math.min(++this.joined, NODES_MAX));
      text = text
        .replace(/SWMTKN-\S+/, `{${this.role}-token}`)
        .replace(ADVERTISED, 'eth0')
        .replace(JOINED, MANAGER);
    }
    this.isAdapted ||= text !== written;
    return { node: node ?? 'node1', text };
  }

  private withNodes(text: string): string {
    return text.replace(HOST, (_, worker?: string, node?: string) =>
      this.use(worker === undefined ? Number(node ?? 1) : Number(worker) + 1),
    );
  }

  private use(number: number): string {
    this.count = Math.max(this.count, number);
    return `node${number}`;
  }
}
