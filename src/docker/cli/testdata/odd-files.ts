/** Generators of malformed Compose files and Go templates, for fuzzing the Docker CLI. */
import { encodeUtf8, type RandomStream } from '../../../lib/base/index.ts';

const COMPOSE = [
  `version: "3.8"
x-env: &env {A: 1, B: null}
services:
  web:
    image: nginx:alpine
    ports: ["80:80", {target: 53, published: 53, protocol: udp, mode: host}]
    command: ["sh", "-c", "echo 'hi'"]
    environment: {<<: *env, C: "\${HOME:-x}", D: 1e-7}
    deploy: {replicas: 2, resources: {limits: {cpus: '0.5', memory: 50M}}, labels: [a=b]}
    networks: [front]
  db:
    image: postgres # comment
    env_file: e.env
    volumes: [data:/var/lib, ./x:/x:ro, {type: tmpfs, target: /t, tmpfs: {size: 5}}]
    healthcheck: {test: "true", interval: 10s, retries: 3}
    secrets: [{source: s, target: t, mode: 0440}]
    ulimits: {nofile: {soft: 1, hard: 2}}
networks: {front: {driver: overlay, ipam: {config: [{subnet: 10.1.0.0/24}]}}}
volumes: {data: {external: {name: d}}}
secrets: {s: {file: ./e.env}}
`,
];
const PIECES = [
  '\n',
  ' ',
  '  ',
  ':',
  ': ',
  '- ',
  '#',
  '"',
  "'",
  '[',
  ']',
  '{',
  '}',
  ',',
  '&a ',
  '*a',
  '|',
  '>',
  '!',
  '!!int ',
  '!!binary ',
  '%',
  '@',
  '\t',
  '? ',
  '---\n',
  '<<: ',
  '\\',
  '0',
  '~',
  'ü',
  '$',
  '${',
  '-1',
  '1e999',
  '__proto__',
  'constructor',
  'null',
  '\u0000',
  '99999999999999999999',
];
const TEMPLATES = [
  '{{',
  '}}',
  '{{.',
  '.',
  '.ID',
  '.Name',
  '.Names',
  '.Labels',
  '.Spec',
  '.State',
  '.Config',
  'json ',
  'range ',
  'end',
  'else',
  'if ',
  'with ',
  'index ',
  'len ',
  'printf ',
  'join ',
  'split ',
  'pad ',
  'truncate ',
  'title ',
  'upper ',
  'slice ',
  'eq ',
  'lt ',
  'and ',
  'or ',
  'not ',
  'call ',
  '$x := ',
  '$x',
  '$',
  '| ',
  '(',
  ')',
  ' ',
  '"%999999999d"',
  '"%.200f"',
  '"%c"',
  '"%v %q"',
  '"a"',
  '"\\U99999999"',
  "'x'",
  '1.5',
  '-1',
  '99999999999',
  '0x',
  '1e999',
  'nil',
  'true',
  '-}}',
  '{{- ',
  '{{define "t"}}',
  '{{template "t" .}}',
  '{{end}}',
  '{{range .}}',
  '{{if .}}',
  'table ',
  '\t',
];
/** Randomly inserts, deletes and duplicates parts of the text. */
function mutated(text: string, random: RandomStream): string {
  let out = text;
  for (let left = random.below(5); left >= 0; left--) {
    const at = random.below(out.length + 1);
    const skipped = random.below(3) === 0 ? random.below(30) : 0;
    const from = random.below(out.length + 1);
    const piece = random.below(4) === 0 ? out.slice(from, from + 40) : random.pick(PIECES);
    out = out.slice(0, at) + piece + out.slice(at + skipped);
  }
  return out;
}

/** Encodes the text in a random format: UTF-8 (plain, with CRLF, or with a byte order mark), UTF-16 or Latin-1. */
function saved(text: string, random: RandomStream): Uint8Array {
  const way = random.below(8);
  if (way === 0) return encodeUtf8(text.replaceAll('\n', '\r\n'));
  if (way === 1) return encodeUtf8(`\ufeff${text}`);
  if (way === 2) return utf16(`\ufeff${text}`);
  if (way === 3) return Uint8Array.from(text, (letter) => letter.charCodeAt(0) & 255);
  return encodeUtf8(text);
}

/** Returns a random sequence of Go template fragments. */
export function oddTemplate(random: RandomStream): string {
  let text = random.below(2) === 0 ? '{{' : '';
  for (let left = random.below(12); left >= 0; left--) text += random.pick(TEMPLATES);
  return random.below(3) === 0 ? text : `${text}}}`;
}

function utf16(text: string): Uint8Array {
  return Uint8Array.from(
    [...text].flatMap((letter) => [letter.charCodeAt(0) & 255, letter.charCodeAt(0) >> 8]),
  );
}

/** Returns a Compose file with random errors, in a random encoding. */
export function oddComposeFile(random: RandomStream): Uint8Array {
  return saved(mutated(random.pick(COMPOSE), random), random);
}
