/**
 * Diagnostics of the Dockerfile frontend: warnings, "did you mean" suggestions, and release-specific error
 * wording.
 */
import type { BuildWarningRecord, SourceLocation } from '../../../../api/index.ts';
import { DOCKERFILE_ERRORS, DOCKERFILE_FRONTEND } from '../../../../api/versions/index.ts';
import type { ParsedDockerfile } from '../dockerfile/dockerfile.ts';
import type { LineRange } from '../dockerfile/failure.ts';
import type { Stages } from '../dockerfile/instructions.ts';
import { withSuggestion } from '../dockerfile/suggest.ts';
import { checkBases, checkFile } from '../lint/file-checks.ts';
import { Linter, checkDirective, shortWarning } from '../lint/linter.ts';
import type { RunningBuild } from './running-build.ts';
import { environmentOf, metaArgsOf } from './stages.ts';

export class Advice {
  private readonly job: RunningBuild;
  private readonly filename: string;
  private readonly text: string;
  private readonly buildArgs: ReadonlyMap<string, string>;
  /** The linter for this Dockerfile; undefined if the frontend has none. */
  readonly linter: Linter | undefined;
  private stages: Stages | undefined;

  constructor(
    job: RunningBuild,
    filename: string,
    text: string,
    buildArgs: ReadonlyMap<string, string>,
  ) {
    this.job = job;
    this.filename = filename;
    this.text = text;
    this.buildArgs = buildArgs;
    if (!job.core.inRelease(DOCKERFILE_FRONTEND).advises) return;
    this.linter = new Linter(buildArgs.get('BUILDKIT_DOCKERFILE_CHECK') ?? checkDirective(text));
  }

  get stageNames(): string[] {
    return (this.stages?.stages ?? []).map(({ name }, i) => name || `stage-${i}`);
  }

  checkFile(parsed: ParsedDockerfile, stages: Stages): void {
    this.stages = stages;
    if (this.linter) checkFile(this.linter, parsed, stages);
  }

  checkBases({ dialect }: ParsedDockerfile, stages: Stages): void {
    if (!this.linter) return;
    const own = stages.metaArgs.flatMap(({ args }) => args.map(({ key }) => key));
    const presets = environmentOf(metaArgsOf(stages, { buildArgs: new Map(), dialect }));
    const values = environmentOf(metaArgsOf(stages, { buildArgs: this.buildArgs, dialect }));
    const names = values.map((entry) => entry.slice(0, entry.indexOf('=')));
    const declared = [...own, ...names];
    checkBases(this.linter, stages.stages, { dialect, presets, values, declared });
  }

  /** Rewrites an error message to match the wording of this Docker release's Dockerfile frontend. */
  reworded(message: string): string {
    let text = message;
    for (const [was, is] of this.job.core.inRelease(DOCKERFILE_ERRORS))
      text = text.replace(was, is);
    return this.linter ? withSuggestion(text, this.stageNames) : text;
  }

  placeOf(lines: LineRange): SourceLocation {
    return { filename: this.filename, text: this.text, lines };
  }

  /** Sends all warnings to the client, attached to the step that read the Dockerfile. */
  tell(vertex: string): void {
    for (const warning of this.linter?.warnings.splice(0) ?? []) {
      const { rule, text, lines } = warning;
      const { tags } = this.job.options;
      const record: BuildWarningRecord = {
        kind: 'build-warning',
        tags,
        rule,
        text,
        line: lines?.[1],
      };
      this.job.core.runtime.report(record);
      this.job.warn({
        vertex,
        short: shortWarning(warning),
        detail: [warning.why],
        url: warning.url,
        ...(warning.lines ? { source: this.placeOf(warning.lines) } : {}),
      });
    }
  }
}
