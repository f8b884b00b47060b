import { expect, it } from 'vitest';
import { CARD_HEIGHT, layOut, type Edge } from './layout';

const SHOP = ['db', 'cache', 'migrate', 'api', 'web', 'mail'];
const EDGES: readonly Edge[] = [
  { from: 'db', to: 'migrate' },
  { from: 'migrate', to: 'api' },
  { from: 'db', to: 'api' },
  { from: 'cache', to: 'api' },
  { from: 'api', to: 'web' },
  { from: 'cache', to: 'web' },
];

it('stands each service behind all that it waits for', () => {
  const { cards, columns } = layOut(SHOP, EDGES);
  const column = (name: string) => cards.get(name)!.column;
  expect(SHOP.map(column)).toEqual([0, 0, 1, 2, 3, 0]);
  expect(columns).toBe(4);
});

it('lets no card touch another, nor a line that passes', () => {
  const { cards, passes, height } = layOut(SHOP, EDGES);
  for (const [name, { column, y }] of cards) {
    expect(y).toBeGreaterThanOrEqual(0);
    expect(y + CARD_HEIGHT).toBeLessThanOrEqual(height);
    for (const [other, place] of cards)
      if (other !== name && place.column === column)
        expect(Math.abs(place.y - y)).toBeGreaterThanOrEqual(CARD_HEIGHT);
    for (const [at, { from }] of EDGES.entries()) {
      const passed = passes[at]![column - cards.get(from)!.column - 1];
      if (passed !== undefined) expect(passed < y || passed > y + CARD_HEIGHT).toBe(true);
    }
  }
});

it('stands alone where nobody waits', () => {
  expect(layOut(['web'], [])).toMatchObject({ columns: 1, height: CARD_HEIGHT });
});
