/** The queue of users who are waiting for a cluster, and the notices that tell them their place. */
import { english } from '../../lib/base';
import type { Role } from './access';
import type { Hold } from './admission';
import type { Listener } from './clusters';
import { sentences } from './session';

interface Page {
  readonly member: string;
  readonly role: Role;
  readonly listener: Listener;
}

interface Waiter extends Page {
  readonly enter: () => void;
  notice?: string;
}

interface Server {
  hold(): Hold | undefined;
  hasCluster(member: string): boolean;
  announcement(): string;
}

export class Queue {
  private readonly waiters = new Map<Listener, Waiter>();

  constructor(private readonly server: Server) {}

  get length(): number {
    return this.members.length;
  }

  /** A user with several tabs has one place. */
  private get members(): string[] {
    return [...new Set([...this.waiters.values()].map(({ member }) => member))];
  }

  /**
   * Calls `start` at the page's turn. The call is synchronous, so that the next decision counts the new cluster.
   */
  join<T>(page: Page, start: () => T): Promise<T> {
    return new Promise((resolve) => {
      const enter = () => resolve(new Promise<T>((started) => started(start())));
      this.waiters.set(page.listener, { ...page, enter });
      this.advance();
    });
  }

  leave(listener: Listener): void {
    if (this.waiters.delete(listener)) this.advance();
  }

  /** Admits everyone whose cluster may start, and updates the others' notices. */
  advance(): void {
    const { server, waiters } = this;
    let hold: Hold | undefined;
    for (const { member, role, listener, enter } of waiters.values()) {
      hold ??= server.hold();
      // The teacher has to reach the Class panel, especially on an overloaded server.
      const mayPass = role === 'teacher' && server.hold() !== 'sessions';
      if (hold && !mayPass && !server.hasCluster(member)) continue;
      waiters.delete(listener);
      enter();
    }
    if (hold) this.notify(hold);
  }

  private notify(hold: Hold): void {
    const { members } = this;
    for (const waiter of this.waiters.values()) {
      const place = placeOf(hold, members.indexOf(waiter.member));
      const notice = sentences([this.server.announcement(), place]);
      if (notice !== waiter.notice) waiter.listener.notice(notice);
      waiter.notice = notice;
    }
  }
}

function placeOf(hold: Hold, ahead: number): string {
  if (hold === 'sessions') {
    return ahead === 0
      ? english`All clusters are in use (you are next). Yours will start automatically.`
      : english`All clusters are in use (${ahead} ahead of you). Yours will start automatically.`;
  }
  return ahead === 0
    ? english`The server is busy (you are next). Your cluster will start automatically.`
    : english`The server is busy (${ahead} ahead of you). Your cluster will start automatically.`;
}
