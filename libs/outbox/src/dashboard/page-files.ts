import { extname } from 'node:path';
import { readPageTexts } from './page-texts.js';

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
  private readonly texts = readPageTexts();
  private readonly html = this.texts['index.html'] ?? '';
  private readonly assets = new Map<string, Asset>(
    Object.entries(this.texts).flatMap(([name, text]) => {
      const contentType = CONTENT_TYPES[extname(name)];
      return contentType === undefined ? [] : [[name, { contentType, text }]];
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
