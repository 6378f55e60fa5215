import {
  type CanActivate,
  ForbiddenException,
  type NestInterceptor,
  type PipeTransform,
  ValidationPipe,
} from '@nestjs/common';
import { concatWith, defer, EMPTY, isObservable, lastValueFrom, mergeAll, tap } from 'rxjs';
import { ConfigurationError, OutboxError, UnexpectedStateError } from '../../support/errors.js';
import { describeError } from '../../support/log-text.js';
import { messagesOf } from './attached-messages.js';

/** Wraps global enhancers, and remembers which of them caused an error. The errors pass unchanged. */
export class GlobalEnhancerWatch {
  private readonly culprits = new WeakMap<object, string>();

  /**
   * An error that names the enhancer; undefined if none caused this one.
   *
   * @param where `Class.method`.
   */
  explain(error: unknown, where: string): ConfigurationError | undefined {
    const culprit = this.culprits.get(Object(error));
    if (culprit === undefined) return undefined;
    return new ConfigurationError(
      `The global ${culprit} in a call of ${where}, which has no HTTP request. Set "globalEnhancers: false" in InboxModule, or make it skip contexts of type "rpc".`,
      error,
    );
  }

  guard(guard: CanActivate): CanActivate {
    return {
      canActivate: (context) =>
        this.watching('guard', guard, async () => {
          const result = guard.canActivate(context);
          if (await (isObservable(result) ? lastValueFrom(result) : result)) return true;
          // What Nest throws for a guard that returns false.
          throw this.blame(new ForbiddenException('Forbidden resource'), 'guard', guard, 'denied access');
        }),
    };
  }

  pipe(pipe: PipeTransform): PipeTransform {
    return {
      transform: (value: unknown, metadata) => {
        // With `validateCustomDecorators` and `whitelist`, it would strip the context's fields.
        if (pipe instanceof ValidationPipe && messagesOf(value).length > 0) return value;
        return this.watching('pipe', pipe, async () => pipe.transform(value, metadata));
      },
    };
  }

  /** An interceptor that skips the handler or swallows its error must not make the call look successful. */
  interceptor(interceptor: NestInterceptor): NestInterceptor {
    return {
      intercept: (context, next) => {
        let inner: 'not-called' | 'called' | { readonly error: unknown } = 'not-called';
        const handle = () =>
          next.handle().pipe(
            tap({
              subscribe: () => {
                inner = 'called';
              },
              error: (error: unknown) => {
                inner = { error };
              },
            }),
          );
        const onError = (error: unknown): void => {
          if (error instanceof OutboxError) return;
          if (typeof inner === 'string') this.blame(error, 'interceptor', interceptor, 'failed');
          else if (inner.error !== error)
            this.blame(error, 'interceptor', interceptor, `replaced the error (${describeError(inner.error)})`);
        };
        const requireSuccess = defer(() => {
          if (inner === 'called') return EMPTY;
          if (inner !== 'not-called') throw inner.error;
          const error = new UnexpectedStateError('The interceptor did not call the handler.');
          throw this.blame(error, 'interceptor', interceptor, 'failed');
        });
        return defer(async () => interceptor.intercept(context, { handle })).pipe(
          mergeAll(),
          concatWith(requireSuccess),
          tap({ error: onError }),
        );
      },
    };
  }

  private async watching<T>(kind: string, enhancer: object, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      // The library's errors select an outcome, such as a dead letter, and keep their class.
      if (!(error instanceof OutboxError)) this.blame(error, kind, enhancer, 'failed');
      throw error;
    }
  }

  /** Attributes the error to the innermost enhancer, and returns the error. */
  private blame(error: unknown, kind: string, enhancer: object, action: string): unknown {
    const key: object = Object(error);
    if (!this.culprits.has(key)) this.culprits.set(key, `${kind} ${enhancer.constructor.name} ${action}`);
    return error;
  }
}
