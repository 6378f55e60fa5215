import { ConflictException, Injectable } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import { DataSource, Repository } from 'typeorm';
import { MailService } from '../mail/mail.service';
import { User } from './user.entity';

@Injectable()
export class UsersService {
  constructor(
    @InjectRepository(User) private readonly users: Repository<User>,
    private readonly dataSource: DataSource,
    private readonly mail: MailService,
  ) {}

  async register(name: string, email: string): Promise<User> {
    if (await this.users.existsBy({ email })) throw new ConflictException();
    const runner = this.dataSource.createQueryRunner();
    try {
      await runner.startTransaction();
      const user = await runner.manager.save(User, { name, email });
      await runner.commitTransaction();
      await this.mail.welcome(user);
      return user;
    } catch (error) {
      if (runner.isTransactionActive) await runner.rollbackTransaction();
      throw error;
    } finally {
      await runner.release();
    }
  }
}
