/**
 * A Compose file's source text. The loader reads the file twice, first for the project name and then in full,
 * so the parsed YAML documents are cached.
 */
import {
  NodeDecoder,
  YamlDocuments,
  YamlError,
  type YamlNode,
} from '../../../../lib/go-compat/index.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

export class SourceText {
  readonly text: string;
  private readonly version = inRelease(COMPOSE_LOADER).yaml;
  private parsed: YamlNode[] = [];
  private rest: YamlDocuments;

  constructor(text: string) {
    this.text = text;
    this.rest = new YamlDocuments(text, this.version);
  }

  private node(at: number): YamlNode | undefined {
    if (at >= this.parsed.length) {
      const next = this.rest.next();
      if (next) this.parsed.push(next);
    }
    return this.parsed[at];
  }

  /** The `name` in the first document. Throws if that document is invalid. */
  firstName(): string {
    const node = this.node(0);
    if (!node) return '';
    const decoder = new NodeDecoder(this.version);
    const name = decoder.field(node, 'name', 'cli.named');
    decoder.finish();
    return name;
  }

  /** The top-level `name` of each YAML document in the file, stopping at the first invalid document. */
  names(): string[] {
    const names: string[] = [];
    try {
      for (let at = 0, node = this.node(0); node; node = this.node(++at))
        names.push(new NodeDecoder().field(node, 'name', 'cli.named'));
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      this.forget();
    }
    return names;
  }

  private forget(): void {
    this.parsed = [];
    this.rest = new YamlDocuments(this.text, this.version);
  }

  /** Yields the file's YAML documents, which the caller may modify. */
  *take(): Iterable<YamlNode> {
    for (let at = 0, node = this.node(0); node; node = this.node(++at)) yield node;
    this.forget();
  }
}
