import { expect, it } from 'vitest';
import { dotAt, floorPlan, neighborOf } from './floor-plan.ts';

it.each([
  [51, 900, 300],
  [1000, 900, 300],
  [1010, 370, 400],
])(
  'gives %i nodes their own places in %ix%i, all reachable by arrow keys',
  (nodes, width, height) => {
    const numbers = Array.from({ length: nodes }, (_, i) => i + 1);
    const plan = floorPlan(numbers, nodes, { width, height, label: 22 });
    expect(plan.points.filter(({ x, y }) => x < 0 || y < 0 || x > width || y > height)).toEqual([]);
    expect(plan.points.map((point) => dotAt(plan, point)! + 1)).toEqual(numbers);
    const reached = new Set([0]);
    for (const from of reached)
      reached
        .add(neighborOf(plan, from, { x: 1, y: 0 }))
        .add(neighborOf(plan, from, { x: 0, y: 1 }));
    expect(reached.size).toBe(nodes);
  },
);
