/**
 * Safe forms of an author's files on a site. None can run a script on the site's origin, where the browser
 * keeps the gradebook, even if it is opened directly.
 */
import { posix } from 'node:path';
import { zipSync } from 'fflate';
import { concatBytes, encodeUtf8 } from '../lib/base/index.ts';
import { decodeTextFile } from '../labs/files/index.ts';

const PICTURES = 'png apng jpg jpeg jfif gif webp avif bmp ico svg';
/** No web server sends these as a document that can have scripts. */
const TYPES = new Set(
  `${PICTURES} pdf mp3 mp4 ogg webm mov wav vtt zip tar gz tgz bundle docx pptx xlsx odt odp ods
   txt md mdx markdown po csv tsv log json ipynb yml yaml toml ini conf cfg env sql css js ts py sh go c java
   dockerfile dockerignore makefile`.split(/\s+/),
);
/** Apache also reads the extensions before the last, as in `a.html.md`. */
const INNER_TYPE = /\.(?=[a-z]*(?:htm|xht|xml|xsl|svg|php)[a-z\d]*\.)/gi;
const BYTE_ORDER_MARK = Uint8Array.of(0xef, 0xbb, 0xbf);
const SVG_ROOT = /<(?:\w+:)?svg\s((?:"[^"]*"|'[^']*'|[^"'>]){0,5000})/;
/** The attributes that give a picture its size, with the values that they can have. */
const SIZES = {
  width: /^[\d.]+(?:[a-z]{2}|%)?$/,
  height: /^[\d.]+(?:[a-z]{2}|%)?$/,
  viewBox: /^[\d\s.,e+-]+$/,
};

const typeOf = (path: string) => posix.basename(path).split('.').at(-1)!.toLowerCase();
const inertName = (path: string) => path.replace(/[^/]*$/, (name) => name.replace(INNER_TYPE, '_'));

export const isInertPicture = (path: string): boolean =>
  PICTURES.split(' ').includes(typeOf(path)) && inertName(path) === path;

/** A browser runs no script in an SVG file that another one shows as an image, whatever it contains. */
function framedSvg(bytes: Uint8Array): string {
  const root = SVG_ROOT.exec(decodeTextFile(bytes).replace(/<!--[^]*?(?:-->|$)/g, ''))?.[1] ?? '';
  const [width, height, viewBox] = Object.entries(SIZES).map(([name, allowed]) => {
    const value = new RegExp(String.raw`(?:^|\s)${name}\s*=\s*(["'])([^]*?)\1`)
      .exec(root)?.[2]
      ?.trim();
    return value && allowed.test(value) ? value : undefined;
  });
  const isFixed = [width, height].every((size) => size && !size.endsWith('%'));
  const ratio = viewBox
    ?.split(/[\s,]+/)
    .slice(2)
    .join(' ');
  const sizes = Object.entries({ width, height, viewBox: !isFixed && ratio && `0 0 ${ratio}` });
  const attributes = sizes
    .flatMap(([name, value]) => (value ? ` ${name}="${value}"` : []))
    .join('');
  const data = `data:image/svg+xml;base64,${Buffer.from(bytes).toString('base64')}`;
  return `<svg xmlns="http://www.w3.org/2000/svg"${attributes}><image width="100%" height="100%" href="${data}"/></svg>\n`;
}

/** Without a type, a browser takes a file that starts with `<` for HTML, unless it has a byte order mark. */
function unsniffable(content: string | Uint8Array): string | Uint8Array {
  const bytes = typeof content === 'string' ? encodeUtf8(content) : content;
  return bytes.find((byte) => byte > 0x20) === 0x3c
    ? concatBytes([BYTE_ORDER_MARK, bytes])
    : content;
}

/** The path and the content to serve. A file of any other type than the listed ones is put into a zip file. */
export function inertFile(
  path: string,
  content: string | Uint8Array,
): [string, string | Uint8Array] {
  const type = typeOf(path);
  if (TYPES.has(type) && type !== 'svg') return [inertName(path), unsniffable(content)];
  const bytes = typeof content === 'string' ? encodeUtf8(content) : content;
  if (type === 'svg') return [inertName(path), framedSvg(bytes)];
  const name = posix.basename(path);
  // A fixed date keeps the offline cache's version the same until the file changes.
  const zip = zipSync({ [name]: bytes }, { mtime: new Date(2000, 0, 1) });
  return [`${path.slice(0, -name.length)}${name.replaceAll('.', '_')}.zip`, zip];
}
