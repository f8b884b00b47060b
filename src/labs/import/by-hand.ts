/**
 * What the prose of a lesson leaves to the reader's hands: to leave a shell, to answer a program, to put an id in
 * the place of a word. It becomes part of the solution, so that the blocks after it meet what their author met.
 */

/** Anybody's name does, and any password: the simulated Hub takes them. */
const READER = 'sailor';
const ENTERS = /^\s*docker .*\s(-it|-ti|--interactive)\s.*[ /](a?sh|bash)\s*$/;
const DETACHES = /\b(Control|Ctrl)\W{1,3}P\b.{0,8}\b(Control|Ctrl)\W{1,3}Q\b/i;
const IDS: readonly (readonly [RegExp, string])[] = [
  [/<?CONTAINER_ID>?/g, '$(docker ps -lq)'],
  [/yourcontainerid\b/g, '$(docker ps -q | head -1)'],
  [/<?IMAGE_ID>?/g, '$(docker images -qf dangling=true | head -1)'],
];

/** Follows a lesson, and answers lines of its solution. */
export class Hands {
  private node = 'node1';
  /** The command that may be asking for something. */
  private last = '';
  /** Machines whose terminal is in a container. */
  private readonly inside = new Set<string>();

  /** For prose, with the blocks that are only shown. */
  read(text: string): string[] {
    const { node } = this;
    const lines = answersTo(this.last, text).map((answer) => `${node}> ${answer}`);
    this.last = '';
    if (DETACHES.test(text)) {
      this.inside.delete(node);
      lines.push(`${node}^ ^P ^Q`);
    }
    const name = /\bexport (\w+)=['<]?your.docker.id/i.exec(text)?.[1];
    if (name !== undefined) lines.push(`${node}$ export ${name}=${READER}`);
    for (const [line] of text.matchAll(
      /^docker (container |image )?(commit|tag|exec) .*(_ID|yourcontainerid)\b.*/gm,
    )) {
      const command = IDS.reduce((own, [word, id]) => own.replace(word, () => id), line);
      lines.push(...this.meet(node, command), `${node}$ ${command}`);
    }
    return lines;
  }

  /** What has to be done before a command: `docker` is not typed in a container. */
  meet(node: string, command: string): string[] {
    [this.node, this.last] = [node, command];
    const leaves = /^\s*docker /.test(command) && this.inside.delete(node);
    for (const line of command.replaceAll('\\\n', ' ').split('\n')) {
      if (ENTERS.test(line)) this.inside.add(node);
      else if (line.trim() === 'exit') this.inside.delete(node);
    }
    // The container may not have started, and then it is the machine's own shell.
    return leaves ? [`${node}> test ! -e /.dockerenv || exit`] : [];
  }
}

/** As the lesson shows them given, where it does. */
function answersTo(command: string, shown: string): string[] {
  if (/^\s*docker login( [^\s-]\S*)?\s*$/.test(command)) return [READER, 'harbour'];
  if (!/\bopenssl req\b/.test(command)) return [];
  return [...shown.matchAll(/^[A-Z].*\[[^\]\n]*\]:(.*)$/gm)].map(([, answer]) => answer!.trim());
}

/** Authors name containers by ids of their own machines; the list that they showed tells which was meant. */
export function withOwnIds(command: string, shownBefore: string): string {
  return command.replace(
    /(?<=\bdocker (?:container )?(?:exec|logs|inspect|stop|rm)(?: -\w+)* )[0-9a-f]{3,12}\b(?![\w.-])/g,
    (id) => {
      const row = new RegExp(
        `^${id}[0-9a-f]{${12 - id.length}} .*(?:\\n(?![0-9a-f]{12} |\`\`\`).+)?`,
        'm',
      ).exec(shownBefore)?.[0];
      const task = row && /(\S+\.\d+)\.[a-z0-9]{25}\s*$/.exec(row)?.[1];
      return task ? `$(docker ps -qf name=${task})` : id;
    },
  );
}
