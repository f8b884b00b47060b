/** `s`: replaces a match with text that may contain `&`, `\1` and GNU's case conversions. */
import { checkedLength } from '../../../shell/index.ts';
import type { LinearRegExp } from '../../../../lib/base/index.ts';
import type { Substitution } from './script.ts';

/** Applies a substitution and returns the new text, or undefined if nothing was replaced. */
export function replaceIn(
  text: string,
  regex: LinearRegExp,
  how: Substitution,
  busybox: boolean,
): string | undefined {
  let out = '';
  let from = 0;
  let count = 0;
  let lastEnd = -1;
  let done = false;
  regex.lastIndex = 0;
  for (let found = regex.exec(text); found; found = regex.exec(text)) {
    const end = found.index + found[0].length;
    // An empty match directly after the previous match is skipped.
    if (end > found.index || found.index !== lastEnd) {
      count++;
      if (count >= how.nth) {
        out += text.slice(from, found.index) + fill(how.replacement, found, busybox);
        checkedLength(out.length);
        from = end;
        done = true;
        if (!how.all) break;
      }
    }
    lastEnd = end;
    if (end === found.index) regex.lastIndex = end + (text.codePointAt(end)! > 0xffff ? 2 : 1);
    if (regex.lastIndex > text.length) break;
  }
  return done ? out + text.slice(from) : undefined;
}

function fill(replacement: string, groups: RegExpExecArray, busybox: boolean): string {
  let out = '';
  let mode = '';
  let once = '';
  const put = (text: string) => {
    let t = mode === 'U' ? text.toUpperCase() : mode === 'L' ? text.toLowerCase() : text;
    if (once !== '' && t !== '') {
      t = (once === 'u' ? t[0]!.toUpperCase() : t[0]!.toLowerCase()) + t.slice(1);
      once = '';
    }
    out += t;
  };
  for (let i = 0; i < replacement.length; i++) {
    const ch = replacement[i]!;
    if (ch !== '\\') {
      put(ch === '&' ? groups[0] : ch);
      continue;
    }
    const next = replacement[++i] ?? '';
    const code = busybox
      ? null
      : /^(?:x([0-9a-fA-F]{2})|o([0-7]{3})|d(\d{3}))/.exec(replacement.slice(i));
    if (/[0-9]/.test(next)) put(groups[Number(next)] ?? '');
    else if (code) {
      put(
        String.fromCharCode(
          parseInt(code[1] ?? code[2] ?? code[3]!, code[1] ? 16 : code[2] ? 8 : 10),
        ),
      );
      i += code[0].length - 1;
    } else if (next === 'n') put('\n');
    else if (next === 't') put('\t');
    else if (next === 'r') put('\r');
    // BusyBox does not support case conversions.
    else if (busybox) put(next);
    else if (next === 'U' || next === 'L') mode = next;
    else if (next === 'E') mode = '';
    else if (next === 'u' || next === 'l') once = next;
    else put(next);
  }
  return out;
}
