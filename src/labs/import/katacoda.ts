/** Scenarios of Katacoda and Killercoda: a folder with an `index.json` and a Markdown file for each step. */
import { absolute } from '../format/paths';
import { folderAfter } from './folders';
import { takeAssets, type Asset } from './katacoda-assets';
import { PAIRS, takeMachine } from './katacoda-machine';
import { takeMarkdown } from './katacoda-marks';
import { LabText, type Imported } from './lab-text';
import { plainPages } from './limits';

interface Page {
  readonly title?: string;
  readonly text?: string;
  readonly verify?: string;
  readonly answer?: string;
  readonly solution?: string;
  readonly code?: string;
  readonly courseData?: string;
  readonly background?: string;
  readonly foreground?: string;
}
interface Scenario {
  readonly title?: string;
  readonly time?: string;
  readonly details?: {
    readonly intro?: Page;
    readonly finish?: Page;
    readonly steps?: readonly Page[];
    readonly assets?: Readonly<Record<string, readonly Asset[]>>;
  };
  readonly environment?: { readonly uilayout?: string; readonly uieditorpath?: string };
  readonly backend?: { readonly imageid?: string };
}

const SWARMS = /swarm/;
const KILLERCODAS_ADDRESS = '172.30.1.2';
const DOCKERS = /^(docker|ubuntu|debian|swarm|alpine|dind)/;

export function importKatacoda(files: ReadonlyMap<string, string>): Imported | undefined {
  const scenario = readIndex(files.get('index.json'));
  const { details } = scenario ?? {};
  if (!scenario || !(details?.steps ?? details?.intro)) return undefined;
  const lab = new LabText();
  const { intro, finish, steps = [], assets = {} } = details!;
  const image = scenario.backend?.imageid ?? 'docker';
  if (!DOCKERS.test(image)) lab.left.add(`machines of the kind ${image}: these have only Docker`);
  const all = [...files].flatMap(([name, text]) => (name === 'index.json' ? [] : text)).join('\n');
  const pages = plainPages([intro, ...steps].map((page) => textOf(files, page?.text) ?? ''));
  const machines =
    SWARMS.test(image) ||
    PAIRS.test(image) ||
    /HOST2/i.test(all) ||
    Object.keys(assets).some((host) => host.endsWith('2'))
      ? 2
      : 1;
  const { uilayout = '', uieditorpath = '/root' } = scenario.environment ?? {};
  const layout = {
    editorFolder: absolute(uieditorpath),
    isSecondHost: machines === 2 && uilayout === 'terminal-terminal',
    hasCheck: false,
  };
  takeMachine(lab, pages.join('\n'), all, machines, image);
  for (const [host, list] of Object.entries(assets)) takeAssets(lab, host, list, files);
  const begin = takeScripts(lab, intro, files);
  takeMarkdown(lab, pages[0]!, layout);
  for (const [i, page] of steps.entries()) {
    lab.step(page.title ?? `Step ${i + 1}`);
    lab.typeFirst([...begin.splice(0), ...takeScripts(lab, page, files)]);
    const verify = textOf(files, page.verify);
    const text = pages[i + 1]!.replace(/^\s*# .*\n/, '');
    takeMarkdown(lab, text, { ...layout, hasCheck: verify !== undefined });
    if (verify !== undefined) lab.block('check node1 What this step asks for is there', verify);
    const answer = textOf(files, page.answer ?? page.solution);
    if (answer !== undefined) lab.block('hint', answer);
  }
  if (lab.steps === 0) lab.step('Try it');
  lab.typeFirst(begin);
  const ending = (textOf(files, finish?.text) ?? '')
    .replace(/[#`*]/g, '')
    .replace(/\s+/g, ' ')
    .trim();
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

const textOf = (files: ReadonlyMap<string, string>, name: string | undefined) =>
  name === undefined
    ? undefined
    : files
        .get(name)
        ?.replace(/^\ufeff/, '')
        .replace(/\r\n?/g, '\n');

function readIndex(text: string | undefined): Scenario | undefined {
  try {
    return text === undefined ? undefined : (JSON.parse(text.replace(/^\ufeff/, '')) as Scenario);
  } catch {
    return undefined;
  }
}

/**
 * What ran before the learner came, or while they read. Answers the lines that bring a terminal to where those
 * which ran in the learner's own have left it.
 */
function takeScripts(
  lab: LabText,
  page: Page | undefined,
  files: ReadonlyMap<string, string>,
): string[] {
  const lines: string[] = [];
  const seen = [page?.code, page?.foreground];
  // What runs in the foreground often waits for what the other has made.
  for (const name of new Set([page?.courseData, page?.background, ...seen])) {
    const text = textOf(files, name);
    if (text === undefined) continue;
    const [last = '', program] = /(?:^|\n)(python3?|node)\s*$/.exec(text) ?? [];
    const rest = text.slice(0, text.length - last.length);
    // Nobody looked at how it ended, and many end by removing what is not there.
    if (rest.trim() !== '') lab.block('setup node1', `${rest.trimEnd()}\n\ntrue`);
    if (!seen.includes(name)) continue;
    const folder = folderAfter(lab.pathOf('.'), rest);
    if (folder !== lab.pathOf('.')) lines.push(`cd ${folder}`);
    // Not the prompt: the page knows by it when a command has ended.
    lines.push(...(rest.match(/^(export (?!PS1=)\w+|alias [\w-]+)=.*[^\\\n]$/gm) ?? []));
    if (program !== undefined) lines.push(program);
  }
  return lines;
}
