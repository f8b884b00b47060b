/**
 * The folder of a course or of one week. It resolves the names and links in its files, and
 * collects what they name.
 */
import { languageOfFile, poFile } from '../../labs/format/po-files.ts';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { examSteps, gradableSteps } from '../../labs/class/assigned-lab.ts';
import { COURSES, type CourseLab, type Week } from '../../labs/format/course.ts';
import { readDemo } from '../../labs/demos/read-demo.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import { replaceOutsideCode } from '../../labs/format/fences.ts';
import { readLab } from '../../labs/format/read-lab.ts';
import { usedFiles } from '../../labs/format/used-files.ts';
import { LAB_FILE, plainPath, plainText, Problems, type LabProblem } from '../../labs/markdown.ts';
import { decodeComponent } from '../../api/http.ts';
import { puzzleNamed } from '../../sim/experiments/puzzles/catalog.ts';
import { demoNamed } from '../../sim/loop/demos/catalog.ts';
import { readTalk } from '../../ui/embed/talk/read-talk.ts';
import { inertFile } from '../inert-file.ts';
import { readBuiltIn } from '../labs/built-in.ts';
import { findLabs, type FoundLab } from '../labs/find.ts';
import { withLabDiagrams } from './lab-diagrams.ts';

export const SLIDES_FILE = 'slides.md';
const FILE_MAX_BYTES = 20_000_000;
const LINK = /(?<=\]\(|^\[[^\]\n]{1,200}\]: )[^\s()]+/m;

/** Everything that reading a course collects. */
export class Findings {
  readonly root: string;
  readonly id: string;
  /** The files to publish, by their paths in the site. */
  readonly files = new Map<string, string | Uint8Array>();
  /** The course's own labs and demos, by path. */
  readonly own = new Map<string, FoundLab>();
  /** The text of each slide deck, by its path in the course. */
  readonly talks = new Map<string, string>();
  readonly problems: (readonly LabProblem[])[] = [];

  constructor(root: string, id: string) {
    this.root = root;
    this.id = id;
  }
}

type LabUse = 'practice' | 'assignment' | 'exam';
type Fail = (text: string) => undefined;

export class CourseFolder {
  private readonly found: Findings;
  private readonly name: string;
  private slideCount = 0;

  constructor(found: Findings, name: string) {
    this.found = found;
    this.name = name;
  }

  has(file: string): boolean {
    return !/^(\/|\.\.?(\/|$))/.test(plainPath(file)) && existsSync(this.pathOf(file));
  }

  /** Reads a Markdown file, with its links pointed at the site. */
  async read(file: string) {
    const problems = new Problems(posix.join(this.name, file));
    this.found.problems.push(problems.all);
    const written = plainText(decodeTextFile(readFileSync(this.pathOf(file))), problems);
    const urls = new Map<string, string>();
    const links: [string, number][] = [];
    replaceOutsideCode(written, LINK, (link, index) => {
      links.push([link, index]);
      return link;
    });
    for (const [link, index] of links) {
      const line = () => written.slice(0, index).split('\n').length;
      const fail: Fail = (why) => void problems.error(line(), why);
      if (urls.has(link)) continue;
      const url = (await this.resolve(link, fail)) ?? link;
      urls.set(link, url);
      if (/\.zip(#|$)/.test(url) && !/\.zip(#|$)/i.test(link))
        problems.advise(
          line(),
          `"${link}" is published as a zip file, so that no browser can run it`,
        );
    }
    return { text: replaceOutsideCode(written, LINK, (link) => urls.get(link) ?? link), problems };
  }

  /** Returns the URL that presents the slides. Call it before reading a file that links to them. */
  async slides(): Promise<string | undefined> {
    if (!this.has(SLIDES_FILE)) return undefined;
    const { text, problems } = await this.read(SLIDES_FILE);
    const talk = readTalk(text, true);
    this.slideCount = talk.slides.length;
    if (this.slideCount === 0) problems.error(1, 'this file has no slides');
    this.report(talk.problems, () => SLIDES_FILE);
    this.found.talks.set(posix.join(this.name, SLIDES_FILE), text);
    const whole = await withLabDiagrams(text, talk, (id) => this.labNamed(id), problems);
    return `stage.html?talk=${this.publish(SLIDES_FILE, whole)}`;
  }

  demo(name: string, fail: Fail): Week['demos'][number] | undefined {
    const own = this.ownLab(name);
    const reading = own && readDemo(own.id, own.text);
    if (reading) {
      this.report(reading.problems, () => name);
      const translations = [...own.beside].filter(([file]) => languageOfFile(file));
      for (const [file, po] of translations)
        this.publish(`${own.id}/${poFile(languageOfFile(file)!)}`, po);
      const main = translations.length > 0 ? `${own.id}/${LAB_FILE}` : `${own.id}.md`;
      const url = `?lab=${this.publish(main, own.text)}`;
      return reading.demo && { title: reading.demo.title, url };
    }
    const title = demoNamed(name)?.title;
    if (title === undefined)
      return fail(`"${name}" is neither a built-in demo nor a demo in this folder`);
    return { title, url: `?demos=${name}` };
  }

  async lab(id: string, use: LabUse, fail: Fail): Promise<CourseLab | undefined> {
    const own = this.ownLab(id);
    if (own?.fault !== undefined) return fail(own.fault);
    const files = own ? usedFiles(own.text, own.beside) : await readBuiltIn(id);
    const text = files.get(LAB_FILE);
    if (text === undefined || readDemo(id, text))
      return fail(`"${id}" is neither a built-in lab nor a lab in this folder`);
    const { lab, problems } = readLab(id, text, files);
    if (own) this.report(problems, (file) => (own.beside.size > 0 ? `${id}/${file}` : id));
    if (!lab) return undefined;
    try {
      // The course's own labs always open as assignments, which is how the page tracks progress in them.
      const counted = own || use !== 'practice' ? gradableSteps(lab) : [];
      if (use === 'exam') examSteps({ files: [...files], lab, counted });
    } catch (error) {
      return fail(
        own
          ? `${id}: ${(error as Error).message}`
          : `the built-in lab "${id}" can't be graded as an ${use}: list it under labs instead`,
      );
    }
    return { id, title: lab.title, minutes: lab.minutes, ...(own && { files: [...files] }) };
  }

  private async labNamed(id: string) {
    const own = this.ownLab(id);
    const files = own ? usedFiles(own.text, own.beside) : await readBuiltIn(id);
    return readLab(id, files.get(LAB_FILE) ?? '', files).lab;
  }

  private ownLab(name: string): FoundLab | undefined {
    const [own, second] = this.has(name) ? findLabs(this.pathOf(name)) : [];
    if (!own || second) return undefined;
    this.found.own.set(own.path, own);
    return own;
  }

  private async resolve(link: string, fail: Fail): Promise<string | undefined> {
    const [, option, name = ''] =
      /^\?(?:stage&)?(lab|stage|demos|puzzle)=([\w-]+)(?:&|$)/.exec(link) ?? [];
    if (option === 'lab' && (await readBuiltIn(name)).size === 0)
      fail(`there is no built-in lab "${name}"`);
    if (option === 'puzzle' && !puzzleNamed(name)) fail(`there is no puzzle "${name}"`);
    if ((option === 'stage' || option === 'demos') && !demoNamed(name))
      fail(`there is no built-in demo "${name}"`);
    if (/^([a-z]+:|[?#/]|manual\/)/i.test(link)) return link;
    const [written = '', anchor] = link.split('#');
    const file = plainPath(decodeComponent(written));
    const hash = anchor ? `#${anchor}` : '';
    const stats = this.has(file) ? statSync(this.pathOf(file)) : undefined;
    if (!stats?.isFile()) return fail(`the link's target "${file}" isn't a file in this folder`);
    if (stats.size > FILE_MAX_BYTES)
      return fail(`"${file}" is larger than ${FILE_MAX_BYTES / 1e6} MB`);
    if (file !== SLIDES_FILE) return this.publish(file, readFileSync(this.pathOf(file))) + hash;
    if (Number.parseInt(anchor ?? '1') > this.slideCount) fail(`there is no slide ${anchor ?? 1}`);
    return `stage.html?talk=${this.sitePath(file)}${hash}`;
  }

  private report(problems: readonly LabProblem[], fileOf: (file: string) => string): void {
    this.found.problems.push(
      problems.map((each) => ({ ...each, file: posix.join(this.name, fileOf(each.file)) })),
    );
  }

  private publish(file: string, content: string | Uint8Array): string {
    const [path, served] = inertFile(this.sitePath(file), content);
    this.found.files.set(path, served);
    return encodeURI(path);
  }

  private sitePath(file: string): string {
    return posix.join(COURSES, this.found.id, this.name, file);
  }

  private pathOf(file: string): string {
    return join(this.found.root, this.name, plainPath(file));
  }
}
