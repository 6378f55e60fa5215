import {
  BadRequestException,
  type CallHandler,
  type ExecutionContext,
  type NestInterceptor,
  ServiceUnavailableException,
} from '@nestjs/common';
import { catchError, type Observable, throwError } from 'rxjs';
import { isReadOnly } from '../../core/database/sql-state.js';
import { ConfigurationError } from '../../core/support/errors/startup-errors.js';

/** What a service refuses to do is the request's fault here, and its reason is for whoever sits before the page. */
export class RefusalsInterceptor implements NestInterceptor {
  intercept(_context: ExecutionContext, next: CallHandler): Observable<unknown> {
    return next.handle().pipe(catchError((error: unknown) => throwError(() => asResponse(error))));
  }
}

function asResponse(error: unknown): unknown {
  if (error instanceof ConfigurationError) return new BadRequestException(error.message, { cause: error });
  if (!isReadOnly(error)) return error;
  return new ServiceUnavailableException(
    'The database is a standby or otherwise read-only. Make this change on the primary.',
    { cause: error },
  );
}
