import { setImmediate as nextRound } from 'node:timers';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { TaskTurn } from './task-turn.ts';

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

describe('in a browser', () => {
  afterEach(() => {
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });

  /**
   * Creates the event loop yielder with a mock `MessageChannel`. Each message is delivered only when the test
   * calls the corresponding function in `pending`.
   */
  function mockedTurn() {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const pending: (() => void)[] = [];
    vi.stubGlobal('setImmediate', undefined);
    vi.stubGlobal(
      'MessageChannel',
      class {
        port1 = { onmessage: () => undefined };
        port2 = { postMessage: () => pending.push(this.port1.onmessage) };
      },
    );
    const turn = new TaskTurn();
    vi.unstubAllGlobals();
    return { turn, pending };
  }

  it('yields by timer while the channel is slow, and by channel once it is fast again', async () => {
    const { turn, pending } = mockedTurn();
    let turns = 0;
    for (let i = 0; i < 50; i++) {
      void turn.yield().then(() => turns++);
      await vi.advanceTimersByTimeAsync(4);
    }
    expect([turns, pending.length]).toEqual([50, 1]);

    pending.pop()!();
    for (let i = 0; i < 50; i++) {
      const yielded = turn.yield();
      pending.pop()!();
      await yielded;
    }
    expect(vi.getTimerCount()).toBe(0);
  });
});
