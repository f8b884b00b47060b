/**
 * Per-student variants of a lab. Each student gets different object names and host ports, and the lab's fault
 * may hit a different node. A variant is made by text substitution, which can break a lab, so `chooseVariation`
 * tests that a sample variant is still solvable.
 */
import type { Call } from '../commands/command-calls.ts';
import { fenceAfter, type OpeningFence } from '../format/fences.ts';
import { LAB_FILE } from '../format/problems.ts';
import { readLab } from '../format/read-lab.ts';
import { solutionOf, textOf, type Lab } from '../lab/lab.ts';
import { languageOfFile } from '../format/po-files.ts';
import { MAX_VARIED, substitutionsOf, type FileList, type Variation } from './substitutions.ts';

export { VARIATION, type FileList, type Variation } from './substitutions.ts';

/** The ID of the variant that is used for testing. It changes the names, the ports and the nodes. */
export const SAMPLE_VARIANT = '9e3779b1';
const GOAL = /^\s*(?:[-*+] +)?\[[^\]]+\]/;
const PROSE_BLOCK = /^(task|hint|recap|question|predict|experiment)\b/i;

/**
 * Returns the lab's files with one student's names, ports and nodes. `variant` is a hexadecimal ID that
 * determines them.
 */
export function varyFiles(files: FileList, variation: Variation, variant: string) {
  const { rename, renumber } = substitutionsOf(variation, variant);
  return files.map(([path, text]): [string, string] => {
    // A translation is varied passage by passage, when it is shown.
    if (languageOfFile(path)) return [path, text];
    return [path, renumber(path === LAB_FILE ? inCode(text, rename) : rename(text))];
  });
}

/** Changes only the code in a lab's Markdown, because a name such as `web` is also an ordinary word. */
function inCode(markdown: string, change: (code: string) => string): string {
  const inProse = (text: string) => text.replace(/`[^`]+`/g, change);
  let open: OpeningFence | undefined;
  const lines = markdown.split('\n').map((line) => {
    const previous = open;
    open = fenceAfter(open, line);
    if (!open) return inProse(line);
    if (open !== previous) {
      const typeEnd =
        line.indexOf(open.word, open.before.length + open.mark.length) + open.word.length;
      return line.slice(0, typeEnd) + line.slice(typeEnd).replace(/\s.*/, change);
    }
    const isCode = !PROSE_BLOCK.test(open.info) || /^(expect:|click:|=) /.test(line);
    const goal = (/^check$/i.test(open.info) && GOAL.exec(line)?.[0]) || '';
    return isCode ? inProse(goal) + change(line.slice(goal.length)) : inProse(line);
  });
  return lines.join('\n');
}

/** Finds the object names, ports and nodes in a lab that look safe to change for each student. */
export async function candidatesIn(lab: Lab): Promise<Variation> {
  // The parser is the whole `docker` client, which only a teacher's page needs.
  const { callsIn, hostPortOf } = await import('../commands/command-calls.ts');
  const texts = [
    ...[lab, ...lab.steps]
      .flatMap(({ setup }) => setup)
      .flatMap((act) =>
        act.kind === 'file' ? [] : act.kind === 'script' ? act.text : textOf(act),
      ),
    ...solutionOf(lab).map(textOf),
  ];
  const code = texts.join('\n');
  const calls = texts.flatMap(callsIn);
  const found = (pattern: RegExp, pick: (call: Call) => readonly (string | undefined)[]) =>
    [...new Set(calls.flatMap(pick))].flatMap((word = '') => pattern.exec(word)?.[0] ?? []);
  const images = found(/^[^:]+/, ({ name, args }) =>
    /^(container|service) (run|create)$/.test(name) ? [args[0]] : [],
  );
  // Don't vary a name that is also used for an image, for a directory or within a longer name, because those
  // uses would be renamed too.
  const isAmbiguous = (name: string) =>
    new RegExp(`[^/]/${name}\\b|_${name}\\b|\\b${name}(_|:latest|:\\d+\\.)`).test(code) ||
    images.includes(name);
  const names = found(/^[a-z][a-z\d-]{1,30}$/, ({ name, flags, args }) =>
    /^(volume|network) create$/.test(name) ? args : [new Map(flags).get('name')],
  );
  const ports = found(/^[1-9]\d{3}$/, ({ flags }) => flags.map(hostPortOf));
  const [hit] = found(/(?<=\bnode)[2-9]\b/, ({ name, args }) =>
    /^chaos (crash|freeze|cut|partition|disk-full)$/.test(name) ? args : [],
  );
  const peer = hit === '2' ? 3 : 2;
  return {
    names: names.filter((name) => !isAmbiguous(name)).slice(0, MAX_VARIED),
    ports: ports
      .filter((port) => !new RegExp(`(\\d{4}:|target=)${port}\\b`).test(code))
      .map(Number)
      .slice(0, MAX_VARIED),
    nodes: hit !== undefined && lab.nodes >= 3 ? [Number(hit), peer] : [],
  };
}

/**
 * Chooses what to vary between students: names, ports and nodes, or as many of these three as leave the
 * lab solvable.
 */
export async function chooseVariation(
  files: FileList,
  isSolvable: (variant: Lab) => Promise<boolean>,
): Promise<Variation> {
  const read = (list: FileList) => readLab('', new Map(list).get(LAB_FILE) ?? '', new Map(list));
  const none: Variation = { names: [], ports: [], nodes: [] };
  const written = read(files).lab!;
  // Vary nothing if the lab starts from a saved run, because that run contains the original names.
  // So do the files that a student carries into a project.
  const all = written.run === undefined && !written.project ? await candidatesIn(written) : none;
  const tried = new Set([JSON.stringify(none)]);
  for (const variation of [all, { ...all, nodes: [] }, { ...all, names: [] }]) {
    if (tried.has(JSON.stringify(variation))) continue;
    tried.add(JSON.stringify(variation));
    const { lab, problems } = read(varyFiles(files, variation, SAMPLE_VARIANT));
    if (lab && !problems.some(({ isError }) => isError) && (await isSolvable(lab)))
      return variation;
  }
  return none;
}
