import { describe, expect, onTestFinished, test } from 'vitest';
import { createHost } from '../../host/create.ts';
import { fetchFiles } from '../../host/node/file-fetch.ts';
import { encodeUtf8, RandomStream } from '../../lib/base/index.ts';
import { EXPRESS, FLASK, writeProject, type ProjectFiles } from '../../testing/preview-projects.ts';
import { sample } from '../../testing/sample.ts';
import { improve, marksOf, previewBuild, summaryOf } from './index.ts';
import { startingWith } from '../../host/index.ts';
import { versionNamed } from '../../api/versions/index.ts';

fetchFiles();

const node = 'node1';
const path = '/root/app/Dockerfile';

async function start(files: ProjectFiles, version = '29') {
  const host = createHost('inline', {
    seed: 1,
    nodes: 1,
    hub: 'real',
    paused: true,
    ...startingWith(versionNamed(version)),
  });
  await host.start();
  onTestFinished(() => host.stop());
  await host.exec({ node, command: writeProject(files) });
  const run = async (command: string) => {
    const { stdout, exitCode } = await host.exec({ node, command: `cd app; ${command} 2>&1` });
    expect(exitCode, stdout).toBe(0);
    return stdout;
  };
  const preview = async (text = files.Dockerfile, signal?: AbortSignal) => {
    const copy = await host.background(signal);
    return previewBuild(copy, { node, path, text }).finally(() => void copy.close());
  };
  const marks = async (text?: string) =>
    marksOf(await preview(text), true).map((mark) => `${mark.line} ${mark.text}`);
  return { host, run, preview, marks };
}

async function offerFor(files: ProjectFiles, setup = 'true') {
  const { host, run } = await start(files);
  await run(setup);
  const copy = await host.background();
  const preview = await previewBuild(copy, { node, path, text: files.Dockerfile });
  expect(preview.outcome, preview.error?.text).toBe('built');
  return improve(copy, preview, () => host.background());
}

test.each([1, 2, 3])(
  'verdicts equal those that the next build prints, seed %i',
  { tags: ['slow'] },
  async (seed) => {
    const random = new RandomStream(seed, 'edits');
    const { host, run, preview } = await start({ Dockerfile: 'FROM alpine', a: '', b: '' });
    const build = 'docker build --progress plain --build-arg V=given -t app .';
    await run(build);
    let count = 0;
    const kinds = [
      'RUN echo $V >/f',
      'COPY a /a',
      'COPY b /b',
      'COPY . /all',
      'ENV E=',
      'ARG V=',
      'WORKDIR /w',
      '# ',
    ];
    const line = () => `${random.pick(kinds)}${count++}`;
    const stages = [
      ['RUN echo >/out', line(), line()],
      ['COPY --from=0 /out /', line(), line()],
    ];
    const seen = new Set<string>();
    for (let round = 0; round < 15; round++) {
      const lines = random.pick(stages);
      const at = () => 1 + random.below(lines.length);
      await random.pick<() => unknown>([
        () => lines.splice(at(), random.below(2), line()),
        () => lines.splice(at(), 1),
        () => lines.push(...lines.splice(at(), 1)),
        () => lines.push(line()),
        () =>
          run(
            random.pick(['echo x >>a', 'touch a', 'chmod +x b', 'echo Dockerfile >.dockerignore']),
          ),
      ])();
      const source = stages.flatMap((each) => ['FROM alpine', ...each]);
      const text = source.join('\n');
      const predicted = marksOf(await preview(text), true)
        .filter(({ kind }) => kind === 'cached' || kind === 'rebuilt')
        .map((mark) => [source[mark.line - 1]!.split('/').at(-1), mark.kind] as const);
      await host.writeFile(node, path, encodeUtf8(text), 0o644);
      const printed = await run(build);
      const actual = Array.from(
        printed.matchAll(/^(#\d+) \[.*?\] (?:RUN|COPY|WORKDIR) .*\/(.*)$/gm),
        ([, id, name]) => [name, printed.includes(`${id} CACHED`) ? 'cached' : 'rebuilt'] as const,
      );
      expect(new Map(predicted), text).toEqual(new Map(actual));
      for (const [, kind] of actual) seen.add(kind);
    }
    expect(seen.size).toBe(2);
  },
);

const LEAK = {
  Dockerfile: 'FROM alpine\nWORKDIR /app\nCOPY . .\nRUN rm .env\nCMD cat page\n',
  '.env': 'KEY=1',
  page: 'hello',
};

test('marks give reasons, sizes, warnings and hidden secrets', { tags: ['slow'] }, async () => {
  const { run, marks, preview } = await start(LEAK);
  await run('docker build --no-cache -t app . && echo more >>page');
  expect(await marks()).toEqual(
    [
      /^1 Base image · [\d.]+ MB$/,
      /^2 Cached · /,
      /^3 Rebuilt: page changed · [\d.]+ kB$/,
      /^4 Rebuilt: follows line 3 · /,
      /^5 No layer$/,
      /^5 JSONArgsRecommended/,
      /^4 This only hides \/app\/.env.* line 3\.$/,
    ].map((pattern): unknown => expect.stringMatching(pattern)),
  );
  expect(JSON.stringify(marksOf(await preview(), false))).not.toContain('.env');
  expect(String(await marks(LEAK.Dockerfile.replace('rm', 'chmod 600')))).not.toContain('hides');
});

test.each(['29', '20.10'])(
  'every kind of instruction keeps layers on their lines in %s',
  async (version) => {
    const rest =
      'ARG A\nARG B C\nENV E=1\nFROM base\nLABEL a=b\nWORKDIR /\nRUN true\nEXPOSE 80\nVOLUME /v\nUSER root\nSTOPSIGNAL 9\nHEALTHCHECK NONE\nSHELL ["sh", "-c"]\nONBUILD RUN true\nMAINTAINER me\nENTRYPOINT ["env"]\n';
    const { run, marks } = await start(
      { ...LEAK, Dockerfile: LEAK.Dockerfile.replace('alpine', 'alpine AS base') + rest },
      version,
    );
    await run('docker build --label x=y -t app .');
    expect((await marks()).join('\n')).toMatch(/^3 Cached[^]*^4 This only hides.* line 3\.$/m);
  },
);

test("a preview uses Compose's build arguments", async () => {
  const { run, marks } = await start({
    Dockerfile: 'FROM alpine\nARG V\nRUN test $V = 2\n',
    'compose.yaml': 'services: {web: {build: {context: ., args: [V=2]}}}',
  });
  await run('docker compose up -d');
  expect(String(await marks())).toContain('3 Cached');
});

test(
  'half-typed and endless files give a message, and leave the run as it is',
  { tags: ['slow'] },
  async () => {
    const { host, run, preview } = await start(LEAK);
    const control = await start(LEAK);
    const says = async (text: string) => summaryOf(await preview(text));
    expect(await says('')).toMatch(/^No preview yet: .*empty/);
    for (let twice = 0; twice < 2; twice++)
      expect(await says('FROM alpine\nRU')).toMatch(
        /^Line 2 doesn't build yet: unknown instruction/,
      );
    expect(await says('FROM alpine\nRUN sleep 9999')).toContain("didn't finish");
    expect(await says('RUN true\n'.repeat(501))).toContain('over 500 lines');
    for (let end = 1; end < LEAK.Dockerfile.length; end += 3)
      expect(await says(LEAK.Dockerfile.slice(0, end))).toMatch(/^(Next build|.* yet): \S/);
    const stop = new AbortController();
    const endless = preview('FROM alpine\nRUN while :; do :; done', stop.signal);
    await new Promise((resume) => setTimeout(resume, 300));
    // The cluster works while the copy is still busy.
    expect(await run('docker build -q .')).toBe(await control.run('docker build -q .'));
    stop.abort();
    await expect(endless).rejects.toThrow('aborted');
    expect(await host.traceHash()).toBe(await control.host.traceHash());
  },
);

describe('tried improvements', () => {
  const FILL = 'head -c 2000000 /dev/zero >';
  const go = (body: string) => ({
    Dockerfile:
      'FROM golang:1.24-alpine\nWORKDIR /src\nCOPY . .\nRUN go build -o /app main.go\nCMD ["/app"]\n',
    'main.go': `package main\nimport ("fmt"; "os")\nfunc main() { ${body} }`,
  });

  test.each([FLASK, EXPRESS])('reorder %#', { tags: ['slow'] }, async (files) => {
    const offer = await offerFor(files, 'docker build -t app .');
    expect(offer).toMatchObject({ kind: 'reorder', works: true });
    expect(offer!.gain.after).toBeLessThan(offer!.gain.before);
    expect(offer!.files[0]!.text).toMatch(/COPY \w+\.\w+ \.\/\nRUN .*\nCOPY \. \.\nCMD/);
  });

  test.each([`FROM alpine\nRUN ${FILL}/big\n\n# Clean up\nRUN rm /big\n`])(
    'join %#',
    async (Dockerfile) => {
      const offer = await offerFor({ Dockerfile });
      expect(offer?.files[0]!.text).toContain('    && rm ');
      expect(offer!.gain.before - offer!.gain.after).toBeGreaterThanOrEqual(2e6);
    },
  );

  test('ignore', { tags: ['slow'] }, async () => {
    expect(await offerFor({ ...LEAK, '.dockerignore': 'old' })).toMatchObject({
      gain: { of: 'secrets', before: 1, after: 0 },
      files: [{ text: LEAK.Dockerfile.replace('RUN rm .env\n', '') }, { text: 'old\n.env\n' }],
    });
    expect(
      await offerFor({ Dockerfile: 'FROM alpine\nCOPY . /app' }, `mkdir .git; ${FILL}.git/pack`),
    ).toMatchObject({ names: ['.git'] });
  });

  test('add a stage', { tags: ['slow'] }, async () => {
    const offer = await offerFor(go('fmt.Println(len(os.Args))'));
    expect(offer).toMatchObject({ kind: 'stage', works: true });
    expect(offer!.gain.after).toBeLessThan(offer!.gain.before / 5);
  });

  test.each<[string, ProjectFiles]>(
    sample(
      [
        [
          'a join that moves a file',
          { Dockerfile: `FROM alpine\nRUN cd /tmp; ${FILL}/big\nRUN rm /big; touch here` },
        ],
        [
          'ignoring a file that the build reads',
          {
            ...LEAK,
            Dockerfile: LEAK.Dockerfile.replace('RUN', 'RUN cat .env | wc -c >size\nRUN'),
          },
        ],
        [
          'a stage without a file that the program reads',
          go('_, err := os.ReadFile("main.go"); fmt.Println(err)'),
        ],
      ],
      3,
    ),
  )('%s is not offered', async (_, files) => {
    expect(await offerFor(files)).toBeUndefined();
  });
});
