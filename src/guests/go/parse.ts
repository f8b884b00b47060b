/** A file of Go: its package, its imports and declarations. */
import { refuseDeepTree } from '../../lib/base/index.ts';
import { Statements } from './parse-statements.ts';
import { NotSimulated } from './not-simulated.ts';
import { encodeRune } from './runes.ts';
import { unquote } from './scanner.ts';
import type { Complaint, SourceFile } from './sources.ts';
import type { ConstDecl, Decl, Expr, File, FuncDecl, TypeDecl, TypeParam } from './tree.ts';

const TOP = ['import', 'const', 'type', 'var', 'func'];
/** Of what hangs together without being nested: a sum of many terms. */
const DEPTH_MAX = 700;

class Parser extends Statements {
  file1(): File | undefined {
    if (!this.got('package')) {
      this.wrong('package statement must be first');
      return undefined;
    }
    const name = this.name();
    this.want(';');
    if (this.complaints.length > 0) return undefined;
    const declarations: Decl[] = [];
    let before = '';
    while (!this.isEnd()) {
      const keyword = this.token.text;
      if (keyword === 'import' && before !== 'import' && before !== '')
        this.wrong('imports must appear before other declarations');
      before = keyword;
      if (TOP.includes(keyword) && this.token.kind === 'keyword')
        declarations.push(...this.declaration(keyword));
      else {
        const last = declarations.at(-1);
        this.wrong(
          keyword === '{' && last?.k === 'func' && !last.body
            ? 'unexpected semicolon or newline before {'
            : 'non-declaration statement outside function body',
        );
        this.advance(...TOP);
        continue;
      }
      if (this.isEnd() || this.got(';')) continue;
      this.wrong('after top level declaration');
      this.advance(...TOP);
    }
    return { package: name, declarations };
  }

  protected declaration(keyword: string): Decl[] {
    this.next();
    if (keyword === 'func') return [this.func()];
    const found: Decl[] = [];
    let iota = 0;
    let last: ConstDecl | undefined;
    const one = () => {
      if (keyword === 'import') found.push(this.import());
      else if (keyword === 'type') found.push(this.typeDeclaration());
      else if (keyword === 'var') found.push(this.variable());
      else found.push((last = this.constant(iota++, last)));
    };
    if (this.got('(')) this.list(`${keyword} declaration`, ';', ')', one);
    else one();
    return found;
  }

  private import(): Decl {
    const { at } = this.token;
    let name;
    if (this.is('.')) {
      name = { k: 'name', at, name: '.' } as const;
      this.next();
    } else if (this.isName()) name = this.name();
    const { text, literal, at: pathAt } = this.token;
    if (literal !== 'string') {
      this.wrong('missing import path');
      this.advance(';', ')');
      return { k: 'import', at, name, path: '', pathAt };
    }
    this.next();
    return { k: 'import', at, name, path: unquote(text, encodeRune), pathAt };
  }

  /** `=`, or `:=` with a complaint. */
  private gotAssign(): boolean {
    if (this.is(':=')) this.wrong('expected =');
    return this.got('=') || this.got(':=');
  }

  private names() {
    const names = [this.name()];
    while (this.got(',')) names.push(this.name());
    return names;
  }

  private variable(): Decl {
    const { at } = this.token;
    const names = this.names();
    if (this.gotAssign())
      return { k: 'var', at, names, type: undefined, values: this.expressions() };
    const type = this.type();
    return { k: 'var', at, names, type, values: this.gotAssign() ? this.expressions() : [] };
  }

  private constant(iota: number, last: ConstDecl | undefined): ConstDecl {
    const { at } = this.token;
    const names = this.names();
    let type: Expr | undefined;
    if (!this.is(';') && !this.is(')') && !this.isEnd()) {
      type = this.typeIfAny();
      if (this.gotAssign())
        return { k: 'const', at, names, type, values: this.expressions(), iota };
    }
    return { k: 'const', at, names, type: type ?? last?.type, values: last?.values ?? [], iota };
  }

  private typeDeclaration(): TypeDecl {
    const { at } = this.token;
    const name = this.name();
    const bracketAt = this.token.at;
    let params: TypeParam[] = [];
    if (this.got('[')) {
      const array = (length: Expr | undefined): TypeDecl => {
        this.want(']');
        const type: Expr = { k: 'array', at: bracketAt, length, of: this.type() };
        return { k: 'type', at, name, params, isAlias: false, type };
      };
      if (this.is(']')) return array(undefined);
      if (!this.isName()) return array(this.expression());
      const first = this.name();
      if (this.is(']') || /^[-+*/.]$/.test(this.token.text)) return array(this.expression(first));
      params = this.typeParameters(first);
    }
    const isAlias = this.got('=');
    const type = this.typeIfAny();
    if (!type) {
      this.wrong('in type declaration');
      this.advance(';', ')');
    }
    return { k: 'type', at, name, params, isAlias, type: type ?? { k: 'bad', at } };
  }

  private func(): FuncDecl {
    const { at } = this.token;
    let receiver;
    if (this.is('(')) {
      const receivers = this.parameters();
      [receiver] = receivers;
      if (receivers.length === 0) this.wrong('method has no receiver', at);
      if (receivers.length > 1) this.wrong('method has multiple receivers', at);
    }
    if (!this.isName()) {
      this.wrong(`expected name${receiver ? '' : ' or ('}`);
      this.advance('{', ';');
    }
    const name = this.isName() ? this.name() : ({ k: 'name', at, name: '_' } as const);
    const params = this.got('[') ? this.typeParameters() : [];
    const signature = this.signature(at);
    const body = this.is('{') ? this.body() : undefined;
    return { k: 'func', at, name, receiver, params, signature, body };
  }
}

/** Mistakes within words do not keep the rest from being looked at. */
export const isSyntax = ({ text }: Complaint): boolean => text.startsWith('syntax error');

/** Nothing where there were mistakes. */
export function parseFile(source: SourceFile, complaints: Complaint[]): File | undefined {
  const found: Complaint[] = [];
  const file = new Parser(source, found).file1();
  complaints.push(...found);
  if (!file || found.some(isSyntax)) return undefined;
  refuseDeepTree(file, DEPTH_MAX, () => new NotSimulated('very deeply nested code'));
  return file;
}
