import { copyFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { PageEvent, RendererEvent } from 'typedoc';

const MERMAID = createRequire(import.meta.url).resolve('@mermaid-js/tiny/dist/mermaid.tiny.js');
const DIAGRAM = /<pre><code class="mermaid">([\s\S]*?)<\/code>[\s\S]*?<\/pre>/g;

/**
 * A plugin of TypeDoc: the browser draws each `mermaid` code block, with a script that the site serves itself.
 *
 * @param {import('typedoc').Application} app
 */
export function load(app) {
  app.renderer.on(PageEvent.END, (page) => {
    const html = page.contents.replace(DIAGRAM, '<div class="mermaid">$1</div>');
    if (html === page.contents) return;
    const root = '../'.repeat(page.url.split('/').length - 1);
    page.contents = html.replace('</body>', `<script src="${root}assets/mermaid.js"></script></body>`);
  });
  app.renderer.on(RendererEvent.END, ({ outputDirectory }) => {
    copyFileSync(MERMAID, join(outputDirectory, 'assets/mermaid.js'));
  });
}
