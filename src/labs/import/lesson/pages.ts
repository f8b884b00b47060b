/** The pages of a Markdown lesson: telling them from labs, and their front matter. */
import { settingValue } from '../../format/setting-value.ts';
import { namesOf } from '../../format/vocabulary.ts';
import { fenceInfos } from '../markdown.ts';
import { textWithoutTemplateComments, withoutTemplateComments } from './comments.ts';
import { JSON_FRONT_MATTER } from './settings.ts';

export interface Page {
  readonly file: string;
  readonly title: string | undefined;
  /** The position that the front matter gives the page among its siblings. */
  readonly weight: number;
  /** The front matter's plain values, by name, however deeply nested. */
  readonly settings: ReadonlyMap<string, string>;
  /** Front matter and template comments are blanked, so that line numbers stay those of the file. */
  readonly lines: readonly string[];
}

/** Site generators use these names too, so they don't make a file a lab. */
const COMMON_SETTINGS = ['title', 'summary', 'keywords', 'path', 'type', 'format', 'source'];
const SETTINGS = namesOf('setting').filter((name) => !COMMON_SETTINGS.includes(name));
const OWN_SETTING = new RegExp(
  String.raw`^ *(?:(?:${SETTINGS.join('|')}) *:|format *:[ "']*\d|type *:[ "']*demo\b)`,
  'im',
);
const BLOCKS = [...namesOf('block'), ...namesOf('talkBlock')].join('|');
const OWN_BLOCK = new RegExp(String.raw`^(?:${BLOCKS}|\w+ node\d+)(?!\S)`, 'i');
const FRONT_MATTER =
  /^\s*(?:<!--[^>]*>\s*)*(---|\+\+\+)[ \t]*[\r\n]\s*(?:#.*[\r\n]\s*)*[\w-]+ *[:=][^]*?[\r\n] *\1[ \t]*$/my;

const frontMatterOf = (text: string): string => new RegExp(FRONT_MATTER).exec(text)?.[0] ?? '';

/** Whether a text uses any of Drydock's blocks or settings. */
export const hasLabSyntax = (text: string): boolean =>
  fenceInfos(text).some((info) => OWN_BLOCK.test(info)) || OWN_SETTING.test(frontMatterOf(text));

/** A page without its template comments. A lab has none, because no site generator reads it. */
export const publishedText = (text: string): string =>
  hasLabSyntax(text) ? text : textWithoutTemplateComments(text);

export function pageOf(file: string, written: string): Page {
  // Pasted text brings no-break spaces from web pages, and color codes from terminals.
  const text = written.replace(/[\u00a0\u202f]/g, ' ').replace(/\u001b\[[\d;]*m/g, '');
  const json = new RegExp(JSON_FRONT_MATTER).exec(text)?.[0];
  const { length } = json ?? frontMatterOf(text);
  // As lines of YAML, which have the same forms as the other kinds.
  const head =
    json?.replace(/[{,]\s*"([\w-]+)"\s*:/g, '\n$1:').replace(/\s*\}\s*$/, '') ??
    text.slice(0, length);
  const title = /^title *[:=](.*)/im.exec(head)?.[1] ?? '';
  const weight = /^ *(?:weight|sidebar_position|nav_order|order) *[:=] *(-?\d+)/m.exec(head)?.[1];
  const settings = [...head.matchAll(/^ *([\w-]+) *[:=] *["']?([\w.:/@+-]+)["']? *$/gm)];
  return {
    file,
    title: settingValue(title, 'name', () => undefined).replace(/^[|>]-?$/, '') || undefined,
    weight: Number(weight ?? Number.MAX_SAFE_INTEGER),
    settings: new Map(settings.map(([, name, value]) => [name!, value!])),
    lines: withoutTemplateComments(
      (text.slice(0, length).replace(/[^\n]/g, '') + text.slice(length)).split('\n'),
    ),
  };
}
