/** What a demonstration is. */
export interface Demonstration {
  readonly name: string;
  readonly title: string;
  /** What to look at while it plays, in a sentence or two. */
  readonly watch: string;
  /** The view of the page that shows it best. */
  readonly view: 'topology' | 'raft' | 'services' | 'request';
  /** The swarm that it needs; what is missing is made first. */
  readonly managers: number;
  readonly workers: number;
  /** In the language of script.ts. Its last lines hold only if it has shown what it announces. */
  readonly script: string;
}
