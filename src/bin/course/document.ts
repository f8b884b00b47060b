/** The Markdown files of a course: settings, a title and text, or a plan's sections. */
import type { PlanSection } from '../../labs/format/course.ts';
import { formatNamed, markdownNodes, nearest, settingValue } from '../../labs/markdown.ts';
import type { Problems } from '../../labs/markdown.ts';

export interface Setting {
  readonly text: string;
  readonly line: number;
}

const isMark = (line = '') => line.trim() === '---';

/** Takes the front matter out of `lines`, which keep their numbers. */
function takeSettings(lines: string[], names: readonly string[], problems: Problems) {
  const settings = new Map<string, Setting>();
  const start = lines.findIndex((line) => line.trim() !== '');
  if (!isMark(lines[start])) return settings;
  const end = lines.findIndex((line, i) => i > start && isMark(line));
  if (end < 0)
    problems.error(start + 1, 'the front matter is not closed: add a --- line after the settings');
  for (let line = start + 2; line <= end; line++) {
    if (/^\s*(#|$)/.test(lines[line - 1]!)) continue;
    const [, written = '', value = ''] = /^\s*([\w-]+)\s*:(.*)$/.exec(lines[line - 1]!) ?? [];
    const name = written.toLowerCase();
    const meant = nearest(name, names);
    if (name === '') problems.error(line, 'write a setting on one line, as "name: value, value"');
    else if (!meant)
      problems.error(line, `unknown setting "${written}"; the settings are ${names.join(', ')}`);
    else if (meant !== name)
      problems.error(line, `unknown setting "${written}"; did you mean "${meant}"?`);
    else if (settings.has(name)) problems.error(line, `${name} is set twice`);
    else
      settings.set(name, {
        text: settingValue(value, 'name', (text) => problems.advise(line, text)),
        line,
      });
  }
  lines.fill('', 0, end + 1);
  return settings;
}

/** Reads `course.md` or `week.md`, which may have the settings in `names`. */
export function readDocument(text: string, names: readonly string[], problems: Problems) {
  const lines = text.split('\n');
  const settings = takeSettings(lines, names, problems);
  const format = settings.get('format');
  if (format) formatNamed(format.text, format.line, problems);
  const nodes = markdownNodes(lines, problems);
  const heading = nodes.filter((node) => node.kind === 'heading').find(({ level }) => level === 1);
  const { text: title = '', start = 0, end = 0 } = heading ?? {};
  if (title === '' || title.length > 200)
    problems.error(
      start + 1,
      'this file needs a title of up to 200 characters, such as "# Volumes"',
    );
  return {
    settings,
    title,
    markdown: lines.fill('', start, end).join('\n').trim(),
    hasList: nodes.some(({ kind }) => kind === 'list'),
  };
}

export function wholeNumber(setting: Setting | undefined, problems: Problems): number | undefined {
  if (!setting) return undefined;
  if (/^\d{1,4}$/.test(setting.text)) return Number(setting.text);
  return void problems.error(setting.line, `"${setting.text}" must be a whole number below 10000`);
}

const TIMED = /\((\d{1,3}) ?min(?:s|utes?)?\.?\)$/i;

/** Reads `plan.md`. If the course sets the length of a class, the timed sections must add up to it. */
export function readPlan(
  text: string,
  length: number | undefined,
  problems: Problems,
): PlanSection[] {
  const lines = text.split('\n');
  const headings = markdownNodes(lines, problems)
    .filter((node) => node.kind === 'heading')
    .filter(({ level, parent }) => level === 2 && !parent);
  const sections = [{ text: '', end: 0 }, ...headings].map(({ text: title, end }, i) => {
    const timed = TIMED.exec(title);
    return {
      title: title.slice(0, timed?.index).trim(),
      minutes: timed ? Number(timed[1]) : undefined,
      markdown: lines.slice(end, headings[i]?.start).join('\n').trim(),
    };
  });
  const total = sections.reduce((sum, { minutes = 0 }) => sum + minutes, 0);
  if (length !== undefined && total !== length) {
    const line = headings.findLast((each) => TIMED.test(each.text))?.end ?? 1;
    problems.error(
      line,
      `headings such as "## Lab (20 min)" add up to ${total} minutes, but a class has ${length}`,
    );
  }
  return sections.filter(({ title, markdown }) => title + markdown !== '');
}
