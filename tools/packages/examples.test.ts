/** Tests that packages print the same output in a simulated container as the real ones did. */
import { expect, test } from 'vitest';
import { sample } from '../../src/testing/sample.ts';
import { allExamples, type Example } from './example.ts';
import { Player } from './play.ts';
import { npmArchive } from './real.ts';

const PATIENCE = { timeout: 900_000 };
const isForNode = ({ settings }: Example) => !settings.has('pip');

const ALL = allExamples().flatMap(([file, examples]) =>
  examples.map((example) => ({ file, name: example.name, example })),
);
const FOR_NODE = ALL.filter(({ example }) => isForNode(example));
const FOR_PYTHON = ALL.filter(({ example }) => !isForNode(example));

/** Examples from the same file run on the same simulated node, as they do in `node tools/packages/main.ts`. */
let current: { readonly file: string; readonly player: Player; hasNpm: boolean } | undefined;

function check({ file, example }: (typeof ALL)[number]): void {
  if (current?.file !== file) current = { file, player: new Player(), hasNpm: false };
  if (isForNode(example) && !current.hasNpm) {
    current.player.bring(npmArchive());
    current.hasNpm = true;
  }
  expect(current.player.play(example)).toEqual(example.commands);
}

// Packing the npm packages takes longer than all of the gate's examples.
test.each(sample(FOR_NODE, 12))('$file: $name', { ...PATIENCE, tags: ['slow'] }, check);
test.each(sample(FOR_PYTHON, 36))('$file: $name', PATIENCE, check);
