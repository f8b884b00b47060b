/** The ways in which a scenario gives its reader a file: for the editor to take, or to be copied. */
import { pathIn } from './folders';
import type { LabText } from './lab-text';
import { fileAskedFor, suits, usualName } from './shown-file';

/** `<pre class="file" ...>`. False where it is only for the clipboard. */
export function takeForEditor(lab: LabText, tag: string, text: string, folder: string): boolean {
  const said = (name: string) => new RegExp(`data-${name}=(["'])(.*?)\\1`).exec(tag)?.[2];
  const [name, target] = [said('filename'), said('target')];
  if (name === undefined || target === 'clipboard') return false;
  const path = pathIn(folder, name);
  const marker = said('marker') ?? '';
  const before = lab.files.get(path);
  if (target === 'insert' && !before?.includes(marker)) {
    lab.left.add(`what ${name} holds before texts are put into it`);
    return false;
  }
  let whole = text;
  if (target === 'insert') whole = before!.replace(marker, () => text.trimEnd());
  else if (target === 'append' || target === 'prepend') {
    if (before === undefined) lab.left.add(`what ${name} holds before texts are appended to it`);
    whole = target === 'append' ? `${before ?? ''}\n${text}` : `${text.trimEnd()}\n${before ?? ''}`;
  }
  lab.block(`file node1 ${path}`, whole);
  return true;
}

/** Of a block without a command's mark, below the prose `asked`. Undefined where it is only to be read. */
export function fileOfBlock(
  lab: LabText,
  asked: string,
  text: string,
  isToCopy: boolean,
): { readonly path: string; readonly text: string } | undefined {
  const named = fileAskedFor(asked, text);
  if (named !== undefined) return namedFile(lab, named, text, asked);
  const usual = usualName(text);
  const { begun } = lab;
  if (begun !== undefined && suits(begun, text) && (isToCopy || usual !== undefined))
    return { path: begun, text };
  if (!isToCopy) return undefined;
  const name = fileAskedFor(asked, text, true);
  // Without the words one cannot tell a piece of a file from the whole.
  if (name !== undefined && (usual !== undefined || !lab.files.has(lab.pathOf(name))))
    return { path: sameFile(lab, name) ?? lab.pathOf(name), text };
  if (usual === undefined) return undefined;
  const isLike = ([, own]: [string, string]) => usualName(own) === usual;
  const here = [...lab.files].filter(([path]) => pathIn(path, '..') === lab.pathOf('.'));
  return { path: here.findLast(isLike)?.[0] ?? lab.pathOf(usual), text };
}

function namedFile(lab: LabText, named: string, text: string, asked: string) {
  const sentence = asked.slice(asked.lastIndexOf(named)).split('\n')[0]!;
  const start = asked.slice(0, asked.lastIndexOf(named)).split('\n').at(-1)!;
  // One can only change a file that is there: a text that goes on with one may slip in its folder.
  const isChanged = /\b(add|modify|change|edit)\b/i.test(start);
  const path = (isChanged ? sameFile(lab, named) : undefined) ?? lab.pathOf(named);
  const isAnnotated = /\bremove\b.*\bcomments\b/i.test(sentence);
  return { path, text: isAnnotated ? text.replace(/(?<=\S) +# .*/g, '') : text };
}

/** The one file of that name that is there, where the text names a folder that has none. */
function sameFile(lab: LabText, named: string): string | undefined {
  if (!named.includes('/') || lab.files.has(lab.pathOf(named))) return undefined;
  const ending = (end: string) => [...lab.files.keys()].filter((path) => path.endsWith(end));
  return [ending(`/${named}`), ending(named.slice(named.lastIndexOf('/')))].find(
    (paths) => paths.length === 1,
  )?.[0];
}
