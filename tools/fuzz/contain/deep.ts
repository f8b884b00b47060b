/**
 * Templates for deeply nested or very long fuzz inputs. Text in `«...»` is repeated many times; within that
 * text, `§` becomes the index from 0 and `¶` the index from 1. `№` becomes the number of repetitions. The inputs
 * test that each parser limits its own nesting depth, because the depth at which the JavaScript stack overflows
 * differs between browsers.
 */
import type { RandomStream } from '../../../src/lib/base/index.ts';
import type { Kind } from './corpus.ts';

const AWK = [
  '«(»1«)»',
  '«!»1',
  '«a=»1',
  '«0?1:»1',
  '«x[»1«]»',
  '«1+»1',
  '«1 »1',
  '«1^»1',
  '«1&&»1',
  '1« in a»',
  '1«~1»',
  '"true"« | getline»',
  '«length(»1«)»',
  '"a"~/«(»a«)»/',
  '"a"~/«a|»a/',
].map((expression) => `awk 'BEGIN { print ${expression} }'`);
const JQ = [
  '«[»1«]»',
  '«(»1«)»',
  'null|«.a»',
  '«.|»1',
  '«1+»1',
  '«1,»1',
  '«{a:»1«}»',
  '«"\\(»1«)"»',
  '«try »1',
  'if 0 then 1 «elif 0 then 1 »else 2 end',
  '«def f: »1«; f»',
  '«. as $a|»1',
  '«first(»1«)»',
  ...[
    '==.',
    '|tojson',
    '|flatten',
    '|contains(.)',
    '|[paths]',
    '|[..]',
    '|walk(.)',
    '|tojson|fromjson',
  ].map((what) => `reduce range(№) as $i (0; [.])|.${what}|length`),
].map((filter) => `jq -n '${filter}'`);
const SHELL = [
  '«echo|»cat',
  '«:&&»:',
  '«:;»:',
  '«(»:«)»',
  '«{ »:«; }»',
  '«! »:',
  '«$(»:«)»',
  '«"$(»:«)"»',
  ': «${a:-»1«}»',
  'echo $((«(»1«)»))',
  'echo $((«- »1))',
  'echo $((«1+»1))',
  'echo $((«0?1:»1))',
  'echo $((«a[»0«]»))',
  '«if :; then »:«; fi»',
  'if :; then :; «elif :; then :; »fi',
  '«while »false«; do :; done»',
  '«case a in a) »:«;; esac»',
  '«f() { »:«; }»; type f',
  '[[ «( »a« )» ]]',
  '[[ «! »a ]]',
  'echo «{»1,2«,3}»',
  'case a in «@(»a«)») :; esac',
  '«command »:',
  '[ «! »a ]',
  '[ «\\( »a« \\)» ]',
  '«time »:',
  'f() { f; }; f',
];

const TEXTS: Readonly<Record<Kind, readonly string[]>> = {
  shell: SHELL,
  tools: [
    ...AWK,
    ...JQ,
    ...['«{»p«}»', '1«!»p', '/«(»a«)»/p', '/a«*»/p'].map((script) => `echo a | sed -E '${script}'`),
    ...['«(»a«)»', 'a«{1}»', '«a|»a', '«(a)?»'].map((pattern) => `echo a | grep -E '${pattern}'`),
    ...['«\\( »1« \\)»', '«1 + »1', '«length »1'].map((what) => `expr ${what}`),
    ...['«\\( »-true« \\)»', '«! »-true', '«-true »', "-regex '«\\(»a«\\)»'"].map(
      (what) => `find /etc/hostname ${what}`,
    ),
    ...['«(»1«)»', '«1|println »', '«(len »"a"«)»', '«.ID»'].map(
      (what) => `docker info -f '{{${what}}}'`,
    ),
    "docker info -f '«{{if 1}}»a«{{end}}»'",
    "docker ps -a --format 'table {{.ID}}«\\t»x'",
  ],
  ruby: [
    '«[»1«]»',
    '«(»1«)»',
    '«!»1',
    '«not »1',
    '«- »1',
    '1«.abs»',
    '«p »1',
    '«p(»1«)»',
    '«1+»1',
    '«1**»1',
    '«1&&»1',
    '«nil ? 1 : »1',
    '«a=»1',
    '«->{»1«}»',
    '«{a: »1«}»',
    '«"#{»1«}"»',
    '«begin;»1«;end»',
    'if nil;«elsif nil;»end',
    '1« if 1»',
    '1« rescue 1»',
    '«def f;»«end;»',
    '«class A;»«end;»',
    '«1.times{»«}»',
    '«(»a«,b)»=1',
    'A«::A»',
    '"a"=~/«(»a«)»/',
    ...['==b', '.inspect', '.hash', '.flatten', '.join', '.to_json', '<=>b'].map(
      (what) => `require "json"; a=b=[]; №.times { a=[a]; b=[b] }; a${what}`,
    ),
    'require "json"; JSON.parse("«[»«]»")',
  ],
  python: [
    '«[»1«]»',
    '«(»1«)»',
    '«not »1',
    '«-»1',
    'a«.real»',
    'f«()»',
    '«1+»1',
    '«1 if 0 else »1',
    '«lambda:»1',
    "«f'{»1«}'»",
    'if 0: pass\n«elif 0: pass\n»',
    'with «a, »a: pass',
    '[1 «for a in [1] »]',
    '«a=»1',
    'match 1:\n case «2|»2: pass',
    'match 1:\n case «[»a«]»: pass',
    ...[
      'x==y',
      'x<y',
      'repr(x)',
      'hash(t)',
      'isinstance(1, t)',
      'ValueError(x).__repr__()',
      '"a".startswith(t)',
    ].map(
      (what) =>
        `x=[]; y=[]; t=()\nfor i in range(№): x=[x]; y=[y]; t=(t,)\nprint(len(str(${what})))`,
    ),
    ...['map(int, g)', 'zip(g)', '(a for a in g)', 'enumerate(g)'].map(
      (next) => `g=iter([1])\nfor i in range(№): g=${next}\nnext(g)`,
    ),
    ...[
      'classmethod(f)',
      'types.MethodType(f, 1)',
      'functools.partial(f)',
      'lambda *a, f=f: f(*a)',
    ].map(
      (next) =>
        `import functools, types\nf=len\nfor i in range(№): f=${next}\nprint(repr(f)[:9]); f([])`,
    ),
    'class A: pass\nA.__call__ = A()\nA()()',
    'import collections\nx=0\nfor i in range(№): x=collections.deque([x])\nrepr(x)',
  ],
  javascript: [
    '«[»1«]»',
    '«(»1«)»',
    '«!»1',
    'a«.a»',
    'f«()»',
    '«1+»1',
    '«0?1:»1',
    '«a=>»1',
    '«`${»1«}`»',
    '«{»1«}»',
    '«if(0)1;else »1',
    '«function f(){»1«}»',
    '«new »Object',
    'var «[»a«]»=[]',
    '/«(»a«)»/',
    '«a=»1',
    ...[
      'JSON.stringify(x)',
      'String(x)',
      'x.flat(Infinity)',
      'structuredClone(x)',
      'util.isDeepStrictEqual(x,y)',
    ].map(
      (what) =>
        `const util=require('util');let x=[],y=[];for(let i=0;i<№;i++){x=[x];y=[y]};${what}`,
    ),
    ...['f.bind(null)', 'new Proxy(f,{})', '(g=>()=>g())(f)', 'Object.create(f)'].map(
      (next) =>
        `let f=function(){};for(let i=0;i<№;i++)f=${next};({}) instanceof f;console.log(f.name,f);new f;f()`,
    ),
    'let f=()=>[1].map(f);f()',
    'let p=Promise.resolve(1);for(let i=0;i<№;i++){const q=p;p=new Promise(r=>r(q))};p.then(console.log)',
  ],
  sql: [
    '«(»1«)»',
    '«not »true',
    '«- »1',
    '«1+»1',
    '«true and »true',
    '1«::int»',
    '«case when true then »1« end»',
    '«(select »1«)»',
    '«abs(»1«)»',
    "'«[»1«]»'::json",
    "'«{»1«}»'::int[]",
    '«array[»1«]»',
    "'a' ~ '«(»a«)»'",
    '«coalesce(»1«)»',
  ]
    .map((value) => `select ${value};`)
    .concat([
      'select sum(1) over w№ from (select 1) x window w0 as ()«, w¶ as (w§)»;',
      'select sum(1) over w from (select 1) x window w as (w);',
      'prepare a as execute a; execute a;',
      '«select 1 union »select 1;',
      '«explain »select 1;',
      'select 1 «/*» a «*/»;',
    ]),
  nginx: [
    '«a {»«}»',
    'server { «location / {» return 200 x; «}» }',
    'server { location ~ «(»a«)» { return 200 x; } }',
    'map $a $b { default $c; } map $b $c { default $b; } server { listen 80; return 200 "$b"; }',
  ],
  dockerfile: [
    'ENV A=«${A:-»1«}»',
    'CMD «[»1«]»',
    '«ONBUILD »RUN true',
    '«HEALTHCHECK »NONE',
    '«RUN true\n»',
    '«LABEL a=b\n»',
  ].map((line) => `FROM alpine\n${line}\n`),
  yaml: [
    ...['«[»1«]»', '«{a: »1«}»', '\n «- »1', '\n «? »1', '«&a »1', '"«${A:-»1«}»"'].map(
      (value) => `x-a: ${value}\nservices: {a: {image: alpine}}\n`,
    ),
    'services: {a: {image: alpine, command: «[»1«]»}}',
    'x-0: &x0 1\n«x-¶: &x¶ [*x§]\n»services: {a: {image: alpine}}\n',
    'x-0: &x0 {a: b}\n«x-¶: &x¶ {<<: *x§}\n»services: {a: {image: alpine}}\n',
    'services:\n«  a§: {extends: {service: a¶}}\n»  a№: {image: alpine}\n',
    'services:\n  a0: {image: alpine}\n«  a¶: {image: alpine, depends_on: [a§]}\n»',
  ],
  json: [
    '/containers/create',
    '/networks/create',
    '/services/create',
    '/images/load',
    '/build',
  ].flatMap((path) =>
    ['«[»1«]»', '{"Labels":«{"a":»1«}»}', '{"Name":"a","X":«[»1«]»}'].map(
      (body) => `POST ${path}\n${body}`,
    ),
  ),
  keys: ['«(»\r', '«$(»\r', '«"»\r', '«[»1«]»\r'],
};

const DEPTHS = [300, 1_000, 20_000];
/** The longest argument that a shell passes to a program. */
const ARGUMENT_LENGTH_MAX = 100_000;

function repeated(text: string, depth: number): string {
  const longest = Math.max(1, ...[...text.matchAll(/«([^»]*)»/g)].map(([, part]) => part!.length));
  const count = Math.min(depth, Math.floor(ARGUMENT_LENGTH_MAX / longest));
  const all = (part: string) =>
    Array.from({ length: count }, (_, i) =>
      part.replaceAll('§', `${i}`).replaceAll('¶', `${i + 1}`),
    );
  return text
    .replace(/«([^»]*)»/g, (_, part: string) => all(part).join(''))
    .replaceAll('№', `${count}`);
}

export const deepText = (random: RandomStream, kind: Kind): string =>
  repeated(random.pick(TEXTS[kind]), random.pick(DEPTHS));
