import * as fc from 'fast-check';
import { gzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { containsStandIn, StandIns, withoutSecrets } from './index.ts';

type Files = Record<string, string | Uint8Array>;

function protect(given: Files, standIns?: StandIns) {
  const all = Object.entries(given).map(([path, data]) => ({ path, data: Buffer.from(data) }));
  const { files, ...told } = withoutSecrets(all, standIns && { standIns });
  const data = Object.fromEntries(files.map((file) => [file.path, Buffer.from(file.data)]));
  const text = (path: string) => data[path]!.toString().replaceAll('drydock-stand-in-', '~');
  return { ...told, data, text };
}

const BODY = 'MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7';
const pem = (kind: string) => `-----BEGIN ${kind}-----\n${BODY}\n-----END ${kind}-----\n`;
const KEY = pem('RSA PRIVATE KEY');

test.each([
  ['TOKEN=hunter2 # old\r\nPORT=80\r\n', 'TOKEN=~token # old\r\nPORT=80\r\n'],
  ['\ufeffexport TOKEN = "a \\" b" # c', '\ufeffexport TOKEN = "~token" # c'],
  ["TOKEN='a\nb=c'\nA=1", "TOKEN='~token'\nA=1"],
  ['TOKEN="open\nSECRET="x y"', 'TOKEN=~token\nSECRET="~secret"'],
  ['# TOKEN=old\nTOKEN: $new', '# TOKEN=~token\nTOKEN: ~token.2'],
  ['PASS=p@ss\nURL=db://me:p%40ss@db:1/a?b=c@d', 'PASS=~pass\nURL=db://me:~pass@db:1/a?b=c@d'],
  ['A=redis://:p@ss@db\nB=db://me:a/b@db', 'A=redis://:~a@db\nB=db://me:~b@db'],
  ['A=Server=db;Password=x1;\nB=me:x2@tcp(db)/a', 'A=Server=db;Password=~a;\nB=me:~b@tcp(db)/a'],
  ['A=--requirepass hunter22\nPASS=hunter22', 'A=--requirepass ~a\nPASS=~a'],
  ['MAIN=x1\nPASS=${MAIN}', 'MAIN=~main\nPASS=${MAIN}'],
  ['# or db://me:x1@db\nMINIO_PASS=1234', '# or db://me:~comment@db\nMINIO_PASS=~minio-pass'],
  ['USER=root\nPASS=root', 'USER=root\nPASS=~pass'],
  [`CERT="${KEY}"`, `CERT="${KEY.replace(BODY, '~cert')}"`],
])('the env file %j becomes %j', (text, expected) => {
  expect(protect({ '.env': text }).text('.env')).toBe(expected);
});

test('settings and references are no secrets', () => {
  const env = `PASS=\nALLOW_EMPTY_PASSWORD=yes\nTOKEN_EXPIRE_MINUTES=30\nSSL_KEY=/run/secrets/a
    A=db://me:\${PASS}@db\nB=http://web:80/@me\nTOKEN=drydock-stand-in-pass`;
  expect(protect({ '.env': env, '.env.example': 'TOKEN=change-me' }).changed).toEqual([]);
});

test('only a value that other files contain as a word is no secret', () => {
  const env = 'A_PASS=example\nB_PASS=dev\nC_PASS=shared';
  const { text } = protect({
    '.env': env,
    'a/.env.production': env,
    'a.py': 'example, development',
  });
  expect(text('.env')).toBe('A_PASS=example\nB_PASS=~b-pass\nC_PASS=~c-pass');
  expect(text('a/.env.production')).toBe(text('.env'));
});

test("Compose's files share their stand-ins", () => {
  const { text, keys } = protect({
    'app/compose.yaml': `\ufeffservices: {a: {env_file: ../vars}}
secrets: {a: {file: pw}, b: {file: "\${DIR:-.}/url"}, c: {file: a.key}, d: {file: json}, e: {environment: E}}`,
    vars: 'PASS=x1\nE=x2',
    'app/pw': 'x1\r\n',
    'app/url': 'db://me:x1@db',
    'app/a.key': KEY,
    'app/json': '{"id": "x1"}',
  });
  expect(['vars', 'app/pw', 'app/url', 'app/a.key', 'app/json'].map(text)).toEqual([
    'PASS=~id\nE=~e',
    '~id\r\n',
    'db://me:~id@db',
    '~a-key\n',
    '{"id":"~id"}',
  ]);
  expect(keys).toEqual([]);
});

test('a value keeps its stand-in in the next folder, and another value gets another', () => {
  const standIns = new StandIns();
  const next = (env: string) => protect({ '.env': env }, standIns).text('.env');
  expect(['PASS=x1', 'TOKEN=x1', 'PASS=x2'].map(next)).toEqual([
    'PASS=~pass',
    'TOKEN=~pass',
    'PASS=~pass.2',
  ]);
});

test.each(['utf16le', 'latin1'] as const)('a file in %s keeps its encoding', (encoding) => {
  const file = (value: string) =>
    Buffer.from(`${encoding === 'latin1' ? '' : '\ufeff'}A=é\r\nPASS=${value}\r\n`, encoding);
  const { data } = protect({ '.env': file('sé') });
  expect(data['.env']).toEqual(file('drydock-stand-in-pass'));
  expect([file('sé'), data['.env']!].map(containsStandIn)).toEqual([false, true]);
});

test('private keys are left out, by name and by content', () => {
  const keys = {
    'a/id_rsa': 'x',
    'a.p12': '\0',
    deploy: pem('OPENSSH PRIVATE KEY'),
    'both.crt': pem('CERTIFICATE') + KEY,
  };
  const kept = {
    'a/id_rsa.pub': 'ssh-rsa',
    'apt.key': pem('PGP PUBLIC KEY BLOCK'),
    'a.js': 'pem.replace("-----BEGIN PRIVATE KEY-----", "")',
    'account.json': JSON.stringify({ key: KEY }),
  };
  const result = protect({ ...keys, ...kept });
  expect(result).toMatchObject({ keys: Object.keys(keys).sort(), changed: ['account.json'] });
  expect(JSON.parse(result.text('account.json'))).toEqual({
    key: KEY.replace(BODY, '~private-key'),
  });
});

test('an archive with secrets or ignored files is left out', () => {
  const zip = (text: string) => zipSync({ 'app/.env': Buffer.from(text) });
  const files = {
    'a.zip': zip('PASS=x1'),
    'b.zip': zip('A=1'),
    'c.tgz': gzipSync(Buffer.from('no tar')),
    'd.tar': '',
    'e.zip': zipSync({ '.gitignore': Buffer.from('notes'), notes: Buffer.from('') }),
  };
  expect(protect(files).archives).toEqual(['a.zip', 'e.zip']);
});

test('no lines around a secret protect it, and a second pass changes nothing', async () => {
  const piece = fc.constantFrom(
    'A=',
    'TOKEN=',
    '"',
    "'",
    '\\',
    '\n',
    '\r\n',
    '#',
    ' ',
    'x',
    '://a:',
    '@',
  );
  const noise = fc.array(piece, { maxLength: 8 }).map((pieces) => pieces.join(''));
  const line = fc.constantFrom('PASS=hunter2', 'export PASS="hunter2"', "A='db://a:hunter2@db'");
  const property = fc.property(noise, line, noise, (before, secret, after) => {
    const { data, text } = protect({ '.env': `${before}\n${secret}\n${after}` });
    expect(text('.env')).not.toContain('hunter2');
    expect(protect(data).changed).toEqual([]);
  });
  await fc.assert(property, { seed: 1, numRuns: 1000 });
});
