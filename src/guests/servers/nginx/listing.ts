/** `autoindex`: what lies in a folder, as `ngx_http_autoindex_module.c` writes it. */
import { encodeUtf8, MONTH_NAMES } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';

const NAME_WIDTH = 50;
const escaped = (text: string) =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

function sizeText(bytes: number): string {
  const scaled = (unit: number, letter: string) =>
    `${String(Math.round(bytes / unit)).padStart(6)}${letter}`;
  if (bytes >= 1024 ** 3) return scaled(1024 ** 3, 'G');
  if (bytes >= 1024 ** 2) return scaled(1024 ** 2, 'M');
  return bytes > 9999 ? scaled(1024, 'K') : String(bytes).padStart(7);
}

function timeText(us: number): string {
  const iso = new Date(Math.floor(us / 1000)).toISOString();
  const month = MONTH_NAMES[Number(iso.slice(5, 7)) - 1]!;
  return `${iso.slice(8, 10)}-${month}-${iso.slice(0, 4)} ${iso.slice(11, 16)}`;
}

export function* folderPage(
  folder: string,
  uri: string,
  sizes: 'exact' | 'rounded',
): Sys<Uint8Array> {
  const lines: { readonly isFolder: boolean; readonly name: string; readonly line: string }[] = [];
  for (const { name } of yield* sys.readdir(folder)) {
    if (name.startsWith('.')) continue;
    const stat = yield* sys.stat(`${folder}/${name}`);
    const isFolder = stat.type === 'dir';
    const mark = isFolder ? '/' : '';
    const isLong = name.length > NAME_WIDTH;
    const shown = isLong
      ? `${escaped(name.slice(0, NAME_WIDTH - 3))}..&gt;</a>`
      : `${escaped(name)}${name.length < NAME_WIDTH ? mark : ''}</a>` +
        ' '.repeat(Math.max(0, NAME_WIDTH - name.length - mark.length));
    const size =
      sizes === 'exact'
        ? (isFolder ? '-' : String(stat.size)).padStart(19)
        : isFolder
          ? '      -'
          : sizeText(stat.size);
    const line = `<a href="${encodeURIComponent(name)}${mark}">${shown} ${timeText(stat.mtimeUs)} ${size}\r\n`;
    lines.push({ isFolder, name, line });
  }
  // Folders come first.
  lines.sort((a, b) =>
    a.isFolder === b.isFolder ? compareText(a.name, b.name) : a.isFolder ? -1 : 1,
  );
  const title = `Index of ${escaped(uri)}`;
  return encodeUtf8(
    `<html>\r\n<head><title>${title}</title></head>\r\n<body>\r\n<h1>${title}</h1><hr><pre>` +
      `<a href="../">../</a>\r\n${lines.map(({ line }) => line).join('')}</pre><hr></body>\r\n</html>\r\n`,
  );
}
