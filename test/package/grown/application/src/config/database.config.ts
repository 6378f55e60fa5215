import { join } from 'node:path';
import { Injectable } from '@nestjs/common';
import { ConfigService } from '@nestjs/config';
import type {
  TypeOrmModuleOptions,
  TypeOrmOptionsFactory,
} from '@nestjs/typeorm';

@Injectable()
export class DatabaseConfig implements TypeOrmOptionsFactory {
  constructor(private readonly config: ConfigService) {}

  createTypeOrmOptions(): TypeOrmModuleOptions {
    return {
      type: 'postgres',
      host: this.config.getOrThrow<string>('DB_HOST'),
      port: Number(this.config.getOrThrow<string>('DB_PORT')),
      username: this.config.getOrThrow<string>('DB_USER'),
      password: this.config.get<string>('DB_PASSWORD'),
      database: this.config.getOrThrow<string>('DB_NAME'),
      autoLoadEntities: true,
      synchronize: this.config.get<string>('NODE_ENV') === 'test',
      migrations: [join(__dirname, '../migrations/*{.ts,.js}')],
    };
  }
}
