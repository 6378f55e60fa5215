import type { Server } from 'node:http';
import type { INestApplication } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import request from 'supertest';
import { DataSource } from 'typeorm';
import { AppModule } from '../src/app.module';
import { MailService } from '../src/mail/mail.service';

const ada = { name: 'Ada', email: 'ada@example.com' };
const welcome = jest.fn();
let app: INestApplication<Server>;

const register = () => request(app.getHttpServer()).post('/users').send(ada);

beforeAll(async () => {
  const module = await Test.createTestingModule({ imports: [AppModule] })
    .overrideProvider(MailService)
    .useValue({ welcome })
    .compile();
  app = module.createNestApplication();
  await app.init();
});

beforeEach(async () => {
  welcome.mockClear();
  await app.get(DataSource).synchronize(true);
});

afterAll(async () => {
  const dataSource = app.get(DataSource);
  await app.close().finally(async () => {
    if (dataSource.isInitialized) await dataSource.destroy();
  });
});

it('welcomes a new user', async () => {
  await register().expect(201);
  expect(welcome.mock.calls).toMatchObject([[ada]]);
});

it('rejects an address that is taken', async () => {
  await register().expect(201);
  await register().expect(409);
  expect(welcome).toHaveBeenCalledTimes(1);
});
