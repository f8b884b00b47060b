/** A connection joined to the standard streams, as netcat and telnet do it. */
import { sys, type Sys } from '../../kernel';

export interface RelayRules {
  /** The end of the input is told to the other side. */
  readonly shuts: boolean;
  /** Leaves so long after the end of the input; never if not given. */
  readonly quitUs?: number | undefined;
  /** Goes on until the input has ended, too. */
  readonly waitsForInput?: boolean;
}

/** Copies both ways until the other side has ended. Answers whether it did: false when we left. */
export function* relay(fd: number, rules: RelayRules): Sys<boolean> {
  let state = { input: true, net: true };
  while (state.net || (state.input && rules.waitsForInput)) {
    state = { ...(yield* sys.turn('relay', state)) };
    const wanted = [
      ...(state.net ? [{ fd, read: true as const }] : []),
      ...(state.input ? [{ fd: 0, read: true as const }] : []),
    ];
    const ready = yield* sys.poll(wanted, state.input ? undefined : rules.quitUs);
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
