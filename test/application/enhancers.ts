import { createHmac } from 'node:crypto';
import {
  type ArgumentsHost,
  Catch,
  type ExceptionFilter,
  type ExecutionContext,
  type NestInterceptor,
  SetMetadata,
} from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { AuthGuard, PassportStrategy } from '@nestjs/passport';
import { ExtractJwt, Strategy } from 'passport-jwt';
import { map, of } from 'rxjs';

const KEY = 'a key for tests';

export const Public = () => SetMetadata('isPublic', true);

class JwtStrategy extends PassportStrategy(Strategy) {
  constructor() {
    super({ jwtFromRequest: ExtractJwt.fromAuthHeaderAsBearerToken(), secretOrKey: KEY });
  }

  validate(claims: object): object {
    return claims;
  }
}

/** Like many real guards, it reads the metadata of the method only. */
class JwtGuard extends AuthGuard('jwt') {
  override canActivate(context: ExecutionContext) {
    return Reflect.getMetadata('isPublic', context.getHandler()) === true || super.canActivate(context);
  }
}

export const GLOBAL_JWT = [JwtStrategy, { provide: APP_GUARD, useFactory: () => new JwtGuard() }];

export function tokenOf(sub: string): string {
  const signed = [{ alg: 'HS256' }, { sub }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${signed}.${createHmac('sha256', KEY).update(signed).digest('base64url')}`;
}

@Catch()
export class AlwaysOkFilter implements ExceptionFilter {
  catch(_: unknown, host: ArgumentsHost): unknown {
    if (host.getType() !== 'http') return of(undefined);
    host.switchToHttp().getResponse().status(200).send({ success: false });
    return undefined;
  }
}

export const wrapResponses: NestInterceptor = { intercept: (_, next) => next.handle().pipe(map((data) => ({ data }))) };
export const skipHandlers: NestInterceptor = { intercept: () => of('cached') };

export const STRICT_VALIDATION = {
  whitelist: true,
  forbidNonWhitelisted: true,
  forbidUnknownValues: true,
  transform: true,
  validateCustomDecorators: true,
  transformOptions: { enableImplicitConversion: true },
};
