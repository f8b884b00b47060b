/**
 * The files and folders that a lesson works in, and the commands that it leaves out to get there.
 * Untranslated: its messages are for lab authors.
 */
import { singleQuote } from '../../../lib/base/index.ts';
import { plainPath } from '../../format/paths.ts';
import { pathIn } from '../folders.ts';
import type { LabText } from '../lab-text.ts';
import { folderOf } from './addresses.ts';
import { folderEntered } from './instructions.ts';
import type { FilePiece } from './pieces.ts';

/** The place of a lesson's pages: a repository such as `github.com/owner/name`, and a folder in it. */
export interface LessonHome {
  readonly repository: string;
  readonly folder: string;
  readonly branch?: string | undefined;
}

/** A command that the lesson assumes, and the reason that the learner is given. */
export type Addition = readonly [reason: string, command: string];

const CLONE = /\bgit clone [^;&|]*?\/([\w.-]+?)(?:\.git)?\/?(?: +(\w[\w.-]*))? *(?:$|[;&])/;
const USES_FOLDER =
  /^(?:sudo )?docker(?:[ -]compose (?:up|build|run|watch)\b| (?:\w+ )?build\b.* \.(?!\S)| stack deploy )/;
const MAKES_FILES = /\b(?:git clone|mkdir|unzip|tar) |> *\S*(?:Dockerfile|\.ya?ml)/;
const PROJECT_FILE = /\/(?:Dockerfile|(?:docker-)?compose\.ya?ml)$/;
const MADE =
  /\b(?:make|create) an? (?:new |empty )?(?:(?:directory|folder),? (?:named|called) `([\w./-]+)`|`([\w./-]+)` (?:directory|folder))/i;
const IN_THAT_FOLDER =
  /\b(?:in|inside|within) (?:(?:that|this|the new) (?:directory|folder)|it\b)/i;
/** A `docker` command that doesn't depend on the working directory. */
const ANYWHERE = /^(?:docker|podman) (?![^]*(?:compose|build|pwd|PWD| \.))|^curl /;
/** A home comes from a link, and ends up in a command. */
const PLAIN_PATH = /^[\p{L}\d_ ./~+-]*$/u;

const quoted = (word: string) => (/^[\w.:/-]+$/.test(word) ? word : singleQuote(word));

export class Workplace {
  private readonly lab: LabText;
  /** The paths of cloned repositories, by folder name. */
  readonly clones = new Map<string, string>();
  /** The file of the current page. */
  page = '';
  /** The folder that the text's own folder names are relative to. */
  private project = '/root';
  /** The folder that the text has told the reader to enter. */
  private ordered: string | undefined;
  /** The folder of the latest clone or project file, until the lesson changes directory. */
  private implied: string | undefined;
  /** The lesson's repository, until the lesson has any files. */
  private home: LessonHome | undefined;
  /** The clone that was added for the lesson, with the lesson's own folder in it. */
  private checkout: { readonly top: string; readonly folder: string } | undefined;
  /** The folder that the text or a `mkdir` made last, which "that directory" means. */
  private made: string | undefined;
  /** The folder's name as the text gave it. */
  private orderedName: string | undefined;

  constructor(lab: LabText, home: LessonHome | undefined) {
    this.lab = lab;
    if (home && PLAIN_PATH.test(Object.values(home).join(''))) this.home = home;
  }

  read(prose: string): void {
    const name = folderEntered(prose)?.replace(/\/$/, '');
    if (this.lab.isInContainer) return;
    const made = MADE.exec(prose);
    if (made) this.made = pathIn(this.ordered ?? this.lab.pathOf('.'), made[1] ?? made[2]!);
    if (name === undefined || this.lab.pathOf('.').endsWith(`/${name}`)) return;
    this.orderedName = name;
    this.ordered = this.clones.get(name) ?? this.inProject(name);
  }

  /** A lesson in a repository names folders from the top, or from its own folder. */
  private inProject(name: string): string {
    if (!this.checkout) return pathIn(this.project, name);
    const { top } = this.checkout;
    const folder = this.pageFolder(this.checkout);
    const isFromTop = name === '.' || name.split('/')[0] === folder.split('/')[0];
    return pathIn(isFromTop ? top : pathIn(top, `./${folder}`), name);
  }

  private pageFolder({ folder }: Pick<LessonHome, 'folder'>): string {
    const own = PLAIN_PATH.test(this.page) ? folderOf(this.page) : '';
    return plainPath(`./${folder}/${own}`).replace(/^\.$|\/$/, '');
  }

  /** Whether a command is for readers who unpacked GitHub's ZIP file instead of cloning. */
  isForArchive(text: string): boolean {
    const isAlternative = this.clones.has(/^cd (\S+)-(?:main|master)\/?$/.exec(text)?.[1] ?? '');
    if (isAlternative) this.ordered = undefined;
    return isAlternative;
  }

  pathOfFile({ name, before }: FilePiece): string {
    // "In the `app` directory, create..." often comes before any `cd`.
    const named = /([\w.-]+)\/?` (?:directory|folder)/.exec(before)?.[1] ?? '';
    const isInMade = IN_THAT_FOLDER.test(before) || this.made?.endsWith(`/${named}`);
    const made = isInMade && !name.includes('/') ? this.made : undefined;
    const folder = this.clones.get(named) ?? made ?? this.ordered ?? this.lab.pathOf('.');
    const path = pathIn(folder, name);
    if (PROJECT_FILE.test(path)) this.implied = pathIn(path, '..');
    // Compose prefers `compose.yaml`, so a later version under the conventional name would be ignored.
    const preferred = path.replace(/docker-compose\.yml$/, 'compose.yaml');
    return this.lab.files.has(preferred) ? preferred : path;
  }

  /** What has to run before a command of the lesson. */
  before(text: string, slot: number): Addition | undefined {
    const { lab, home } = this;
    const moves = /(?:^|[;&] *)cd /.test(text);
    const usesFolder = USES_FOLDER.test(text);
    const needsFiles = usesFolder || /^(?:cd \w|\.\/\w)/.test(text) || this.ordered !== undefined;
    if (home && lab.files.size === 0 && needsFiles && !CLONE.test(text)) {
      this.home = undefined;
      return ['the lesson assumes that you are in its repository', this.enter(home, moves)];
    }
    const lastFolder = lab.pathOf('.');
    // A new terminal starts in the home directory, but its reader goes on in the same folder.
    if (!ANYWHERE.test(text) && lab.useTerminal(slot)) this.ordered ??= lastFolder;
    // A Compose file builds the Dockerfiles below it, and a flag names its own file.
    const isPlaced = / -[fc] |-file\b/.test(text) || (/compose/.test(text) && this.hasCompose());
    const folder = this.ordered ?? (usesFolder && !isPlaced ? this.implied : undefined);
    if (moves || folder !== undefined) this.ordered = this.implied = undefined;
    if (moves || folder === undefined || folder === lab.pathOf('.')) return undefined;
    return ['the lesson continues in another folder', `cd ${folder}`];
  }

  /** `from` is the folder in which the lesson's command started. */
  after(text: string, from: string): void {
    const here = this.lab.pathOf('.');
    const [, repository, folder = repository] = CLONE.exec(text) ?? [];
    if (folder !== undefined) {
      this.project = pathIn(from, folder);
      this.clones.set(folder, this.project);
      if (here === from) this.implied = this.project;
    }
    if (here !== from || text.startsWith('mkdir ')) this.project = here;
    if (folder !== undefined || text.startsWith('mkdir ')) this.checkout = undefined;
    const made = /^mkdir (?:-p )?([\w./~-]+)$/.exec(text)?.[1];
    if (made !== undefined || here !== from) this.made = made && pathIn(from, made);
    if (MAKES_FILES.test(text)) this.home = undefined;
  }

  private hasCompose(): boolean {
    const latest = [...this.lab.files.keys()].findLast((path) => /compose\.ya?ml$/.test(path));
    return latest !== undefined && pathIn(latest, '..') === this.lab.pathOf('.');
  }

  private enter({ repository, folder, branch }: LessonHome, moves: boolean): string {
    const top = this.lab.pathOf(repository.replace(/.*\//, ''));
    const flag = branch === undefined ? '' : `-b ${quoted(branch)} `;
    const clone = `git clone ${flag}${quoted(`https://${repository}`)}`;
    this.checkout = { top, folder };
    const name = moves || this.ordered === undefined ? undefined : this.orderedName;
    this.project =
      name === undefined ? pathIn(top, `./${this.pageFolder({ folder })}`) : this.inProject(name);
    this.ordered = undefined;
    // Such lessons name each example's folder from the top, and never say `cd ..`.
    const search = moves ? ` && CDPATH=${quoted(`:${top}`)}` : '';
    return `${clone} && cd ${quoted(this.project)}${search}`;
  }
}
