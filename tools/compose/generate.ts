/** Generator of random Compose files. The same seed always produces the same files. */
import { RandomStream } from '../../src/lib/base/index.ts';
import { generateParts } from './generate-parts.ts';
import type { ConfigCase } from './run-config.ts';
import { SECTIONS, SERVICE, WRONG_LINES, WRONG_SERVICE } from './snippets.ts';

const ENV_FILES: Readonly<Record<string, string>> = {
  '.env.web':
    'WEB=1\nexport QUOTED="a b"\nSINGLE=\'c $d\'\n# remark\nREF=${NAME}-x\nHOME\nTAIL=x # y\n',
  'config/b.env': '\ufeffB_ONE=1\r\nWEB=2\r\nY: yaml\nMULTI="line\nnext"\nESC="a\\tb\\$c"\n',
  'raw.env': 'RAW="kept"\nREF=${NAME}\n#no\nNAME\n',
  '.env.bad': 'GOOD=1\nBAD KEY=2\n',
};
const DOT_ENV = 'NAME=from-dotenv\nCOUNT=3\nPORT=${NAME_PORT:-81}\n';
const BASE = `services:
  common:
    image: base
    environment: {FROM: base, A: base}
    volumes: ["./rel:/rel"]
    build: {context: ./sub}
  other:
    extends: common
    command: other
`;

/** String fragments that a YAML writer must quote and a `.env` parser must handle. */
const PIECES = [
  'a',
  'B',
  '1',
  '0',
  '.',
  '-',
  '_',
  ' ',
  '  ',
  ':',
  ': ',
  ' #',
  '#',
  ',',
  '"',
  "'",
  '\\',
  '\n',
  '\t',
  '{',
  '}',
  '[',
  ']',
  '&',
  '*',
  '!',
  '|',
  '>',
  '%',
  '@',
  '`',
  '?',
  '=',
  '~',
  '$$',
  '<<',
  'é',
  '😀',
  'yes',
  'no',
  'null',
  'true',
  '1e3',
  '0x1',
  '\u0085',
  '\u2028',
  '\u00a0',
  '\u0007',
  '\r',
  '/',
  '+',
];
const DOTENV_PIECES = [
  'A=',
  'B=1',
  'export C=',
  'D: ',
  'E',
  '\n',
  '\n',
  '\n',
  ' ',
  '"',
  "'",
  '\\n',
  '\\',
  '\\"',
  '#',
  ' # x',
  '$A',
  '${B}',
  '${Z:-d}',
  '$$',
  '=',
  'x y',
  '\r\n',
  '\t',
  'F-G=',
  'H.I=2',
  '1J=',
  '\\$A',
  '\\012',
  'é',
  '${',
  '}',
];

const indent = (text: string, by: string) => text.replaceAll('\n', `\n${by}`);

class Generator {
  private readonly random: RandomStream;
  private readonly files: Record<string, string> = {};
  private isWrong: boolean;

  constructor(seed: number) {
    this.random = new RandomStream(seed, 'compose');
    this.isWrong = this.random.chance(1, 4);
  }

  private value(values: readonly string[]): string {
    return this.random.pick(values);
  }

  private service(name: string): string {
    const { random } = this;
    const keys = random.shuffle(Object.keys(SERVICE)).slice(0, random.between(0, 9));
    const lines = new Map<string, string>();
    if (!keys.includes('build') || random.chance(1, 3))
      lines.set(
        'image',
        random.pick(['nginx', 'nginx:1.25', '"${IMG:-redis}:7"', 'a/b@sha256:' + 'a'.repeat(64)]),
      );
    for (const key of keys) {
      // `network_mode` and `networks` are mutually exclusive.
      if (key === 'network_mode' && keys.includes('networks')) continue;
      if (name === 'db' && ['links', 'volumes_from', 'pid', 'network_mode'].includes(key)) continue;
      lines.set(key, this.value(SERVICE[key]!));
    }
    if (name !== 'db' && random.chance(1, 3))
      lines.set(
        'depends_on',
        random.pick([
          '[db]',
          '{db: {condition: service_healthy, restart: true}}',
          '{db: {condition: service_started, required: false}}',
        ]),
      );
    if (name === 'api' && random.chance(1, 3))
      lines.set(
        'extends',
        random.pick([
          'web',
          '{service: web}',
          '{file: base.yaml, service: common}',
          '{file: base.yaml, service: other}',
        ]),
      );
    if (this.isWrong && random.chance(1, 2)) {
      this.isWrong = false;
      const key = random.pick(Object.keys(WRONG_SERVICE));
      lines.set(key, this.value(WRONG_SERVICE[key]!));
    }
    const own = [...lines].map(([key, value]) => `    ${key}: ${indent(value, '      ')}\n`);
    return `  ${name}:\n${own.join('')}`;
  }

  private sections(): string {
    let text = '';
    for (const [section, entries] of Object.entries(SECTIONS)) {
      text += `${section}:\n`;
      for (const [name, values] of Object.entries(entries))
        text += `  ${name}: ${this.value(values)}\n`;
    }
    return text;
  }

  private main(): string {
    const { random } = this;
    const names = ['db', 'web', 'api'].slice(0, random.between(1, 3));
    if (!names.includes('web')) names.push('web');
    let text = random.pick([
      '',
      '',
      '# A shop\n',
      'name: my-shop\n',
      'version: "3.8"\n',
      'name: "${NAME}x"\n',
    ]);
    text += `services:\n${random
      .shuffle(names)
      .map((name) => this.service(name))
      .join('')}`;
    if (!names.includes('db')) text += '  db: {image: postgres}\n';
    text += this.sections();
    if (random.chance(1, 8)) text += 'x-top: {b: 1, a: [x, 10, 9]}\n';
    if (!this.isWrong) return text;
    this.isWrong = false;
    const line = `${random.pick(WRONG_LINES)}\n`;
    return random.chance(1, 2) ? line + text : text + line;
  }

  private override(): string {
    const { random } = this;
    const keys = random.shuffle(Object.keys(SERVICE)).slice(0, random.between(1, 5));
    const lines = keys
      .filter((key) => !['network_mode', 'networks', 'provider'].includes(key))
      .map((key) => {
        const tag = random.chance(1, 6) ? random.pick(['!reset ', '!override ']) : '';
        return `    ${key}: ${tag}${indent(this.value(SERVICE[key]!), '      ')}\n`;
      });
    return `services:\n  web:\n    image: changed\n${lines.join('')}`;
  }

  /** Introduces a typo into the text. */
  private slip(text: string): string {
    const { random } = this;
    const lines = text.split('\n');
    const at = random.below(lines.length);
    const line = lines[at]!;
    const place = random.below(line.length + 1);
    const insert = (piece: string) => line.slice(0, place) + piece + line.slice(place);
    const changed = random.pick([
      () => line.slice(0, place) + line.slice(place + 1),
      () =>
        insert(
          random.pick([
            '"',
            "'",
            ':',
            ' ',
            '\t',
            '[',
            ']',
            '{',
            '}',
            ',',
            '#',
            '-',
            '*',
            '&',
            '!',
            '|',
          ]),
        ),
      () => ` ${line}`,
      () => line.replace(/^ /, ''),
      () => line.replace(/^ +/, '\t'),
      () => `${line}\n${line}`,
      () => line.replace(':', ''),
      () => line.replace(': ', ':'),
      () => `${line}\r`,
      () => '',
      () => `${line} # remark`,
      () => line.slice(0, place),
    ])();
    lines[at] = changed;
    return lines.join('\n');
  }

  private text(pieces: readonly string[], most: number): string {
    return Array.from({ length: this.random.between(1, most) }, () =>
      this.random.pick(pieces),
    ).join('');
  }

  /** Generates a test case whose Compose file has only random strings, as the labels of one service. */
  private texts(): ConfigCase {
    const values = Array.from({ length: 25 }, (_item, at) => {
      const key = this.random.chance(1, 3) ? this.text(PIECES, 3) : `k${at}`;
      return `      ${JSON.stringify(`${key}${at}`)}: ${JSON.stringify(this.text(PIECES, 6))}\n`;
    });
    const main = `services:\n  web:\n    image: x\n    labels:\n${values.join('')}`;
    return {
      files: { 'compose.yaml': main },
      args: this.random.pick([['config'], ['config', '--format=json']]),
    };
  }

  private dotEnv(): ConfigCase {
    const main = 'services: {web: {image: x, env_file: web.env}}\n';
    const files = { 'compose.yaml': main, 'web.env': this.text(DOTENV_PIECES, 14) };
    return { files, args: ['config'], env: { A: 'own', NAME: 'n' } };
  }

  case(): ConfigCase {
    const { random, files } = this;
    if (random.chance(1, 8)) return random.chance(1, 2) ? this.texts() : this.dotEnv();
    const args: string[] = [];
    Object.assign(files, ENV_FILES, { 'base.yaml': BASE });
    const name = random.pick(['compose.yaml', 'compose.yml', 'docker-compose.yml']);
    let text = this.main();
    if (random.chance(1, 3)) text = this.slip(text);
    files[name] = text;
    if (random.chance(1, 3)) {
      if (random.chance(1, 2)) files['docker-compose.override.yml'] = this.override();
      else {
        files['more/extra.yaml'] = this.override();
        args.push('-f', name, '-f', 'more/extra.yaml');
      }
    }
    if (random.chance(1, 2)) files['.env'] = DOT_ENV;
    if (random.chance(1, 4)) args.push('--profile', random.pick(['debug', 'a', '*']));
    if (random.chance(1, 10)) args.push('-p', random.pick(['other', 'Bad Name']));
    args.push('config');
    const flags = [
      '--no-interpolate',
      '--no-normalize',
      '--no-path-resolution',
      '--no-consistency',
      '--format=json',
      '--hash=*',
      '--services',
      '--volumes',
      '--images',
      '--profiles',
      '--quiet',
      '--variables',
      '--networks',
    ];
    if (random.chance(1, 2)) args.push(random.pick(flags));
    if (random.chance(1, 12)) args.push('web');
    return { files, args, env: { NAME: 'shop', UNUSED: 'x' } };
  }
}

export function generateCase(seed: number): ConfigCase {
  const random = new RandomStream(seed, 'compose parts');
  return random.chance(1, 5) ? generateParts(random) : new Generator(seed).case();
}
