import { Injectable } from '@nestjs/common';
import { I18nContext } from 'nestjs-i18n';
import { createTransport } from 'nodemailer';
import type { User } from '../users/user.entity';

@Injectable()
export class MailService {
  private readonly smtp = createTransport({ url: process.env.SMTP_URL });

  async welcome({ name, email }: User): Promise<void> {
    const i18n = I18nContext.current();
    await this.smtp.sendMail({
      from: 'hello@example.com',
      to: email,
      subject: i18n?.t('welcome.subject'),
      text: i18n?.t('welcome.text', { args: { name } }),
    });
  }
}
