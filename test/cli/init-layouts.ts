import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../docs/pages.js';

/** Below the repository, so that the library and the compiler are found as in an application's node_modules. */
export const LAYOUTS = join(ROOT, 'test/cli/.init');

export type Files = Readonly<Record<string, string>>;

/** A folder with these files, and a manifest as `nest new` and `npm install @nestjs/typeorm typeorm pg` leave it. */
export class Layout {
  readonly directory: string;

  constructor(name: string, files: Files, { type }: { readonly type?: 'module' } = {}) {
    this.directory = join(LAYOUTS, name);
    const dependencies = { '@nestjs/core': '*', '@nestjs/typeorm': '*', typeorm: '*', pg: '*' };
    this.write({ 'package.json': JSON.stringify({ name, type, dependencies }), ...files });
  }

  write(files: Files): void {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.directory, path)), { recursive: true });
      writeFileSync(join(this.directory, path), text);
    }
  }

  read(path = 'src/app.module.ts'): string {
    return readFileSync(join(this.directory, path), 'utf8');
  }
}

const SERVICE = `import { Injectable } from '@nestjs/common';

@Injectable()
export class AppService {
  getHello(): string {
    return 'Hello World!';
  }
}
`;

const CONTROLLER = `import { Controller, Get } from '@nestjs/common';
import { AppService } from './app.service';

@Controller()
export class AppController {
  constructor(private readonly appService: AppService) {}

  @Get()
  getHello(): string {
    return this.appService.getHello();
  }
}
`;

/** The root module of `nest new`, with TypeOrmModule as its documentation shows it. */
const MODULE = `import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AppController } from './app.controller';
import { AppService } from './app.service';

@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: process.env.DATABASE_URL,
      autoLoadEntities: true,
      synchronize: true,
    }),
  ],
  controllers: [AppController],
  providers: [AppService],
})
export class AppModule {}
`;

const MAIN = `import { NestFactory } from '@nestjs/core';
import { AppModule } from './app.module';

async function bootstrap() {
  const app = await NestFactory.create(AppModule);
  await app.listen(process.env.PORT ?? 3000);
}
void bootstrap();
`;

/** As `nest new` of Nest 11 writes it: CommonJS. */
export const NEST_11: Files = {
  'src/main.ts': MAIN,
  'src/app.module.ts': MODULE,
  'src/app.controller.ts': CONTROLLER,
  'src/app.service.ts': SERVICE,
};

/** As `nest new` of Nest 12 writes it: ES modules, whose imports name the extension. */
export const NEST_12: Files = Object.fromEntries(
  Object.entries(NEST_11).map(([path, text]) => [path, text.replaceAll(/(from '\.[^']*)'/g, "$1.js'")]),
);

/** A root module with other options. */
export function moduleOf(imports: string, { before = '' }: { readonly before?: string } = {}): Files {
  return {
    'src/app.module.ts': `import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
${before}
@Module({
  ${imports}
})
export class AppModule {}
`,
  };
}
