/**
 * Small projects as people have them, each a Dockerfile with its files and what to ask once it is built. Lines
 * of `e2e/projects/*.txt`:
 *   = NAME          a project
 *   + PATH          a file of it; the indented lines below are its text
 *   fails TEXT      it does not build, and says that
 *   says TEXT       a container of it says that and ends
 *   run ARGUMENTS   starts a container called app; its name goes with the next project
 *   ask URL TEXT    what is there at that address holds the text
 *   $ COMMAND       its output holds the indented line below, if there is one
 */
export interface Step {
  readonly kind: 'fails' | 'says' | 'run' | 'ask' | '$';
  readonly text: string;
  expected?: string;
}

export interface Project {
  readonly name: string;
  readonly files: Map<string, string>;
  readonly steps: Step[];
}

export function readProjects(text: string): Project[] {
  const projects: Project[] = [];
  let file: string | undefined;
  for (const line of text.split('\n')) {
    const project = projects.at(-1);
    const [, kind = '', rest = ''] = /^(\S+) ?(.*)$/.exec(line) ?? [];
    if (kind === '=') projects.push({ name: rest, files: new Map(), steps: [] });
    else if (!project) continue;
    else if (kind === '+') {
      file = rest;
      project.files.set(file, '');
    } else if (/^(fails|says|run|ask|\$)$/.test(kind)) {
      file = undefined;
      project.steps.push({ kind: kind as Step['kind'], text: rest });
    } else if (line.startsWith('  ') && file === undefined)
      project.steps.at(-1)!.expected = line.trim();
    else if (file !== undefined)
      project.files.set(file, `${project.files.get(file)!}${line.slice(2)}\n`);
  }
  for (const { files } of projects)
    for (const [name, content] of files) files.set(name, content.replace(/\n+$/, '\n'));
  return projects;
}
