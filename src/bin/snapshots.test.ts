import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { sourceTreeOf, type SourceTree } from '../api/index.ts';
import { readSnapshots } from '../backend/snapshots/read.ts';
import type { SnapshotOptions } from '../host/node/snapshots.ts';
import { checkedSnapshots } from './snapshots.ts';

const FOLDER = join(import.meta.dirname, '../../e2e/repositories/images/site');
const mapped = (name: string) => checkedSnapshots({ image: [`${name}=${FOLDER}`] });

function folderWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-snapshot-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

function published(options: SnapshotOptions, told: string[] = []): Record<string, string> {
  const [made] = readSnapshots(options, '', (line) => told.push(line));
  const { files } = sourceTreeOf(made!) as SourceTree;
  return Object.fromEntries(files.map(({ path, data }) => [path, Buffer.from(data).toString()]));
}

test('--image takes new names and placeholders, and refuses names that no pull would build', () => {
  for (const name of ['school/app:1', 'ghcr.io/school/app', 'drupal'])
    expect(mapped(name)).toMatchObject([{ name }]);
  expect(() => mapped('nginx:mine')).toThrow('already has this image');
  expect(() => mapped('localhost:5000/app')).toThrow('public registry');
});

test("a snapshot lacks what its site hides, and keeps the project's code", () => {
  const kept = {
    Dockerfile: 'COPY app.py .',
    'README.md': 'Read me.',
    'app.py': 'print()',
    'docs/both.png': 'PNG',
    'docs/index.md': '![A](both.png)\n--8<-- "drafts/part.md"\n{# ![B](comment.png) secret #}',
    'docs/drafts/part.md': 'A part.',
    'mkdocs.yml': 'exclude_docs: drafts/',
  };
  const hidden = {
    'docs/drafts/a.md':
      '![A](../both.png) ![B](/own.png) [C](../../app.py)\n--8<-- "Dockerfile"\n--8<-- "answer/Dockerfile"',
    'docs/own.png': 'secret',
    'docs/comment.png': 'secret',
    'answer/Dockerfile': 'secret',
  };
  const files = published({ repo: [`a/b=${folderWith({ ...kept, ...hidden })}`] });
  expect(Object.keys(files).sort()).toEqual(Object.keys(kept).sort());
  expect(Object.values(files).join()).not.toContain('secret');
});

test("a snapshot lacks Hugo's drafts in every format", () => {
  const draft = '---\ndraft: true\n---\n';
  const kept = {
    'hugo.toml': '',
    'content/page.html': '---\ntitle: A\n---\n',
    'content/lab/index.md': 'A lab.',
    'content/lab/example.html': '<p>',
    'layouts/_default/single.html': '{{ .Content }}',
  };
  const hidden = {
    'content/a.html': draft,
    'content/b.adoc': '+++\ndraft = true\n+++\nimage::b.png[]',
    'content/b.png': '',
    'content/c.org': '#+DRAFT: true',
    'content/d/index.rst': draft,
    'content/d/answer.py': '',
    'content/e/_index.html': '---\ncascade: {draft: true}\n---\n',
    'content/e/a.md': '',
    'content/e/b.pdc': '',
  };
  expect(published({ repo: [`a/b=${folderWith({ ...kept, ...hidden })}`] })).toEqual(kept);
});
