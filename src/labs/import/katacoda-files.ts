/**
 * The ways a scenario gives its reader a file: by sending it to the editor or by offering it to copy.
 * Untranslated: its messages are for lab authors.
 */
import { pathIn } from './folders.ts';
import type { LabText } from './lab-text.ts';
import { fileAskedFor, suits, conventionalName } from './shown-file.ts';

/** Handles `<pre class="file" ...>`. Returns false if the text is only for the clipboard. */
export function takeForEditor(lab: LabText, tag: string, text: string, folder: string): boolean {
  const said = (name: string) => new RegExp(`data-${name}=(["'])(.*?)\\1`).exec(tag)?.[2];
  const name = said('filename');
  const target = said('target');
  if (name === undefined || target === 'clipboard') return false;
  const path = pathIn(folder, name);
  const marker = said('marker') ?? '';
  const before = lab.files.get(path);
  if (target === 'insert' && !before?.includes(marker)) {
    lab.left.add(`the original contents of ${name}, which the scenario inserts text into`);
    return false;
  }
  let whole = text;
  if (target === 'insert') whole = before!.replace(marker, () => text.trimEnd());
  else if (target === 'append' || target === 'prepend') {
    if (before === undefined)
      lab.left.add(`the original contents of ${name}, which the scenario adds text to`);
    whole = target === 'append' ? `${before ?? ''}\n${text}` : `${text.trimEnd()}\n${before ?? ''}`;
  }
  lab.block(`file node1 ${path}`, whole);
  return true;
}

/**
 * Determines which file a code block should be written to, when the block has no Katacoda command marker.
 * `asked` is the prose before the block. Returns undefined if the block is only for display.
 */
export function fileOfBlock(
  lab: LabText,
  asked: string,
  text: string,
  isToCopy: boolean,
): { readonly path: string; readonly text: string } | undefined {
  const named = fileAskedFor(asked, text);
  if (named !== undefined) return namedFile(lab, named, text, asked);
  const usual = conventionalName(text);
  const { begun } = lab;
  if (begun !== undefined && suits(begun, text) && (isToCopy || usual !== undefined))
    return { path: begun, text };
  if (!isToCopy) return undefined;
  const name = fileAskedFor(asked, text, true);
  // The block may be only a fragment, so it replaces an existing file only if it looks like a whole Dockerfile
  // or Compose file.
  if (name !== undefined && (usual !== undefined || !lab.files.has(lab.pathOf(name))))
    return { path: sameFile(lab, name) ?? lab.pathOf(name), text };
  if (usual === undefined) return undefined;
  const isLike = ([, own]: [string, string]) => conventionalName(own) === usual;
  const here = [...lab.files].filter(([path]) => pathIn(path, '..') === lab.pathOf('.'));
  return { path: here.findLast(isLike)?.[0] ?? lab.pathOf(usual), text };
}

function namedFile(lab: LabText, named: string, text: string, asked: string) {
  const sentence = asked.slice(asked.lastIndexOf(named)).split('\n')[0]!;
  const start = asked.slice(0, asked.lastIndexOf(named)).split('\n').at(-1)!;
  // If the lesson asks for a change to a file, prefer an existing file with that name, because the lesson may
  // give the wrong directory.
  const isChanged = /\b(add|modify|change|edit)\b/i.test(start);
  const path = (isChanged ? sameFile(lab, named) : undefined) ?? lab.pathOf(named);
  const isAnnotated = /\bremove\b.*\bcomments\b/i.test(sentence);
  return { path, text: isAnnotated ? text.replace(/(?<=\S) +# .*/g, '') : text };
}

/**
 * Corrects a path whose directory the lesson got wrong. If `named` doesn't exist, returns the known file with
 * the same name, provided that there is only one.
 */
function sameFile(lab: LabText, named: string): string | undefined {
  if (!named.includes('/') || lab.files.has(lab.pathOf(named))) return undefined;
  const ending = (end: string) => [...lab.files.keys()].filter((path) => path.endsWith(end));
  return [ending(`/${named}`), ending(named.slice(named.lastIndexOf('/')))].find(
    (paths) => paths.length === 1,
  )?.[0];
}
