/**
 * Small realistic projects, each a Dockerfile with its files and the checks to run once it is built. Line
 * format of `e2e/projects/*.txt`:
 *   = NAME          a project
 *   + PATH          a file; the indented lines below are its contents
 *   fails TEXT      the build fails and prints the text
 *   says TEXT       a container from the image prints the text and exits
 *   run ARGUMENTS   starts a container called app; the name is released for the next project
 *   ask URL TEXT    the response from that URL contains the text
 *   $ COMMAND       its output contains the indented line below, if there is one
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
