import { Test } from '@nestjs/testing';
import { getRepositoryToken } from '@nestjs/typeorm';
import { DataSource } from 'typeorm';
import { MailService } from '../mail/mail.service';
import { User } from './user.entity';
import { UsersService } from './users.service';

const ada = { id: 1, name: 'Ada', email: 'ada@example.com' };

async function setUp(isTaken: boolean) {
  const runner = {
    startTransaction: jest.fn(),
    commitTransaction: jest.fn(),
    release: jest.fn(),
    manager: { save: jest.fn().mockResolvedValue(ada) },
  };
  const users = { existsBy: jest.fn().mockResolvedValue(isTaken) };
  const module = await Test.createTestingModule({
    providers: [
      UsersService,
      { provide: getRepositoryToken(User), useValue: users },
      { provide: DataSource, useValue: { createQueryRunner: () => runner } },
      { provide: MailService, useValue: { welcome: jest.fn() } },
    ],
  }).compile();
  return module;
}

it('welcomes a new user', async () => {
  const module = await setUp(false);
  await module.get(UsersService).register(ada.name, ada.email);
  expect(module.get(MailService)).toHaveProperty('welcome.mock.calls', [[ada]]);
});

it('rejects an address that is taken', async () => {
  const module = await setUp(true);
  await expect(
    module.get(UsersService).register(ada.name, ada.email),
  ).rejects.toThrow('Conflict');
});
