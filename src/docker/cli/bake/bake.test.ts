import { expect, test } from 'vitest';
import { choose, bakingJson } from './index.ts';
import { parseHcl, parseHclJson, type Surroundings } from './hcl/index.ts';
import { readHcl } from './read-hcl.ts';

const around = (env: Surroundings['env'] = {}): Surroundings => ({
  env,
  builtIn: { BAKE_CMD_CONTEXT: 'cwd://' },
  now: '2026-01-02T03:04:05Z',
});

function targets(text: string, wanted: readonly string[], env?: Surroundings['env']): unknown {
  const config = readHcl([parseHcl({ name: 'x.hcl', text })], around(env));
  return (JSON.parse(bakingJson(choose(config, wanted, [], {}))) as { target: unknown }).target;
}

test('variables, functions, loops and multiline strings', () => {
  const text = `
variable "TAG" { default = "latest" }
variable "N" { default = 2 }
function "named" {
  params = [name]
  result = "\${name}:\${TAG}"
}
target "app" {
  args = {
    A = N > 2 && !false ? "many" : "few", // a remark
    B = upper(join("-", ["x", "y"]))
    "C" : 1 + 2 * 3
  }
  tags = [for each in ["a", "b", "c"]: named(each) if each != "b"]
  dockerfile-inline = <<-EOT
    FROM alpine
      RUN echo $\${HOME}
  EOT
}`;
  const app = (values: object) => ({ app: { context: '.', dockerfile: 'Dockerfile', ...values } });
  const inline = 'FROM alpine\n  RUN echo $${HOME}\n';
  expect(targets(text, ['app'])).toEqual(
    app({
      'dockerfile-inline': inline,
      args: { A: 'few', B: 'X-Y', C: '7' },
      tags: ['a:latest', 'c:latest'],
    }),
  );
  expect(targets(text, ['app'], { TAG: '9', N: '3' })).toEqual(
    app({
      'dockerfile-inline': inline,
      args: { A: 'many', B: 'X-Y', C: '7' },
      tags: ['a:9', 'c:9'],
    }),
  );
});

test("targets inherit, and a matrix target's name refers to all its variants", () => {
  const text = `
group "default" { targets = ["web"] }
target "base" { args = { X = "1", Y = "1" } }
target "web" {
  name = "web-\${v}"
  matrix = { v = ["a", "b"] }
  inherits = ["base"]
  args = { Y = v }
}`;
  const web = (v: string) => ({
    context: '.',
    dockerfile: 'Dockerfile',
    args: { X: '1', Y: v },
  });
  expect(targets(text, ['default'])).toEqual({ 'web-a': web('a'), 'web-b': web('b') });
});

test('JSON files are equivalent, with expressions in strings', () => {
  const text = '{"variable":{"V":{"default":"7"}},"target":{"app":{"tags":["x:${V}"]}}}';
  const { targets: found } = readHcl([parseHclJson({ name: 'x.json', text })], around());
  expect(found[0]!.fields.get('tags')).toEqual(['x:7']);
});

test.each([
  ['target "a" { tags = ["${NO}"] }', 'x.hcl:1,25-27: Unknown variable'],
  ['target "a" { tag = 1 }', 'x.hcl:1,14-17: Unsupported argument'],
  ['target "a" {', 'Unclosed configuration block'],
  [`target "a" { context = ${'('.repeat(5000)}1 }`, 'not simulated'],
  [`target "a" { context = ${'1+'.repeat(5000)}1 }`, 'not simulated'],
  ['function "f" {\n params = []\n result = f()\n}\ntarget "a" { context = f() }', 'not simulated'],
])('rejects invalid input: %#', (text, words) => {
  expect(() => targets(text, ['a'])).toThrow(words);
});
