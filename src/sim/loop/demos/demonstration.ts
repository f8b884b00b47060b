/** The type that describes a demo. */
export interface Demonstration {
  readonly name: string;
  readonly title: string;
  /** A sentence or two on what to watch while the demo plays. */
  readonly watch: string;
  /** The view of the page that shows the demo best. */
  readonly view: 'topology' | 'raft' | 'services' | 'request';
  /** The swarm that the demo needs; anything missing is created first. */
  readonly managers: number;
  readonly workers: number;
  /**
   * The script, in the language of script.ts. Its last lines succeed only if the demo showed what it
   * announced.
   */
  readonly script: string;
}
