import { beforeAll, describe, expect, test } from 'vitest';
import { activate } from '../../i18n/index.ts';
import { translatorOf } from '../../i18n/catalog.ts';
import { withoutAccents } from '../../i18n/words.ts';
import { labText, loadContent } from '../../labs/index.ts';
import { LAB_INDEX } from '../../labs/built-in/catalog-index.ts';
import { explainWords } from '../guide/text/explain.ts';
import { searchLabs } from './search.ts';

const found = (query: string) =>
  searchLabs(query)
    .map(({ lab }) => lab.id)
    .slice(0, 3);

describe.each([
  ['es', 'volumenes', 'Las [imágenes], no «engine x» ni puertoñ, de un [nodo].'],
  ['pt-BR', 'dados volume', 'As [imagens] de um [nó].'],
  ['zh-CN', '卷数据', '从[Dockerfile]构建[镜像]并运行[容器]。'],
])('in %s', (language, query, sentence) => {
  beforeAll(async () => {
    await loadContent(language);
    activate(translatorOf({ language, messages: {}, stored: [] }));
    return () => activate(undefined);
  });

  test('a lab is found by its topic, also in English', () => {
    expect(found(query)).toContain('04-volumes');
    expect(found('volume')).toContain('04-volumes');
  });

  test('a lab is found by its title without accents', () => {
    for (const { id, title } of LAB_INDEX.filter(({ path }) => path === 'swarm'))
      expect(found(withoutAccents(labText(title))), labText(title)).toContain(id);
  });

  test('glossary terms are found in prose', () => {
    const [html] = explainWords([sentence.replace(/[[\]]/g, '')], language);
    expect(html!.replace(/<dfn[^>]*>(.*?)<\/dfn>/g, '[$1]')).toBe(sentence);
  });
});
