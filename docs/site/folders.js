import { Converter, ReflectionKind } from 'typedoc';
import { library, sourceOf } from './library.js';
import { SECTIONS } from './navigation.js';

/** A plugin of TypeDoc: a page is called by its heading and stands in its section of the index, a module by its subpath. */
export function load(app) {
  const subpaths = new Map(
    Object.entries(library.exports).map(([subpath, target]) => [sourceOf(target), subpath.replace('.', library.name)]),
  );

  app.converter.on(Converter.EVENT_CREATE_DOCUMENT, (_, page) => {
    const path = page.project.files.getReflectionPath(page);
    page.frontmatter.group = SECTIONS.find(({ pages }) => pages.includes(path))?.title;
    page.name = headingOf(page) ?? page.name;
  });
  app.converter.on(Converter.EVENT_CREATE_DECLARATION, (_, declaration) => {
    if (!declaration.kindOf(ReflectionKind.Module)) return;
    declaration.name = subpaths.get(declaration.project.files.getReflectionPath(declaration)) ?? declaration.name;
  });
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project: { readme } }) => {
    // The first page has the name of the package above it.
    if (readme?.[0] !== undefined) readme[0].text = readme[0].text.replace(/^# .+\n/, '');
  });
}

function headingOf({ content }) {
  const text = content.map((part) => part.text).join('');
  return /^# (.+)$/m.exec(text)?.[1].replaceAll('`', '');
}
