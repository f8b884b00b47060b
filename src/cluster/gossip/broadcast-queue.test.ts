import { expect, test } from 'vitest';
import { RandomStream } from '../../lib/base/index.ts';
import { BroadcastQueue } from './broadcast-queue.ts';
import { retransmitLimit } from './formulas.ts';

const MEMBERS = 30;
const ROUNDS = 2000;

/** A reference implementation that sorts the whole queue each time. */
function takeBySorting(items: { id: number; bytes: number; told: number }[], room: number) {
  items.sort((a, b) => a.told - b.told || b.bytes - a.bytes || b.id - a.id);
  const taken: number[] = [];
  for (const item of items) {
    if (item.bytes > room) continue;
    room -= item.bytes;
    item.told++;
    taken.push(item.id);
  }
  return taken;
}

// With many subjects, the queue also has to forget those that it has sent.
test.for([40, 1000])(
  'sends the least transmitted, largest, newest first: %i subjects',
  (subjects) => {
    const random = new RandomStream(1, 'queue');
    const queue = new BroadcastQueue<number>();
    let items: { id: number; bytes: number; told: number; subject: string }[] = [];
    for (let id = 1; id <= ROUNDS; id++) {
      if (random.chance(id % 500 < 250 ? 8 : 1, 12)) {
        const subject = random.chance(1, 4) ? '' : `about ${random.below(subjects)}`;
        const bytes = 20 + random.below(30);
        items = items.filter((item) => subject === '' || item.subject !== subject);
        items.push({ id, bytes, told: 0, subject });
        queue.add(subject, id, bytes);
      } else {
        const room = random.below(200);
        expect(queue.take(MEMBERS, room).messages).toEqual(takeBySorting(items, room));
        items = items.filter(({ told }) => told < retransmitLimit(MEMBERS));
      }
      expect(queue.size).toBe(items.length);
    }
  },
);
