/** Types beside the common ones: money, addresses, what somebody made. */
import { encodeUtf8, toHex, wordTable } from '../../../lib/base/index.ts';
import { entry } from './database.ts';
import { rounded } from './decimal.ts';
import { SqlError, notSimulated, said, type SqlErrorFacts } from './errors.ts';
import { rowItems, rowText } from './lists.ts';
import type { SqlValue } from './statements.ts';
import type { Work } from './work.ts';

type Coerce = (value: SqlValue, type: string, work: Work, from?: SqlErrorFacts) => SqlValue;
type Read = (text: string, wrong: () => SqlError) => string;

const uuid: Read = (text, wrong) => {
  const hex = text.replace(/[{}-]/g, '').toLowerCase();
  if (!/^[0-9a-f]{32}$/.test(hex)) throw wrong();
  return hex.replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, '$1-$2-$3-$4-$5');
};

/** `-$1,234.50` */
export function moneyText(value: string | number): string {
  const [whole = '', cents = ''] = rounded(value, 2).replace('-', '').split('.');
  const isMinus = String(value).startsWith('-') && /[1-9]/.test(whole + cents);
  return `${isMinus ? '-' : ''}$${whole.replace(/\B(?=(\d{3})+$)/g, ',')}.${cents}`;
}
export const moneyNumber = (text: string) => text.replace(/[$,\s]/g, '');

const money: Read = (text, wrong) => {
  const number = moneyNumber(text).replace(/^\((.*)\)$/, '-$1');
  if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(number)) throw wrong();
  return moneyText(number);
};

const address: Read = (text, wrong) => {
  const found = /^(\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f:]*:[0-9a-f:]*)(?:\/(\d{1,3}))?$/i.exec(
    text.trim(),
  );
  if (!found) throw wrong();
  const isNew = found[1]!.includes(':');
  const isOdd = !isNew && found[1]!.split('.').some((part) => Number(part) > 255);
  const all = isNew ? 128 : 32;
  const bits = Number(found[2] ?? (isNew ? 128 : 32));
  if (isOdd || bits > all) throw wrong();
  const own = isNew ? found[1]!.toLowerCase() : found[1]!.split('.').map(Number).join('.');
  return bits === all ? own : `${own}/${bits}`;
};

const net: Read = (text, wrong) => {
  const own = address(text, wrong);
  const whole = own.includes('/') ? own : `${own}/${own.includes(':') ? 128 : 32}`;
  if (own.includes(':')) return whole;
  const [number, bits] = addressNumber(whole);
  if (number % 2 ** (32 - bits) !== 0)
    throw said('22P02', `invalid cidr value: "${text}"`, {
      detail: 'Value has bits set to right of mask.',
    });
  return whole;
};

export function addressNumber(text: string): readonly [number: number, bits: number] {
  const [own = '', bits = '32'] = text.split('/');
  return [own.split('.').reduce((sum, part) => sum * 256 + Number(part), 0), Number(bits)];
}

const mac: Read = (text, wrong) => {
  const hex = text.toLowerCase().replace(/[:.-]/g, '');
  if (!/^[0-9a-f]{12}$/.test(hex)) throw wrong();
  return hex.match(/../g)!.join(':');
};

/** `\x616263`; other text stands for its bytes. */
const bytes: Read = (text) => {
  if (/^\\x([0-9a-f]{2})*$/i.test(text)) return text.toLowerCase();
  return `\\x${toHex(encodeUtf8(text.replaceAll('\\\\', '\\')))}`;
};

const bare: Read = (text) => text.replace(/^public\./, '');

const READERS: Readonly<Record<string, Read>> = wordTable({
  uuid,
  money,
  inet: address,
  cidr: net,
  macaddr: mac,
  bytea: bytes,
  regclass: bare,
  regtype: bare,
  regproc: bare,
  regrole: bare,
  regnamespace: bare,
  record: (text) => text,
  void: (text) => text,
  '"char"': (text) => text.slice(0, 1),
});
export const isOtherType = (type: string) => Object.hasOwn(READERS, type);

export function otherOf(
  text: string,
  type: string,
  work: Work,
  facts: SqlErrorFacts,
  coerce: Coerce,
): SqlValue {
  if (isOtherType(type)) return READERS[type]!(text, () => new SqlError('bad-value', text, facts));
  if (/^bit( varying)?(\(|$)/.test(type)) return bits(text, type);
  const { enums, types } = work.database;
  const labels = entry(enums, type);
  if (labels) {
    if (labels.includes(text)) return text;
    throw said('22P02', `invalid input value for enum ${type}: "${text}"`, { at: facts.at });
  }
  let made = entry(types, type);
  if (!made) throw said('42704', `type "${type}" does not exist`, { at: facts.at });
  if (made.kind === 'domain') {
    let { type: base } = made;
    // Of a domain of a domain the innermost counts.
    for (made = entry(types, base); made?.kind === 'domain'; made = entry(types, base))
      base = made.type;
    return coerce(text, base, work, facts);
  }
  const items = rowItems(text);
  if (!/^\s*\(.*\)\s*$/s.test(text))
    throw said('22P02', `malformed record literal: "${text}"`, {
      at: facts.at,
      detail: 'Missing left parenthesis.',
    });
  return rowText(made.fields.map((field, i) => coerce(items[i] ?? null, field.type, work, facts)));
}

function bits(text: string, type: string): string {
  if (!/^[01]*$/.test(text)) throw notSimulated('bit strings with digits other than 0 and 1');
  const size = Number(/\((\d+)\)/.exec(type)?.[1] ?? (type === 'bit' ? 1 : Infinity));
  if (!type.startsWith('bit varying') && text.length !== size)
    throw said('22026', `bit string length ${text.length} does not match type ${type}`);
  return text;
}
