/** The queue of users who are waiting for a cluster, and the notices that tell them their place. */
import { english } from '../../lib/base/index.ts';
import type { Role } from './access.ts';
import type { Hold } from './admission.ts';
import type { Listener } from './clusters.ts';
import { RETURN_MS, sentences } from './session.ts';

interface Page {
  readonly member: string;
  readonly role: Role;
  readonly listener: Listener;
}

interface Waiter extends Page {
  /** Lower numbers go first. A user's tabs share one. */
  readonly ticket: number;
  readonly enter: () => void;
  notice?: string;
}

interface Server {
  hold(): Hold | undefined;
  hasCluster(member: string): boolean;
  announcement(): string;
}

export class Queue {
  private readonly server: Server;
  private readonly waiters = new Map<Listener, Waiter>();
  /** The places of users whose page has just closed. They hold nobody up. */
  private readonly kept = new Map<string, { ticket: number; until: number }>();
  private lastTicket = 0;

  constructor(server: Server) {
    this.server = server;
  }

  /** A user with several tabs has one place. */
  get length(): number {
    return new Set([...this.waiters.values()].map(({ member }) => member)).size;
  }

  has(member: string): boolean {
    return [...this.waiters.values()].some((waiter) => waiter.member === member);
  }

  /**
   * Calls `start` at the page's turn. The call is synchronous, so that the next decision counts the new cluster.
   */
  join<T>(page: Page, start: () => T): Promise<T> {
    return new Promise((resolve) => {
      const enter = () => resolve(new Promise<T>((started) => started(start())));
      this.waiters.set(page.listener, { ...page, ticket: this.ticketOf(page.member), enter });
      this.advance();
    });
  }

  private ticketOf(member: string): number {
    this.expire();
    const tab = [...this.waiters.values()].find((waiter) => waiter.member === member);
    return (tab ?? this.kept.get(member))?.ticket ?? ++this.lastTicket;
  }

  leave(listener: Listener): void {
    const waiter = this.waiters.get(listener);
    if (!waiter) return;
    this.waiters.delete(listener);
    this.kept.set(waiter.member, { ticket: waiter.ticket, until: Date.now() + RETURN_MS });
    this.advance();
  }

  private expire(): void {
    for (const [member, { until }] of this.kept) if (until <= Date.now()) this.kept.delete(member);
  }

  /** Admits everyone whose cluster may start, and updates the others' notices. */
  advance(): void {
    const { server, waiters } = this;
    let hold: Hold | undefined;
    this.expire();
    const inOrder = [...waiters.values()].sort((a, b) => a.ticket - b.ticket);
    for (const { member, role, listener, enter } of inOrder) {
      hold ??= server.hold();
      // The teacher has to reach the Class panel, especially on an overloaded server.
      const mayPass = role === 'teacher' && server.hold() !== 'sessions';
      if (hold && !mayPass && !server.hasCluster(member)) continue;
      waiters.delete(listener);
      this.kept.delete(member);
      enter();
    }
    if (hold) this.notify(hold);
  }

  private notify(hold: Hold): void {
    const places = [...this.waiters.values(), ...this.kept.values()];
    const tickets = [...new Set(places.map(({ ticket }) => ticket))].sort((a, b) => a - b);
    for (const waiter of this.waiters.values()) {
      const place = placeOf(hold, tickets.indexOf(waiter.ticket));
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
