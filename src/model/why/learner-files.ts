/** Two rules for all advice: it never repeats the learner's files, and never puts a secret into an image. */
import { inEnglish } from '../../i18n/index.ts';
import { baseOf } from '../../lib/go-compat/index.ts';
import { isSecretFileName, isSecretName } from '../secrets/index.ts';
import type { Edit, Fix, Link } from './chain.ts';
import type { Finding } from './finding.ts';
import { wordsOf } from './history/change.ts';
import { copyOf } from './host/fixes.ts';
import type { Inquiry } from './inquiry.ts';
import { dockerfileOf, indentOf, instructionOf, linesOf, type Place } from './settings.ts';
import { factText, type Fact } from './words.ts';

export async function withinFiles(q: Inquiry, finding: Finding): Promise<Finding> {
  const links = await Promise.all(finding.links.map((link) => unlessFollowed(q, link)));
  const fixes: Fix[] = [];
  for (const fix of finding.fixes) {
    const files = await Promise.all(fix.edits.map(({ node, path }) => linesOf(q, node, path)));
    if (fix.edits.some((edit, i) => addsSecret(edit, files[i]!))) continue;
    // The commands may still help, if the edit was made but never applied.
    const isMove = fix.edits.some(({ after }) => after.length === 0);
    const edits = fix.edits.filter((edit, i) => isMove || !isMade(edit, files[i]!));
    if (edits.length + fix.commands.length > 0) fixes.push({ ...fix, edits });
  }
  const isCause = finding.isCause && links.at(-1)?.fact.kind !== 'advice-followed';
  return { ...finding, links, fixes, isCause };
}

const lacking = (lines: readonly string[], others: readonly string[]) =>
  lines.filter((text) => !others.includes(text));

export const secretMountsIn = (lines: readonly Place[]) =>
  lines
    .flatMap(({ text }) => text.match(/(?<=--mount=)\S*type=secret\S*/g) ?? [])
    .map((mount) => {
      const path = /\b(?:target|dst|destination)=([^,]+)/.exec(mount)?.[1];
      const id = /\bid=([^,]+)/.exec(mount)?.[1] ?? baseOf(path ?? '');
      return { id, target: path ?? `/run/secrets/${id}` };
    });

function addsSecret({ node, path, line, before, after }: Edit, file: readonly Place[]): boolean {
  const isSecret = (name = '') =>
    isSecretFileName(name) ||
    name.startsWith('/run/secrets/') ||
    secretMountsIn(file).some(({ id, target }) => name === target || baseOf(name) === id);
  const added = lacking(after, before);
  if (path.endsWith('.dockerignore'))
    return [...added, ...lacking(before, after)].some((text) =>
      isSecret(text.replace('!', '').trim()),
    );
  return added.some((text) => {
    const { sources = [], target } = copyOf({ node, path, line, text }) ?? {};
    const variable = /^\s*(?:ENV|ARG)\s+(\w+)/i.exec(text)?.[1];
    return variable ? isSecretName(variable) : [...sources, target].some(isSecret);
  });
}

/** Whether an edit only adds lines that its stage already runs, or that its block already has. */
function isMade({ line, before, after }: Edit, file: readonly Place[]): boolean {
  const added = lacking(after, before);
  if (!added[0] || lacking(before, after).length > 0) return String(before) === String(after);
  const stage = file.slice(0, line).findLastIndex((place) => instructionOf(place) === 'FROM');
  const isOutside = (place: Place) =>
    /\S/.test(place.text) && indentOf(place).length < added[0]!.search(/\S/);
  const start = stage >= 0 ? stage : file.slice(0, line).findLastIndex(isOutside);
  const end = stage >= 0 ? line : file.find((place) => place.line > line && isOutside(place))?.line;
  // These two can be needed again after another of their kind.
  const scope = file
    .slice(start + 1, end)
    .filter((place) => !/^(USER|WORKDIR)$/.test(instructionOf(place)));
  return added.every((text) => scope.some((place) => place.text.trimEnd() === text.trimEnd()));
}

/** Replaces a sentence that says to add a line which the container's Dockerfile has. */
async function unlessFollowed(q: Inquiry, link: Link<Fact>): Promise<Link<Fact>> {
  const { node = '', name } = link.about ?? {};
  const text = /\bAdd `([^`]+)`/.exec(inEnglish(() => factText(link)))?.[1];
  const listed =
    text && (await q.containers(node)).find(({ Names }) => `${Names[0]}.`.startsWith(`/${name}.`));
  const container = listed && (await q.container(node, listed.Id));
  if (!container) return link;
  const words = wordsOf(text.replace(/^RUN /, ''));
  const lines = await dockerfileOf(q, container);
  const place = lines
    .slice(lines.findLastIndex((each) => instructionOf(each) === 'FROM'))
    .find((each) => !/^\s*#/.test(each.text) && lacking(words, wordsOf(each.text)).length === 0);
  return place
    ? { ...link, fact: { kind: 'advice-followed', text, path: place.path, line: place.line } }
    : link;
}
