/**
 * Streaming of a project's container output and events, using one poll loop over all the connections
 * (docker/compose: pkg/compose/monitor.go, attach.go). The state lives as long as the containers run, so it is
 * plain data that simulation snapshots can copy.
 */
import { SysError, sys, type PollEntry, type Sys } from '../../../../linux/kernel/index.ts';
import { encodeFilters, get, open } from '../../client.ts';
import { ifPossible } from '../../errors.ts';
import { readJson } from '../../json.ts';
import { FrameReader } from '../../streams.ts';
import { parseTime } from '../../times.ts';
import {
  projectContainers,
  projectFilter,
  serviceOf,
  shortName,
  withoutProject,
  type Container,
} from './containers.ts';
import type { EngineEvent } from './events.ts';
import { LABEL } from './labels.ts';
import { LineSplitter } from './lines.ts';
import type { LogPrinter } from './log-printer.ts';

interface LogStream {
  readonly fd: number;
  readonly source: string;
  readonly tty: boolean;
  /** If true, the container's stderr is printed to stdout, as `docker compose logs` does. */
  readonly isLog: boolean;
  readonly frames: FrameReader;
  readonly out: LineSplitter;
  readonly err: LineSplitter;
}

/** The query parameters of `GET /containers/ID/logs`. */
export type LogQuery = Readonly<Record<string, string | number | undefined>>;

/** A container event. */
export interface ContainerEvent {
  readonly kind: 'started' | 'exited';
  readonly id: string;
  readonly service: string;
  readonly exitCode: number;
}

interface Inspected {
  readonly Id: string;
  readonly Config: { readonly Tty: boolean };
  readonly State: {
    readonly Running: boolean;
    readonly Restarting: boolean;
    readonly StartedAt: string;
  };
}

export class Follower {
  readonly printer: LogPrinter;
  private readonly project: string;
  /**
   * The services to follow; empty means all. The project's other services may have been started by another
   * command.
   */
  private readonly services: readonly string[];
  private readonly separator: string;
  /** The query parameters for reading the logs of containers that start later. */
  private readonly query: LogQuery;
  private streams: LogStream[] = [];
  private events: { readonly fd: number; readonly lines: LineSplitter } | undefined;
  /** The containers still running. The follower is done when they have all exited. */
  private alive: string[] = [];
  private restarting: string[] = [];
  private attached: string[] = [];

  constructor(
    printer: LogPrinter,
    project: string,
    services: readonly string[],
    separator: string,
    query: LogQuery,
  ) {
    this.printer = printer;
    this.project = project;
    this.services = services;
    this.separator = separator;
    this.query = query;
  }

  /** True when no more output or events can arrive. */
  get isOver(): boolean {
    return this.streams.length === 0 && (!this.events || this.alive.length === 0);
  }

  /** True when all containers have exited. */
  get isDone(): boolean {
    return this.alive.length === 0;
  }

  private isWatched(service: string): boolean {
    return this.services.length === 0 || this.services.includes(service);
  }

  /** Subscribes to container events from now on. */
  *watch(): Sys<void> {
    const containers = yield* projectContainers(this.project, { all: true });
    this.alive = containers.filter((c) => this.isWatched(serviceOf(c))).map(({ Id }) => Id);
    const filters = [['type', 'container'], projectFilter(this.project)] as const;
    const { fd } = yield* open('GET', '/events', { query: { filters: encodeFilters(filters) } });
    this.events = { fd, lines: new LineSplitter() };
  }

  /** Attaches to a container that may not be running yet. */
  *attach(container: Container): Sys<void> {
    const { Config } = yield* get<Inspected>(`/containers/${container.Id}/json`);
    const { fd } = yield* open('POST', `/containers/${container.Id}/attach`, {
      query: { stream: 1, stdout: 1, stderr: 1 },
      headers: { upgrade: 'tcp', connection: 'Upgrade' },
      stream: true,
    });
    this.attached.push(container.Id);
    this.add(fd, shortName(container, this.separator), Config.Tty, false);
  }

  /** Reads a container's log, from the beginning or as the query specifies. */
  *readLog(id: string, source: string, query: LogQuery): Sys<void> {
    const found = yield* ifPossible(get<Inspected>(`/containers/${id}/json`));
    if (!found) return;
    const since = query['since'] ?? parseTime(found.State.StartedAt, 0);
    const { fd } = yield* open('GET', `/containers/${id}/logs`, {
      query: { stdout: 1, stderr: 1, ...query, since: since === '' ? undefined : since },
    });
    this.add(fd, source, found.Config.Tty, true);
  }

  private add(fd: number, source: string, tty: boolean, isLog: boolean): void {
    const splitters = { out: new LineSplitter(), err: new LineSplitter() };
    this.streams.push({ fd, source, tty, isLog, frames: new FrameReader(fd), ...splitters });
  }

  /** Returns a poll entry for each connection being followed. */
  entries(): PollEntry[] {
    const fds = this.streams.map(({ fd }) => fd);
    if (this.events) fds.push(this.events.fd);
    return fds.map((fd) => ({ fd, read: true }));
  }

  /**
   * Prints pending log output and returns new container events. A container's logs are printed before its
   * exit event is handled.
   */
  *take(ready: readonly PollEntry[]): Sys<ContainerEvent[]> {
    const isReady = (fd: number) => ready.some((entry) => entry.fd === fd);
    for (const stream of this.streams.filter(({ fd }) => isReady(fd))) yield* this.show(stream);
    if (!this.events || !isReady(this.events.fd)) return [];
    const piece = yield* sys.read(this.events.fd);
    if (piece.length === 0) {
      this.alive = [];
      return [];
    }
    const events: ContainerEvent[] = [];
    for (const text of this.events.lines.feed(piece))
      if (text.trim() !== '') events.push(...(yield* this.heed(readJson<EngineEvent>(text))));
    return events;
  }

  private *show(stream: LogStream): Sys<void> {
    const { fd, source, tty, isLog, frames, out, err } = stream;
    const piece = yield* sys.attempt(sys.read(fd));
    if (piece instanceof SysError || piece.length === 0) {
      for (const line of out.end()) yield* this.printer.log(source, line);
      for (const line of err.end()) yield* this.printer.log(source, line, isLog ? 1 : 2);
      this.streams = this.streams.filter((other) => other !== stream);
      yield* sys.attempt(sys.close(fd));
      return;
    }
    const parts = tty ? [{ stream: 1, data: piece }] : frames.feed(piece);
    for (const part of parts) {
      const isError = part.stream === 2 && !isLog;
      for (const line of (isError ? err : out).feed(part.data))
        yield* this.printer.log(source, line, isError ? 2 : 1);
    }
  }

  private *heed({ Action, Actor }: EngineEvent): Sys<ContainerEvent[]> {
    const { ID: id, Attributes: labels } = Actor;
    const service = labels[LABEL.service] ?? '';
    if (!this.isWatched(service)) return [];
    const source = withoutProject(
      labels['name'] ?? '',
      { ...labels, [LABEL.project]: this.project },
      this.separator,
    );
    const exitCode = Number(labels['exitCode'] ?? 0);
    const event = { id, service, exitCode };
    if (Action === 'create') {
      this.keep(id);
      const replaced = labels[LABEL.replace];
      if (replaced !== undefined) yield* this.printer.status(replaced, 'has been recreated');
      return [];
    }
    if (Action === 'start') {
      this.keep(id);
      const isAgain = this.restarting.includes(id);
      if (!this.attached.includes(id) || isAgain) yield* this.readLog(id, source, this.query);
      return [{ ...event, kind: 'started' }];
    }
    if (Action !== 'die') return [];
    const found = yield* ifPossible(get<Inspected>(`/containers/${id}/json`));
    const isRestarting = found?.State.Restarting || found?.State.Running || false;
    yield* this.drain(source);
    const more = isRestarting ? ' (restarting)' : '';
    yield* this.printer.status(source, `exited with code ${exitCode}${more}`);
    if (isRestarting) this.restarting.push(id);
    else this.alive = this.alive.filter((other) => other !== id);
    return [{ ...event, kind: 'exited' }];
  }

  /** Reads a container's final output, which may arrive after its exit event. */
  private *drain(source: string): Sys<void> {
    for (;;) {
      const own = this.streams.filter((stream) => stream.source === source);
      const ready = yield* sys.poll(
        own.map(({ fd }) => ({ fd, read: true })),
        0,
      );
      const next = own.find(({ fd }) => ready.some((entry) => entry.fd === fd));
      if (!next) return;
      yield* this.show(next);
    }
  }

  private keep(id: string): void {
    if (!this.alive.includes(id)) this.alive.push(id);
  }
}
