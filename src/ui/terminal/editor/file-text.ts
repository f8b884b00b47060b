/** Conversion between a file's bytes and the editor's text. It changes no byte that the user didn't edit. */
import { t } from '../../../i18n/index.ts';
import { decodeTextFile } from '../../../labs/files/index.ts';
import { encodeUtf8 } from '../../../lib/base/index.ts';

export interface FileText {
  readonly text: string;
  readonly hasBom: boolean;
  /** Every line ends with CRLF. With mixed endings, the text keeps its carriage returns. */
  readonly isCrlf: boolean;
  /** Why the file can't be edited. */
  readonly readOnly?: string;
}

const BOM = '\ufeff';
const PLAIN = { hasBom: false, isCrlf: false };
const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

function utf8Of(data: Uint8Array): string | undefined {
  try {
    return UTF8.decode(data);
  } catch {
    return undefined;
  }
}

export function textOf(data: Uint8Array): FileText {
  const whole = utf8Of(data);
  if (whole === undefined || whole.includes('\0')) {
    const text = decodeTextFile(data).replaceAll('\r\n', '\n');
    return text.includes('\0')
      ? { ...PLAIN, text: '', readOnly: t`This isn’t a text file. You can download it.` }
      : {
          ...PLAIN,
          text,
          readOnly: t`Read-only: this file isn’t UTF-8, so saving would damage it.`,
        };
  }
  const hasBom = whole.startsWith(BOM);
  const isCrlf = whole.includes('\r\n') && !/(?<!\r)\n/.test(whole);
  const text = whole.slice(Number(hasBom));
  return { text: isCrlf ? text.replaceAll('\r\n', '\n') : text, hasBom, isCrlf };
}

/** The bytes of a new text for that file. */
export const bytesOf = (text: string, { hasBom, isCrlf }: FileText): Uint8Array =>
  encodeUtf8((hasBom ? BOM : '') + (isCrlf ? text.replaceAll('\n', '\r\n') : text));
