/** Scenarios of Katacoda and Killercoda: a folder with an `index.json` and a Markdown file for each step. */
import { takeMarkdown } from './katacoda-marks';
import { LabText, PYTHON, type Imported } from './lab-text';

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
interface Asset {
  readonly file: string;
  readonly target?: string;
  readonly chmod?: string;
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
  readonly backend?: { readonly imageid?: string };
}

const SWARMS = /swarm/;
const PAIRS = /2nodes/;
const KILLERCODAS_ADDRESS = '172.30.1.2';
const DOCKERS = /^(docker|ubuntu|debian|swarm|alpine|dind)/;
const HOME = '/home/scrapbook/tutorial';

export function importKatacoda(files: ReadonlyMap<string, string>): Imported | undefined {
  const scenario = readIndex(files.get('index.json'));
  const { details } = scenario ?? {};
  if (!scenario || !(details?.steps ?? details?.intro)) return undefined;
  const lab = new LabText();
  const textOf = (name: string | undefined) =>
    name === undefined ? undefined : files.get(name)?.replace(/\r\n?/g, '\n');
  const { intro, finish, steps = [], assets = {} } = details!;
  const image = scenario.backend?.imageid ?? 'docker';
  if (!DOCKERS.test(image)) lab.left.add(`machines of the kind ${image}: these have only Docker`);
  takeMarkdown(lab, textOf(intro?.text) ?? '');
  const all = [...files.values()].join('\n');
  if (all.includes(HOME)) lab.block('setup node1', `mkdir -p ${HOME}`);
  if (/\bhost01\b/.test(all)) lab.block('setup node1', 'echo 127.0.0.1 host01 >> /etc/hosts');
  if (/^python\b(?!3)/m.test(all)) lab.block('setup node1', PYTHON);
  takeKillercodasMachine(lab, all, image);
  for (const [host, list] of Object.entries(assets)) takeAssets(lab, host, list, files);
  takeScripts(lab, intro, files);
  for (const [i, page] of steps.entries()) {
    lab.step(page.title ?? `Step ${i + 1}`);
    takeScripts(lab, page, files);
    takeMarkdown(lab, (textOf(page.text) ?? '').replace(/^\s*# .*\n/, ''));
    const verify = textOf(page.verify);
    if (verify !== undefined) lab.block('check node1 What this step asks for is there', verify);
    const answer = textOf(page.answer ?? page.solution);
    if (answer !== undefined) lab.block('hint', answer);
  }
  if (lab.steps === 0) lab.step('Try it');
  const ending = (textOf(finish?.text) ?? '').replace(/[#`*]/g, '').replace(/\s+/g, ' ').trim();
  const minutes = /\d+/.exec(scenario.time ?? '')?.[0];
  return {
    text: lab
      .whole({
        title: scenario.title ?? 'A scenario',
        ...(minutes === undefined ? {} : { minutes }),
        machines: SWARMS.test(image) || PAIRS.test(image) || /HOST2/i.test(all) ? 2 : 1,
        ...(ending === '' ? {} : { ending }),
      })
      .replaceAll(KILLERCODAS_ADDRESS, '192.168.0.11'),
    left: [...lab.left],
  };
}

/** What its machines have and scenarios count on. Scripts edit the first one line by line, so its lines matter. */
const KILLERCODAS_FILES = [
  [
    '/etc/docker/daemon.json',
    '{\n  "log-driver": "json-file",\n  "registry-mirrors": [],\n  "mtu": 1500\n}',
  ],
  ['/etc/killercoda/host', 'http://node1:PORT'],
] as const;

/** It has a network of its own, so its containers take no address that a text expects of Docker's. */
const PODMAN = String.raw`docker network create --subnet 10.88.0.0/16 podman
cat > /usr/local/bin/podman <<'END'
#!/bin/sh
test "$1" = run || exec docker "$@"
shift
case "$*" in *--net*) exec docker run "$@" ;; esac
exec docker run --network podman "$@"
END
chmod +x /usr/local/bin/podman`;

function takeKillercodasMachine(lab: LabText, all: string, image: string): void {
  for (const [path, text] of KILLERCODAS_FILES)
    if (all.includes(path)) lab.block(`setup node1 ${path}`, text);
  if (/^podman /m.test(all)) lab.block('setup node1', PODMAN);
  for (const node of PAIRS.test(image) ? ['node1', 'node2'] : [])
    lab.block(
      `setup ${node}`,
      "printf '192.168.0.11 controlplane\\n192.168.0.12 node01\\n' >> /etc/hosts",
    );
}

function readIndex(text: string | undefined): Scenario | undefined {
  try {
    return text === undefined ? undefined : (JSON.parse(text.replace(/^\ufeff/, '')) as Scenario);
  } catch {
    return undefined;
  }
}

/** What ran before the learner came, or while they read. */
function takeScripts(
  lab: LabText,
  page: Page | undefined,
  files: ReadonlyMap<string, string>,
): void {
  // What runs in the foreground often waits for what the other has made.
  const names = [page?.courseData, page?.background, page?.code, page?.foreground];
  for (const name of new Set(names)) {
    const text = name === undefined ? undefined : files.get(name);
    if (text === undefined) continue;
    // It ran in the learner's terminal, and may have left that in an interpreter.
    const [last = '', program] = /(?:^|\n)(python3?|node)\s*$/.exec(text) ?? [];
    const rest = text.slice(0, text.length - last.length);
    if (rest.trim() !== '') lab.block('setup node1', rest);
    if (program === undefined) continue;
    lab.prose(`First type \`${program}\`: what follows is for its prompt.`);
    lab.byHand([`node1$ ${program}`]);
  }
}

function takeAssets(
  lab: LabText,
  host: string,
  list: readonly Asset[],
  files: ReadonlyMap<string, string>,
): void {
  const node = host.endsWith('2') ? 'node2' : 'node1';
  for (const { file, target = '~/', chmod } of list) {
    const pattern = new RegExp(
      `^assets/${file.replace(/[.+^${}()|[\]\\]/g, '\\$&').replace(/\*+/g, '.*')}$`,
    );
    // Whoever fetches files one by one learns of it so.
    files.get(`assets/${file}`);
    const found = [...files].filter(([name]) => pattern.test(name));
    if (found.length === 0) lab.left.add(`the file ${file}, which does not lie beside it`);
    for (const [name, text] of found) {
      if (/[\0\ufffd]/.test(text)) {
        lab.left.add(`the file ${name.slice(name.lastIndexOf('/') + 1)}, which is no text`);
        continue;
      }
      const path = `${target.replace(/\/?$/, '/')}${name.slice(name.lastIndexOf('/') + 1)}`;
      lab.block(`setup ${node} ${path}`, text);
      if (chmod !== undefined) lab.block(`setup ${node}`, `chmod ${chmod} ${path}`);
    }
  }
}
