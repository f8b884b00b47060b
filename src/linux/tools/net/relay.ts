/** Relays between a connection and the standard streams, as netcat and telnet do. */
import { sys, type Sys } from '../../kernel/index.ts';

export interface RelayRules {
  /** Shuts down the sending side at EOF on stdin. */
  readonly shuts: boolean;
  /** How long the relay keeps running after EOF on stdin. By default, there is no limit. */
  readonly quitUs?: number | undefined;
  /** How long the relay waits while neither side sends anything. By default, there is no limit. */
  readonly idleUs?: number | undefined;
  /** If true, the relay keeps running after the peer closes the connection, until stdin reaches EOF too. */
  readonly waitsForInput?: boolean;
}

/**
 * Copies data in both directions. Returns true if the peer closed the connection, or false if this side quit
 * first.
 */
export function* relay(fd: number, rules: RelayRules): Sys<boolean> {
  let state = { input: true, net: true };
  while (state.net || (state.input && rules.waitsForInput)) {
    state = { ...(yield* sys.turn('relay', state)) };
    const wanted = [
      ...(state.net ? [{ fd, read: true as const }] : []),
      ...(state.input ? [{ fd: 0, read: true as const }] : []),
    ];
    const ready = yield* sys.poll(wanted, (state.input ? undefined : rules.quitUs) ?? rules.idleUs);
    if (ready.length === 0) return false;
    if (ready.some((r) => r.fd === fd)) {
      const bytes = yield* sys.read(fd);
      if (bytes.length === 0) state.net = false;
      else yield* sys.write(1, bytes);
    }
    if (ready.some((r) => r.fd === 0)) {
      const bytes = yield* sys.read(0);
      if (bytes.length === 0) {
        state.input = false;
        if (rules.shuts) yield* sys.shutdown(fd);
      } else if (state.net) yield* sys.write(fd, bytes);
    }
  }
  return true;
}
