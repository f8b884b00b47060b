/** Parser for the short volume syntax, `SOURCE:TARGET:OPTIONS` (compose-go: format). */
import { ValueError } from '../../value-error.ts';
import { dictOf, type TreeDict } from './tree.ts';

const PROPAGATIONS = ['rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave'];
const isLetter = (text: string) => /^\p{L}$/u.test(text);

/** Splits at colons, except those in a Windows drive or inside `${...}`. */
function sections(spec: string): string[] {
  const found: string[] = [];
  let own = '';
  let depth = 0;
  const chars = [...spec];
  for (const [at, ch] of chars.entries()) {
    if (ch === '$' && chars[at + 1] === '{') depth++;
    else if (ch === '}' && depth > 0) depth--;
    else if (ch === ':' && depth === 0 && !isLetter(own)) {
      found.push(own);
      own = '';
      continue;
    }
    own += ch;
  }
  return [...found, own];
}

export function isFilePath(source: string): boolean {
  return /^[./~]/.test(source) || source.startsWith('\\\\') || /^\p{L}:/u.test(source);
}

export function parseVolumeSpec(spec: string): TreeDict {
  if (spec === '') throw new ValueError('invalid empty volume spec');
  if (spec.length <= 2) return dictOf({ type: 'volume', target: spec });
  const parts = sections(spec);
  const refuse = (why: string) => new ValueError(`invalid spec: ${spec}: ${why}`);
  if (parts.slice(0, 3).includes('')) throw refuse('empty section between colons');
  if (parts.length > 3) throw refuse('too many colons');
  const [first, second, options = ''] = parts as [string, string?, string?];
  const source = second === undefined ? '' : first;
  const volume = dictOf({
    type: isFilePath(source) ? 'bind' : 'volume',
    ...(source === '' ? {} : { source }),
    target: second ?? first,
  });
  const bind = dictOf({});
  const own = dictOf({});
  for (const option of options.split(',')) {
    if (option === 'ro') volume['read_only'] = true;
    else if (option === 'rw') delete volume['read_only'];
    else if (option === 'nocopy') own['nocopy'] = true;
    else if (option === 'z' || option === 'Z') bind['selinux'] = option;
    else if (PROPAGATIONS.includes(option)) bind['propagation'] = option;
  }
  if (volume['type'] === 'bind') bind['create_host_path'] = true;
  if (volume['type'] === 'bind' || Object.keys(bind).length > 0) volume['bind'] = bind;
  if (volume['type'] === 'volume' || Object.keys(own).length > 0) volume['volume'] = own;
  return volume;
}
