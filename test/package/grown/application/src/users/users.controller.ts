import { Body, Controller, Post } from '@nestjs/common';
import { User } from './user.entity';
import { UsersService } from './users.service';

@Controller('users')
export class UsersController {
  constructor(private readonly users: UsersService) {}

  @Post()
  register(@Body() body: { name: string; email: string }): Promise<User> {
    return this.users.register(body.name, body.email);
  }
}
