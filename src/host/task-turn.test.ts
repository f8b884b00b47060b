import { setImmediate as nextRound } from 'node:timers';
import { describe, expect, it } from 'vitest';
import { TaskTurn } from './task-turn';

describe('a turn of the event loop', () => {
  it('lets Node poll its sockets on every turn', async () => {
    let rounds = 0;
    let counting = true;
    const count = () => {
      rounds++;
      if (counting) nextRound(count);
    };
    nextRound(count);
    const turn = new TaskTurn();
    for (let i = 0; i < 100; i++) await turn.yield();
    counting = false;
    turn.close();
    expect(rounds).toBeGreaterThanOrEqual(100);
  });
});
