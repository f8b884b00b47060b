import { expect, test } from 'vitest';
import { parseTraefikRule } from './rule.ts';

const request = {
  method: 'GET',
  target: '/api/7?x=1',
  headers: { host: 'a.example:80' },
  peer: { address: '10.0.1.5' },
};

function result(rule: string, syntax: 2 | 3 = 3) {
  const parsed = parseTraefikRule(rule, syntax);
  return typeof parsed === 'string' ? parsed : parsed(request);
}

test.each([
  [3, 'Host(`b`) || Host(`a.example`) && !Path(`/`)', true],
  [3, '(Host(`b`) || Host(`a.example`)) && Path(`/`)', false],
  [3, 'HostRegexp(`^[a-z]+\\.example$`) && PathRegexp(`/\\d+$`)', true],
  [3, 'HostRegexp(`{name:.+}.example`)', false],
  [3, 'Query(`x`, `1`) && ClientIP(`10.0.0.0/16`) && method(`get`)', true],
  [3, 'ClientIP(`10.0.0.0/24`)', false],
  [2, 'Host(`b`, `a.example`) && Query(`x=1`)', true],
  [2, 'HostRegexp(`{name:[a-z]{1,3}}.example`) && Path(`/api/{id}`)', true],
  [2, 'HostRegexp(`.+`)', false],
] as const)('in version %i, %s is %s', (syntax, rule, wanted) => {
  expect(result(rule, syntax)).toBe(wanted);
});

/** The messages of Traefik 2.11.2 and 3.7.1. */
test.each([
  [3, 'Host(`a`,`b`)', 'Host: unexpected number of parameters; got 2, expected one of [1]'],
  [3, 'Headers(`a`,`b`)', 'parsing rule Headers(`a`,`b`): unsupported function: Headers'],
  [2, 'Header(`a`,`b`)', 'error while parsing rule Header(`a`,`b`): unsupported function: Header'],
  [3, 'pathPrefix(`/`)', 'unsupported function: pathPrefix'],
  [3, "Host('abc')", '1:6: illegal rune literal'],
  [3, 'Host(abc.test)', 'abc.test is not defined'],
  [3, 'Host()', 'error while checking rule Host: no args for matcher Host'],
  [3, 'Host:a.test', "1:5: expected 'EOF', found ':'"],
  [3, 'Host(`a`', "1:9: missing ',' before newline in argument list"],
  [3, 'Host(`a`) & Path(`/`)', '& is not supported'],
  [3, 'PathPrefix(`api`)', `path "api" does not start with a '/'`],
  [2, 'PathPrefix(`api`)', 'mux: path must start with a slash, got "api"'],
  [3, 'HostRegexp(`*.x`)', 'error parsing regexp: missing argument to repetition operator: `*`'],
] as const)('version %i refuses %s', (syntax, rule, error) => {
  expect(result(rule, syntax)).toContain(error);
});

test('long rules work, and deep ones are refused', () => {
  expect(result(`Host(\`a.example\`)${' && PathPrefix(`/api`)'.repeat(50_000)}`)).toBe(true);
  expect(result(`${'!'.repeat(100)}PathPrefix(\`/api\`)`)).toBe(true);
  for (const deep of ['!', '(']) expect(result(deep.repeat(50_000))).toContain('nesting');
});

test('every prefix of a rule gives a result or an error', () => {
  const rule =
    '!(Host(`a`, "b\\"") || HostRegexp(`{a:(?P<n>[x)}`)) && Query(`a`) && ClientIP(`::1`)';
  for (let end = 0; end <= rule.length; end++)
    for (const syntax of [2, 3] as const) expect(result(rule.slice(0, end), syntax)).toBeDefined();
});
