import { expect, test } from 'vitest';
import { stepsOf, type RuntimeName } from './runtimes.ts';

const WEB = { name: 'web', id: 'abc', image: 'nginx', command: ['nginx', '-g', 'daemon off;'] };
const WAYS: readonly RuntimeName[] = ['docker', 'containerd', 'crio'];

test.each(WAYS)(
  'with %s, no component acts before it is called, and every process has its parent',
  (way) => {
    const steps = stepsOf(way, WEB);
    const asked = new Set([steps[0]!.from]);
    for (const { from, to, processes } of steps) {
      expect(asked).toContain(from);
      asked.add(to);
      const keys = [undefined, ...processes.map(({ key }) => key)];
      for (const { parent } of processes) expect(keys).toContain(parent);
    }
  },
);

test('all paths give runc the same commands and leave the program under its supervisor, with no runc running', () => {
  const ways = WAYS.map((way) => stepsOf(way, WEB));
  const orders = ways.map((steps) =>
    steps.flatMap(({ to, message }) => (to === 'runc' ? message : [])),
  );
  expect(orders).toEqual([orders[0], orders[0], orders[0]]);
  const left = ways.map((steps) =>
    steps
      .at(-1)!
      .processes.map(({ key, parent }) => (parent ? `${parent}/${key}` : key))
      .join(' '),
  );
  expect(left).toEqual([
    'dockerd containerd shim shim/program',
    'kubelet containerd shim shim/pause shim/program',
    'kubelet crio conmon conmon/program',
  ]);
});
