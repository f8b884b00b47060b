/** The connection that is chosen in the waterfall. The Overview's scenes highlight its path. */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { Flow } from './flows.ts';

/** A container on a request's path. */
export interface PathContainer {
  readonly node: string;
  /** The full ID, or the ID that the hop reported if the container is gone. */
  readonly id: string;
  /** The name in `container:NAME`, or for a task the name in `task:NAME`, such as "web.3". */
  readonly name: string;
  readonly isTask: boolean;
}

/** `flow` is the request's ID, and `hops` are its hops in order. */
export interface ChosenRequest extends Flow {
  /** The nodes that the request reached, in order. The first is the node where it started. */
  readonly nodes: readonly string[];
  /** The container that sent the request; undefined for a program on a node. */
  readonly from: PathContainer | undefined;
  /** The container that the request reached, even if nothing was listening in it. */
  readonly to: PathContainer | undefined;
  /** The published port that the request entered through. */
  readonly port: { readonly node: string; readonly port: number } | undefined;
  /** Undefined unless the request failed. */
  readonly failure: PathFailure | undefined;
}

export interface PathFailure {
  /** The index of the failing hop in `hops`, or -1 if the connection was made and its call failed. */
  readonly hop: number;
  /** The last node that saw the request. */
  readonly node: string;
  /** The node that the request was sent to but got no response from, as over a cut link. */
  readonly lostTo: string | undefined;
  /** A label for the picture, such as "connection refused". */
  readonly label: string;
}

/** `request` is undefined while the waterfall is closed, and before the first request. */
export const useChosenRequest = create<{ readonly request: ChosenRequest | undefined }>(() => ({
  request: undefined,
}));

/** Has the picture highlight a path while the caller is mounted. */
export function useShownPath(request: ChosenRequest | undefined): void {
  useEffect(() => useChosenRequest.setState({ request }), [request]);
  useEffect(() => () => useChosenRequest.setState({ request: undefined }), []);
}
