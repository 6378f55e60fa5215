import { readdirSync, readFileSync } from 'node:fs';
import { extname } from 'node:path';
import { Get, Inject, NotFoundException, Param, Req, Res } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { ResolvedDashboardOptions } from '../dashboard-options.js';
import { OPTIONS } from '../dashboard-services.js';
import { Replies } from './api-controller.js';

const FOLDER = new URL('../page/', import.meta.url);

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

  /** @param folder where the browser finds `assets/`, with a slash at its end; not from the request. */
  page(folder: string): string {
    return this.html.replaceAll('{{folder}}', folder);
  }

  asset(name: string): Asset | undefined {
    return this.assets.get(name);
  }
}

/** Serves the page and its assets. They contain no data, but have the application's guards too. */
export class PageController {
  constructor(
    @Inject(PageFiles) private readonly files: PageFiles,
    @Inject(Replies) private readonly replies: Replies,
    @Inject(HttpAdapterHost) private readonly host: HttpAdapterHost,
    @Inject(OPTIONS) private readonly options: ResolvedDashboardOptions,
  ) {}

  @Get()
  page(@Req() request: unknown, @Res() response: unknown): void {
    this.replies.file(response, 'text/html; charset=utf-8', this.files.page(this.folderAsSeenFrom(request)));
  }

  @Get('assets/:name')
  asset(@Param('name') name: string, @Res() response: unknown): void {
    const file = this.files.asset(name);
    if (file === undefined) throw new NotFoundException('There is no such file.');
    this.replies.file(response, file.contentType, file.text);
  }

  /** Returns a relative path, because proxies can add prefixes that only the browser sees. */
  private folderAsSeenFrom(request: unknown): string {
    const url: unknown = this.host.httpAdapter.getRequestUrl(request);
    const [path = ''] = String(url).split('?');
    return path.endsWith('/') ? './' : `./${this.options.path.split('/').at(-1)}/`;
  }
}
