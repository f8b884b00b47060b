/**
 * Generator of random Compose projects whose files are spread over several folders and include, extend, reset
 * and override each other.
 */
import type { RandomStream } from '../../src/lib/base/index.ts';
import type { ConfigCase } from './run-config.ts';

const FOLDERS = ['', 'infra/', 'shared/deep/'];

/** The relative path from a file in one folder to a file in another. */
function fromTo(from: string, to: string): string {
  const up = '../'.repeat(from.split('/').length - 1);
  return `${up || './'}${to}`;
}

class PartsGenerator {
  private readonly random: RandomStream;
  private readonly files: Record<string, string> = {};

  constructor(random: RandomStream) {
    this.random = random;
  }

  private maybe(text: string, chance = 2): string {
    return this.random.chance(1, chance) ? text : '';
  }

  private tagged(): string {
    return this.random.pick(['', '', '', '!override ', '!reset ']);
  }

  /** Generates the YAML for a service, which may extend a service from an earlier file. */
  private service(name: string, folder: string, before: readonly string[]): string {
    const { random } = this;
    let text = `  ${name}:\n`;
    const other = random.pick([...before, '']);
    const base = random.pick(['one', 'two']);
    if (other !== '' && random.chance(1, 2))
      text += `    extends: {file: ${fromTo(folder, other)}, service: ${base}}\n`;
    else text += `    image: ${name}\n`;
    text += this.maybe(`    command: ${this.tagged()}run ${name} \${V}\n`);
    text += this.maybe(
      `    environment: ${this.tagged()}{${name}: "\${V:-none}", SHARED: ${folder.length}}\n`,
    );
    text += this.maybe(`    environment_x: 1\n`, 150);
    text += this.maybe(`    ports: ${this.tagged()}["${random.between(80, 83)}:80"]\n`);
    text += this.maybe(
      `    volumes: ${this.tagged()}["./${name}:/${random.pick(['a', 'b'])}", "data:/data"]\n`,
    );
    text += this.maybe(`    env_file: [{path: ./some.env, required: false}]\n`, 3);
    text += this.maybe(
      `    build: ${random.pick(['.', './img', '{context: ../x, args: {A: 1}}'])}\n`,
      3,
    );
    text += this.maybe(`    networks: [${random.pick(['front', 'back'])}]\n`, 3);
    text += this.maybe(`    secrets: [key]\n`, 4);
    if (name === 'two' || name === 'four')
      text += this.maybe(`    depends_on: [${name === 'two' ? 'one' : 'three'}]\n`);
    return text;
  }

  private file(
    path: string,
    folder: string,
    names: readonly string[],
    before: readonly string[],
  ): void {
    const services = names.map((name) => this.service(name, folder, before)).join('');
    this.files[path] =
      `services:\n${services}` +
      'volumes: {data: }\nnetworks: {front: , back: }\nsecrets: {key: {file: /keys/one}}\n';
  }

  case(): ConfigCase {
    const { random, files } = this;
    const written: string[] = [];
    for (const folder of random.shuffle(FOLDERS)) {
      const path = `${folder}parts.yaml`;
      this.file(path, folder, ['one', 'two'], written);
      written.push(path);
      if (random.chance(1, 2)) files[`${folder}.env`] = `V=${folder || 'top'}\n`;
      if (random.chance(1, 2)) files[`${folder}some.env`] = `FILE=${folder}\nW=\${V}\n`;
    }
    this.file('compose.yaml', '', ['three', 'four'], written);
    const included = random.pick(['infra/parts.yaml', 'shared/deep/parts.yaml']);
    const include = random.pick([
      '',
      `include: [${included}]\n`,
      `include:\n  - path: ${included}\n    project_directory: ${random.pick(['.', 'infra', './shared'])}\n`,
      `include:\n  - path: [${included}, more.yaml]\n    env_file: other.env\n`,
    ]);
    files['more.yaml'] = `services:\n${this.service('one', '', [])}`;
    files['other.env'] = 'V=other\n';
    files['compose.yaml'] = include + files['compose.yaml']!;
    const args = random.pick([[], [], ['-f', 'compose.yaml', '-f', 'parts.yaml']]);
    const flags = random.pick([[], [], ['--no-path-resolution'], ['--no-interpolate']]);
    return { files, args: [...args, 'config', ...flags] };
  }
}

export function generateParts(random: RandomStream): ConfigCase {
  return new PartsGenerator(random).case();
}
