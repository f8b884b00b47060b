/** The text of a file; its documents are parsed once, though the project's name is asked for first. */
import { NodeDecoder, YamlDocuments, YamlError, type YamlNode } from '../../../../lib/go-compat';

export class SourceText {
  private parsed: YamlNode[] = [];
  private rest: YamlDocuments;

  constructor(readonly text: string) {
    this.rest = new YamlDocuments(text);
  }

  private node(at: number): YamlNode | undefined {
    if (at >= this.parsed.length) {
      const next = this.rest.next();
      if (next) this.parsed.push(next);
    }
    return this.parsed[at];
  }

  /** The `name` in the first document, which has to be one. */
  firstName(): string {
    const node = this.node(0);
    if (!node) return '';
    const decoder = new NodeDecoder();
    const name = decoder.field(node, 'name', 'cli.named');
    decoder.finish();
    return name;
  }

  /** Of all documents up to one that cannot be read. */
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
    this.rest = new YamlDocuments(this.text);
  }

  /** The documents; who takes them may change them. */
  *take(): Iterable<YamlNode> {
    for (let at = 0, node = this.node(0); node; node = this.node(++at)) yield node;
    this.forget();
  }
}
