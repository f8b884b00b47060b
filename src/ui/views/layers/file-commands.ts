/** The commands that read and change a file in a container. Untranslated: its strings are shell syntax. */
import { singleQuote } from '../../../lib/base/index.ts';
import { answerOf, resolvePath, type Image, type Overlay } from './overlay.ts';

export type FileAction = 'read' | 'append' | 'edit' | 'chmod' | 'delete';

export interface FileFacts {
  readonly path: string;
  readonly mode: number;
  readonly isDirectory: boolean;
  /** Undefined for a binary or large file. For an edit, it is the new text. */
  readonly text: string | undefined;
}

/** An edit is typed as one line, so its text must be short. */
export const MAX_EDITED = 2000;

// oxlint-disable-next-line no-control-regex -- a terminal would take these as keys
const CONTROL = /[\x00-\x1f\x7f]/g;
const octal = (character: string) => character.charCodeAt(0).toString(8).padStart(3, '0');
const word = (text: string) => (/^[\w./:@+-]+$/.test(text) ? text : singleQuote(text));
const typed = (text: string) =>
  word(text).replace(CONTROL, (c) => (c === '\n' ? c : `'"$(printf '\\${octal(c)}')"'`));

function argvOf(action: FileAction, { path, mode, isDirectory, text }: FileFacts): string[] {
  if (action === 'append') return ['sh', '-c', `echo >> ${word(path)}`];
  if (action === 'edit') return ['tee', path];
  if (action === 'chmod') return ['chmod', mode & 0o020 ? 'g-w' : 'g+w', path];
  if (action === 'delete') return isDirectory ? ['rm', '-r', path] : ['rm', path];
  if (isDirectory) return ['ls', path];
  if (text === undefined) return ['od', '-c', '-N', '32', path];
  return [text.length > MAX_EDITED ? 'head' : 'cat', path];
}

export function commandOf(action: FileAction, container: string, file: FileFacts): string {
  const words = [container, ...argvOf(action, file)].map(typed).join(' ');
  if (action !== 'edit') return `docker exec ${words}`;
  const escaped = (file.text ?? '')
    .replaceAll('\\', '\\\\')
    .replace(CONTROL, (c) => (c === '\n' ? '\\n' : `\\0${octal(c)}`));
  return `printf %b ${singleQuote(escaped)} | docker exec -i ${words}`;
}

const PATH = ['/bin', '/usr/bin', '/usr/local/bin', '/sbin', '/usr/sbin', '/busybox'];

/** The program that an action needs, if the container doesn't have it. */
export function missingTool(image: Image, overlay: Overlay, action: FileAction, file: FileFacts) {
  const tool = argvOf(action, file)[0]!;
  const answers = PATH.map((at) => answerOf(image, overlay, resolvePath(image, `${at}/${tool}`)));
  return answers.every(({ kind }) => kind === 'missing' || kind === 'whiteout') ? tool : undefined;
}

/** The command that provides a running container. `-it` keeps an image's default shell from exiting. */
export function startCommand(image: string, overlay: Overlay | undefined): string {
  if (!overlay) return `docker run -dit ${image}`;
  return `docker ${overlay.state === 'paused' ? 'unpause' : 'start'} ${overlay.fullName}`;
}
