/**
 * Fills in templates as a reader would: with a user name, or with the container or image that was just made.
 * Untranslated: its strings are commands.
 */
import type { CommandFacts } from '../../model/index.ts';
import { dockerCallsIn } from '../commands/lesson-words.ts';
import { asksPassword, READER, rootPasswordIn } from '../import/by-hand.ts';
import { authorsObjects, blanksIn, isTemplate } from '../import/lesson/templates.ts';
import type { LabCommand } from '../lab/lab.ts';
import type { LessonCluster } from './typist.ts';

/** Each listing has the newest object first, and its name in the first column. */
const LISTINGS = {
  container: "docker ps -a --format '{{.Names}} {{.Image}} is-{{.State}}'",
  image: 'docker images -qf dangling=true',
};
type Kind = keyof typeof LISTINGS;

const MAKERS = [
  ['container', /^container (run|create)$/],
  ['image', / (build|commit)$/],
] as const;
const USER = /user[ _-]?name|docker[ _-]?id/i;
const NEEDS_RUNNING = ['exec', 'stop', 'kill', 'attach', 'top', 'port', 'rm -f'];
const ON_CONTAINER = [
  ...NEEDS_RUNNING,
  ...'logs inspect start restart rm diff commit cp'.split(' '),
];
const GENERIC_WORD = /^(the|your|my|new|container|image|ids?|name|or)*$/;

function hasVerb(text: string, verbs: readonly string[]): boolean {
  return dockerCallsIn(text).some(({ noun, verb, args }) => {
    const own = noun === 'container' ? verb : noun;
    return verbs.some((each) => each === own || each === `${own} ${args[0]}`);
  });
}

function kindOf(blank: string, text: string): Kind | undefined {
  if (/container(?![ _-]?(port|dir|path|ip))/i.test(blank)) return 'container';
  if (/image[ _-]?id|^sha256:/i.test(blank)) return 'image';
  return /^<id>$|^[\da-z_]+$/.test(blank) && hasVerb(text, ON_CONTAINER) ? 'container' : undefined;
}

export class Blanks {
  private readonly cluster: LessonCluster;
  /** The object that each blank has meant since the latest one was made. */
  private readonly meanings = new Map<string, string>();
  /** Kinds whose latest object exists. After a failure, a blank must not get some older object. */
  private readonly made = new Set<Kind>();
  private password = '';

  constructor(cluster: LessonCluster) {
    this.cluster = cluster;
  }

  note({ text }: LabCommand, isDone: boolean, facts?: CommandFacts): void {
    this.password = rootPasswordIn(text) ?? this.password;
    // The trace of a command that failed may end before the call that would have made something.
    const names =
      isDone && facts
        ? facts.docker.map(({ command }) => command)
        : dockerCallsIn(text).map(({ name }) => name);
    const kind = MAKERS.find(([, maker]) => names.some((name) => maker.test(name)))?.[0];
    if (kind === undefined) return;
    this.meanings.clear();
    if (isDone) this.made.add(kind);
    else this.made.delete(kind);
  }

  /** The command to type. Undefined if any blank has no obvious value. */
  async fill({ node, text }: LabCommand): Promise<string | undefined> {
    const values = new Set<string>();
    let filled = text;
    for (const blank of new Set([...blanksIn(text), ...authorsObjects(text)])) {
      const value = USER.test(blank) ? READER : await this.objectFor(blank, { node, text }, values);
      if (value === undefined) return undefined;
      values.add(value);
      filled = filled.replaceAll(blank, value);
    }
    if (values.size === 0 || isTemplate(filled, values)) return undefined;
    return asksPassword(text) ? filled.replace(/(?<= -p)(?!\S)/, this.password) : filled;
  }

  private async objectFor(blank: string, { node, text }: LabCommand, taken: ReadonlySet<string>) {
    const kind = kindOf(blank, text);
    if (kind === undefined || !this.made.has(kind)) return undefined;
    // `<mysql-container-id>` says which container it means.
    const words = blank.startsWith('<') ? (blank.toLowerCase().match(/[a-z]+/g) ?? []) : [];
    const hints = words.filter((word) => !GENERIC_WORD.test(word));
    if (hasVerb(text, NEEDS_RUNNING)) hints.push('is-running');
    const { stdout } = await this.cluster.exec(node, LISTINGS[kind]);
    const names = stdout
      .split('\n')
      .filter((row) => row !== '' && hints.every((hint) => row.includes(hint)))
      .map((row) => row.replace(/ .*/, ''))
      .filter((name) => !taken.has(name));
    // A lesson may show how to stop a container, and then an example of it.
    const stopped =
      hasVerb(text, ['stop']) && taken.size === 0 && [...this.meanings.values()].at(-1);
    const name =
      names.find((each) => each === this.meanings.get(blank)) ?? names[0] ?? (stopped || undefined);
    if (name !== undefined) this.meanings.set(blank, name);
    return name;
  }
}
