/**
 * Finds text for users that isn't marked for translation. A comment that starts with `untranslated:` and gives a
 * reason exempts the code that follows it, and `Untranslated:` in a file's header exempts the file.
 */
import type { Node } from 'oxc-parser';
import { nameOf, walk, type Source } from './syntax.ts';

/** Below the page, most text is terminal output, so only notices are linted. */
const SIMULATOR = ['src/cluster', 'src/docker', 'src/guests', 'src/linux', 'src/sim'];
export const LINTED = ['src/ui', 'src/model', 'src/labs', ...SIMULATOR];

export interface Finding {
  readonly kind: 'unmarked' | 'frozen' | 'number';
  readonly node: Node;
}

export const ADVICE: Readonly<Record<Finding['kind'], string>> = {
  unmarked: 'Mark this text for translation',
  frozen: 'This is translated only once. Put it in a function or in localized()',
  number: 'Use formatNumber, or pass dateLocale()',
};

const TAGS = /^(t|rich|form|inContext)$/;
const SHOWN =
  /^(title|label|alt|placeholder|caption|hint|tooltip|heading|aria-(label|\w*description|valuetext))$/;
const NOT_SHOWN =
  /^(class(Name)?|style|d|points|transform|viewBox|rel|allow|sandbox|accept|keys?|id|href|font|preserveAspectRatio|aria-keyshortcuts|data-.*)$/;
const CODE_CALLS =
  /^(assert|querySelector(All)?|closest|matches|matchMedia|includes|startsWith|endsWith|indexOf|split|has|get|RegExp)$/;
const COMMAND = /^(docker|chaos|curl|drydock|systemctl|npm|npx|sh|cd|cat|ls|echo|rm|mkdir) /;
/** A capitalized word at the start, or a lowercase word next to another word or a value. */
const PROSE =
  /^[A-Z][a-z]+([ ,.:?…']|$)|(^| )[a-z]{2,}[,:]? [\w\0"`]|[\w\0"`][,.:]? [a-z]{2,}([ ,.:?…]|$)/;
const PASS_THROUGH = /^(ConditionalExpression|LogicalExpression|JSXExpressionContainer)$/;

/** Whether no string in a node can be text for users. */
function isCode(node: Node, parent: Node | undefined): boolean {
  if (parent?.type === 'SwitchCase' && parent.test === node) return true;
  if (parent?.type === 'Property' && parent.key === node) return true;
  if (parent?.type === 'MemberExpression' && parent.property === node) return true;
  if (parent?.type === 'CallExpression' && parent.callee !== node)
    if (CODE_CALLS.test(nameOf(parent))) return true;
  if (node.type === 'BinaryExpression') return /^([=!]==|in)$/.test(node.operator);
  if (node.type === 'JSXAttribute' || node.type === 'Property') return NOT_SHOWN.test(nameOf(node));
  if (node.type === 'NewExpression') return CODE_CALLS.test(nameOf(node));
  if (parent?.type === 'JSXElement' && node.type === 'JSXText') {
    const isName = parent.openingElement.attributes.some((each) => nameOf(each) === 'translate');
    return isName || /^(code|pre|kbd)$/.test(nameOf(parent));
  }
  return /^(Import|ExportAll|TS(Type|Interface|LiteralType))/.test(node.type);
}

function isUnmarked(node: Node, ancestors: readonly Node[]): boolean {
  if (node.type === 'JSXText') return /[a-z]{2}/i.test(node.value.replace(/&\w+;/g, ''));
  let text = node.type === 'Literal' && typeof node.value === 'string' ? node.value : '';
  if (node.type === 'TemplateLiteral' && ancestors[0]!.type !== 'TaggedTemplateExpression')
    text = node.quasis.map(({ value }) => value.cooked).join('\0');
  if (!/[a-z]{2}/.test(text) || COMMAND.test(text)) return false;
  const place = ancestors.find(({ type }) => !PASS_THROUGH.test(type))!;
  if (nameOf(place) === 'inContext') return false;
  if (place.type === 'JSXElement' || place.type === 'JSXFragment') return true;
  return PROSE.test(text) || (place.type !== 'CallExpression' && SHOWN.test(nameOf(place)));
}

/** The rules of explanations produce only commands, and facts for the tables in `*words.ts`. */
const WHY_RULES = /^src\/model\/why\/(?!.*(words|values|subject)\.ts)/;

function lintNotices(source: Source): Finding[] {
  const findings: Finding[] = [];
  if (!source.text.includes('.notice(')) return [];
  walk(source, (node, ancestors) => {
    const call = ancestors.find(({ type }) => type === 'CallExpression');
    if (call?.type !== 'CallExpression' || nameOf(call) !== 'notice') return;
    const isText = node.start >= (call.arguments[1]?.start ?? Infinity);
    if (isText && isUnmarked(node, ancestors)) findings.push({ kind: 'unmarked', node });
  });
  return findings;
}

export function lint(source: Source): Finding[] {
  if (SIMULATOR.some((folder) => source.file.startsWith(folder))) return lintNotices(source);
  if (WHY_RULES.test(source.file)) return [];
  if (/^\/\*\*((?!\*\/)[^])*Untranslated:\s/.test(source.text)) return [];
  const comments = source.text.matchAll(
    /(\/\/ untranslated: .+|\/\* untranslated: .+?\*\/\}?)\s*/g,
  );
  const exempt = new Set([...comments].map((match) => match.index + match[0].length));
  const findings: Finding[] = [];
  walk(source, (node, ancestors) => {
    if (ancestors[0] && (exempt.has(node.start) || isCode(node, ancestors[0]))) return false;
    if (isUnmarked(node, ancestors)) findings.push({ kind: 'unmarked', node });
    const isMessage = node.type === 'TaggedTemplateExpression' && TAGS.test(nameOf(node));
    if (isMessage && !ancestors.some(({ type }) => type.includes('Function')))
      findings.push({ kind: 'frozen', node });
    const isLocal = node.type === 'CallExpression' && /^toLocale\w*String$/.test(nameOf(node));
    if (isLocal && nameOf(node.arguments[0]) !== 'dateLocale')
      findings.push({ kind: 'number', node });
    return true;
  });
  return findings;
}
