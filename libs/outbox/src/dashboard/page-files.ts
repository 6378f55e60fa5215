import { readdirSync, readFileSync } from 'node:fs';
import { extname } from 'node:path';

/** The build bundles this file into dashboard/index.js, so it must stay in that folder. */
const FOLDER = new URL('./page/', import.meta.url);

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.svg': 'image/svg+xml; charset=utf-8',
};

interface Asset {
  readonly contentType: string;
  readonly text: string;
}

/** The page's files, loaded once. A request can never name another file on the disk. */
export class PageFiles {
  private readonly html = readFileSync(new URL('index.html', FOLDER), 'utf8');
  private readonly assets = new Map<string, Asset>(
    readdirSync(FOLDER).flatMap((name) => {
      const contentType = CONTENT_TYPES[extname(name)];
      return contentType === undefined
        ? []
        : [[name, { contentType, text: readFileSync(new URL(name, FOLDER), 'utf8') }]];
    }),
  );

  /** @param folder the path before `assets/`, with a trailing slash. It must not come from the request. */
  page(folder: string): string {
    return this.html.replaceAll('{{folder}}', folder);
  }

  asset(name: string): Asset | undefined {
    return this.assets.get(name);
  }
}
