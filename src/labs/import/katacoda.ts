/**
 * Importer for Katacoda and Killercoda scenarios: a folder with an `index.json` and one Markdown file per
 * step.
 * Untranslated: its messages are for lab authors.
 */
import { absolute, fileNamed } from '../format/paths.ts';
import { folderAfter } from './folders.ts';
import { takeAssets } from './katacoda-assets.ts';
import { readIndex, type Page } from './katacoda-index.ts';
import { INDEX_FILE } from './scenario-file.ts';
import { PAIRS, takeMachine } from './katacoda-machine.ts';
import { takeMarkdown } from './katacoda-marks.ts';
import { LabText, type Imported } from './lab-text.ts';
import { plainPages } from './limits.ts';

const SWARMS = /swarm/;
const KILLERCODAS_ADDRESS = '172.30.1.2';
const DOCKERS = /^(docker|ubuntu|debian|swarm|alpine|dind)/;

/**
 * Returns the contents of a file that `index.json` references. A missing file is reported as not imported.
 */
type TextOf = (name: string | undefined) => string | undefined;

/** Imports a scenario. Throws an error with a readable message if the index can't be parsed. */
export function importKatacoda(files: ReadonlyMap<string, string>): Imported | undefined {
  const scenario = readIndex(files);
  if (!scenario) return undefined;
  const lab = new LabText();
  const textOf: TextOf = (name) => {
    if (!name) return undefined;
    const text = fileNamed(files, name);
    if (text === undefined) lab.left.add(`the file ${name}, which is missing`);
    else if (text.includes('\0')) lab.left.add(`the file ${name}, which is not UTF-8 text`);
    else return text.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
    return undefined;
  };
  const { intro, finish, steps, assets } = scenario.details;
  const image = scenario.backend.imageid ?? 'docker';
  if (!DOCKERS.test(image))
    lab.left.add(`the ${image} environment (Drydock nodes have only Docker)`);
  const all = [...files].flatMap(([name, text]) => (name === INDEX_FILE ? [] : text)).join('\n');
  const pages = plainPages([intro, ...steps].map((page) => textOf(page.text) ?? ''));
  const machines =
    SWARMS.test(image) ||
    PAIRS.test(image) ||
    /HOST2/i.test(all) ||
    Object.keys(assets).some((host) => host.endsWith('2'))
      ? 2
      : 1;
  const { uilayout = '', uieditorpath = '/root' } = scenario.environment;
  const layout = {
    editorFolder: absolute(uieditorpath),
    isSecondHost: machines === 2 && uilayout === 'terminal-terminal',
    hasCheck: false,
  };
  takeMachine(lab, pages.join('\n'), all, machines, image);
  for (const [host, list] of Object.entries(assets)) takeAssets(lab, host, list, files);
  const begin = takeScripts(lab, intro, textOf);
  takeMarkdown(lab, pages[0]!, layout);
  for (const [i, page] of steps.entries()) {
    lab.step(page.title ?? `Step ${i + 1}`);
    lab.typeFirst([...begin.splice(0), ...takeScripts(lab, page, textOf)]);
    const verify = textOf(page.verify);
    const text = pages[i + 1]!.replace(/^\s*# .*\n/, '');
    takeMarkdown(lab, text, { ...layout, hasCheck: verify !== undefined });
    if (verify !== undefined) lab.block('check node1 The step is complete', verify);
    const answer = textOf(page.answer ?? page.solution);
    if (answer !== undefined) lab.block('hint', answer);
  }
  if (lab.steps === 0) lab.step('Try it');
  lab.typeFirst(begin);
  const ending = (textOf(finish.text) ?? '').replace(/[#`*]/g, '').replace(/\s+/g, ' ').trim();
  const minutes = /\d+/.exec(scenario.time ?? '')?.[0];
  return {
    text: lab
      .whole({
        title: scenario.title ?? 'A scenario',
        ...(minutes === undefined ? {} : { minutes }),
        machines,
        ...(ending === '' ? {} : { ending }),
      })
      .replaceAll(KILLERCODAS_ADDRESS, '192.168.0.11'),
    left: [...lab.left],
  };
}

/**
 * Imports the scripts that ran before the learner arrived or while they were reading. Returns the lines that
 * reproduce the state that foreground scripts left in the learner's terminal.
 */
function takeScripts(lab: LabText, page: Page, textOf: TextOf): string[] {
  const lines: string[] = [];
  const seen = [page.code, page.foreground];
  // Run a scenario's background scripts first, because its foreground scripts often wait for their results.
  for (const name of new Set([page.courseData, page.background, ...seen])) {
    const text = textOf(name);
    if (text === undefined) continue;
    const [last = '', program] = /(?:^|\n)(python3?|node)\s*$/.exec(text) ?? [];
    const rest = text.slice(0, text.length - last.length);
    // End with `true`: Katacoda ignored these scripts' exit codes, and many end by removing something that
    // doesn't exist.
    if (rest.trim() !== '') lab.block('setup node1', `${rest.trimEnd()}\n\ntrue`);
    if (!seen.includes(name)) continue;
    const folder = folderAfter(lab.pathOf('.'), rest);
    if (folder !== lab.pathOf('.')) lines.push(`cd ${folder}`);
    // Copy exports and aliases, except PS1: the page relies on the prompt to detect when a command has
    // finished.
    lines.push(...(rest.match(/^(export (?!PS1=)\w+|alias [\w-]+)=.*[^\\\n]$/gm) ?? []));
    if (program !== undefined) lines.push(program);
  }
  return lines;
}
