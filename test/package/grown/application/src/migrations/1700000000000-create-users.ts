import type { MigrationInterface, QueryRunner } from 'typeorm';

export class CreateUsers1700000000000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      'create table users (id serial primary key, name varchar not null, email varchar not null)',
    );
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query('drop table users');
  }
}
