import { existsSync } from 'node:fs';
import { extname, relative } from 'node:path';
import { Converter, ReflectionKind } from 'typedoc';

const SHOWN_BY_BROWSERS = ['.png', '.svg', '.json', '.yml', '.sql'];

/** A plugin of TypeDoc: the site has no sources, so a link to one becomes its text, with the path that it would have led to. */
export function load(app) {
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }) => {
    const pages = project.getReflectionsByKind(ReflectionKind.Document);
    for (const parts of [project.readme ?? [], ...pages.map(({ content }) => content)]) {
      for (const [index, part] of parts.entries()) {
        const path = part.kind === 'relative-link' && project.files.resolve(part.target, project);
        if (typeof path !== 'string' || SHOWN_BY_BROWSERS.includes(extname(path))) continue;
        if (!existsSync(path)) app.logger.error(`A page links to ${path}, which is not there.`);
        unlink(parts, index, relative(process.cwd(), path));
      }
    }
  });
}

/** `[`, what the link says (code is a part of its own), `](`, the link, `)`. */
function unlink(parts, index, path) {
  const opening = parts.findLastIndex(({ kind, text }, at) => at < index && kind === 'text' && text.includes('['));
  const [before, after] = [parts[index - 1], parts[index + 1]];
  if (opening < 0 || !before.text.endsWith('](') || !after?.text.startsWith(')')) return;
  before.text = before.text.slice(0, -2);
  after.text = after.text.slice(1);
  const bracket = parts[opening].text.lastIndexOf('[');
  const said = [
    parts[opening].text.slice(bracket + 1),
    ...parts.slice(opening + 1, index).map(({ text }) => text),
  ].join('');
  parts[opening].text = parts[opening].text.slice(0, bracket) + parts[opening].text.slice(bracket + 1);
  parts[index] = { kind: 'text', text: path.includes(said.replaceAll('`', '')) ? '' : ` (\`${path}\`)` };
}
