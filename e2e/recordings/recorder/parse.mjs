// Parser for the scenario language (see ../README.md). The result is {name, title, topic, nodes, preamble,
// normalise, steps}.
export function parse(text) {
  const s = { name: '', title: '', topic: '', nodes: 1, preamble: '', normalise: [], steps: [] };
  const lines = text.split('\n');
  for (let i = 0; i < lines.length; i++) {
    const l = lines[i];
    let m;
    if (!l.trim() || l.startsWith('//')) continue;
    if ((m = /^#(name|title|topic|nodes|preamble|normalise|set):\s*(.*)$/.exec(l))) {
      s[m[1]] = m[1] === 'nodes' ? +m[2] : m[1] === 'normalise' ? m[2].split(/\s+/) : m[2];
      continue;
    }
    if ((m = /^wait(?:@(node\d+))?(?:\((\d+)\))?:\s*(.*)$/.exec(l))) {
      const st = { wait: m[3] };
      if (m[1]) st.node = m[1];
      if (m[2]) st.timeout = +m[2];
      s.steps.push(st);
      continue;
    }
    if ((m = /^power (off|on|stop|start) (node\d+)$/.exec(l))) {
      s.steps.push({ power: m[1], node: m[2] });
      continue;
    }
    if ((m = /^addif (node\d+) (\S+) (\S+)$/.exec(l))) {
      s.steps.push({ addif: { node: m[1], name: m[2], address: m[3] } });
      continue;
    }
    if ((m = /^file (node\d+) (\S+)(?: (\d+))? <<$/.exec(l))) {
      const body = [];
      while (lines[++i] !== '<<' && i < lines.length) body.push(lines[i]);
      const f = { node: m[1], path: m[2], content: body.map((x) => x + '\n').join('') };
      if (m[3]) f.mode = m[3];
      s.steps.push({ file: f });
      continue;
    }
    if ((m = /^(node)?(\d+)((?:\s*\[[^\]]*\])*)\$ (.*)$/.exec(l))) {
      const st = { node: `node${m[2]}`, cmd: m[4] };
      for (const o of m[3].matchAll(/\[([^\]]*)\]/g)) {
        const [k, ...v] = o[1].split('=');
        const val = v.join('=');
        if (k === 'ps')
          st.columns = ['NAME', 'IMAGE', 'DESIRED STATE', 'CURRENT STATE', 'ERROR', 'PORTS'];
        else if (k === 'tty') {
          st.tty = true;
          st.compare = st.compare || 'screen';
        } else if (k === 'save') st.save = val;
        else if (k === 'stdin') st.stdin = JSON.parse(`"${val}"`);
        else if (k === 'columns') st.columns = val.split(',');
        else if (k === 'timeout') st.timeout = +val;
        else if (k === 'norm') st.normalise = val.split(',');
        else if (k === 'drop') (st.drop ||= []).push(val);
        else st.compare = k;
      }
      while (lines[i + 1]?.startsWith('> ')) st.cmd += '\n' + lines[++i].slice(2);
      s.steps.push(st);
      continue;
    }
    throw new Error(`line ${i + 1}: ${l}`);
  }
  return s;
}
