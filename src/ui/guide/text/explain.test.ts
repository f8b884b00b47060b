import { expect, test } from 'vitest';
import { explainWords } from './explain.ts';
import { GLOSSARY } from './glossary.ts';

const marked = (...texts: string[]) =>
  explainWords(texts).map((html) => html.replace(/<dfn[^>]*>(.*?)<\/dfn>/g, '[$1]'));

test('a word is explained where a step first uses it', () => {
  expect(
    marked('<p>Images become containers.</p>', '<p>A container, an image, a task.</p>'),
  ).toEqual(['<p>[Images] become [containers].</p>', '<p>A container, an image, a [task].</p>']);
});

test('skips code, buttons and terms that the text explains itself', () => {
  expect(
    marked(
      '<p>The image <code>image</code>.</p><pre>task</pre>',
      '<p>An <strong>image</strong> is.</p>',
    ),
  ).toEqual([
    '<p>The image <code>image</code>.</p><pre>task</pre>',
    '<p>An <strong>image</strong> is.</p>',
  ]);
  expect(marked('<p><button>Raft</button> on node1, my-task, port.txt</p>')).toEqual([
    '<p><button>Raft</button> on node1, my-task, port.txt</p>',
  ]);
});

test('the longest term wins', () => {
  expect(marked('<p>An overlay network and its tasks.</p>')).toEqual([
    '<p>An [overlay network] and its [tasks].</p>',
  ]);
});

test('the glossary is short, and safe in an attribute', () => {
  for (const { words, definition } of GLOSSARY) {
    expect(definition, words[0]).toMatch(/^[A-Z][^"<&]{10,110}\.$/);
  }
});
