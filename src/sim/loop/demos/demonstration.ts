/** The type that describes a demo. */
export interface Demonstration {
  readonly name: string;
  readonly title: string;
  /** A sentence or two on what to watch while the demo plays. */
  readonly watch: string;
  /** The view of the page that shows the demo best. */
  readonly view: 'topology' | 'raft' | 'services' | 'request';
  /** The numbers of managers and workers that the demo needs. Missing nodes are added before it starts. */
  readonly managers: number;
  readonly workers: number;
  /**
   * The demo's script, in the language defined in script.ts. Its last lines act as assertions: they succeed
   * only if the behavior that the demo describes really happened.
   */
  readonly script: string;
}
