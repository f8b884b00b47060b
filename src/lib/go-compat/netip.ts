/** Validation of addresses and prefixes, with the error messages of Go's `net/netip` package. */
import { goQuote } from './quote.ts';

const at = (problem: string, rest: string) => `${problem} (at ${goQuote(rest)})`;

function ipv4Problem(text: string): string | undefined {
  let rest = text;
  for (let field = 1; ; field++) {
    const digits = /^\d*/.exec(rest)![0];
    if (/^0\d/.test(digits)) return 'IPv4 field has octet with leading zero';
    if (Number(digits) > 255) return 'IPv4 field has value >255';
    rest = rest.slice(digits.length);
    if (rest === '') return field < 4 ? 'IPv4 address too short' : undefined;
    if (rest[0] !== '.') return at('unexpected character', rest);
    if (digits === '' || rest === '.') return at('IPv4 field must have at least one digit', rest);
    if (field === 4) return 'IPv4 address too long';
    rest = rest.slice(1);
  }
}

function ipv6Problem(text: string): string | undefined {
  let hasGap = text.startsWith('::');
  let rest = text.replace(/^::|%.+/g, '');
  let fields = 0;
  while (rest !== '') {
    if (fields === 8) return at('trailing garbage after address', rest);
    const digits = /^[\da-f]*/i.exec(rest)![0];
    if (digits.length > 4) return at('each group must have 4 or less digits', rest);
    if (digits === '') return at('each colon-separated field must have at least one digit', rest);
    if (rest[digits.length] === '.') {
      if (hasGap ? fields < 6 : fields === 6) return ipv4Problem(rest);
      return at('embedded IPv4 address must replace the final 2 fields of the address', rest);
    }
    fields++;
    rest = rest.slice(digits.length);
    if (/^[^:]/.test(rest)) return at('unexpected character, want colon', rest);
    if (rest === ':') return at('colon must be followed by more characters', rest);
    if (hasGap && rest.startsWith('::')) return at('multiple :: in address', rest.slice(1));
    hasGap ||= rest.startsWith('::');
    rest = rest.replace(/^::?/, '');
  }
  if (fields < 8) return hasGap ? undefined : 'address string too short';
  return hasGap ? 'the :: must expand to at least one field of zeros' : undefined;
}

/** The error of `netip.ParseAddr`; undefined for a valid address. */
export function addrError(text: string): string | undefined {
  const separator = /[.:]/.exec(text)?.[0];
  const check = separator === '.' ? ipv4Problem : ipv6Problem;
  const problem = separator ? check(text) : 'unable to parse IP';
  return problem && `ParseAddr(${goQuote(text)}): ${problem}`;
}

function prefixProblem(text: string): string | undefined {
  const [, address, bits = ''] = /^(.*)\/(.*)$/s.exec(text) ?? [];
  if (address === undefined) return "no '/'";
  const error = addrError(address);
  if (error) return error;
  if (!/^(0|[1-9]\d*)$/.test(bits)) return `bad bits after slash: ${goQuote(bits)}`;
  const longest = address.includes(':') ? 128 : 32;
  return Number(bits) > longest ? 'prefix length out of range' : undefined;
}

/** The error of `netip.ParsePrefix`; undefined for a valid prefix. */
export function prefixError(text: string): string | undefined {
  const problem = prefixProblem(text);
  return problem && `netip.ParsePrefix(${goQuote(text)}): ${problem}`;
}
