/** Container lookup through the Engine API's inspect endpoint. */
import type { Sys } from '../../../../linux/kernel/index.ts';
import { get } from '../../client.ts';
import type { Inspected } from '../../inspect.ts';
import { engineObject } from '../../engine-shapes.ts';

/** The fields of `GET /containers/NAME/json` that the client uses. */
export interface ContainerDetails {
  readonly Id: string;
  readonly Name: string;
  readonly Config: { readonly Tty: boolean; readonly OpenStdin: boolean };
  readonly State: {
    readonly Running: boolean;
    readonly Paused: boolean;
    readonly Restarting: boolean;
    readonly ExitCode: number;
  };
  readonly HostConfig: { readonly AutoRemove: boolean; readonly NetworkMode: string };
}

export function* inspectContainer(name: string): Sys<ContainerDetails> {
  return yield* get<ContainerDetails>(`/containers/${name}/json`, {
    missing: ['container', name],
  });
}

export function* findContainer(name: string, size: boolean): Sys<Inspected> {
  const raw = yield* get<Record<string, unknown>>(`/containers/${name}/json`, {
    query: { size: size ? 1 : undefined },
    missing: ['container', name],
  });
  return { raw, typed: engineObject('ContainerJSON', raw), keepsRaw: true };
}
