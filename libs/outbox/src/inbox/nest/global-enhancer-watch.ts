import { type CanActivate, type NestInterceptor, type PipeTransform, ValidationPipe } from '@nestjs/common';
import { concatWith, defer, EMPTY, isObservable, lastValueFrom, mergeAll, tap } from 'rxjs';
import { ConfigurationError, describeError, OutboxError, UnexpectedStateError } from '../../errors/index.js';

/** Wraps the global enhancers of one handler call, and records which of them made it fail. Errors pass unchanged. */
export class GlobalEnhancerWatch {
  private culprit: string | undefined;

  constructor(
    /** `Class.method`, for messages. */
    private readonly where: string,
    /** The value of `@Ctx()`. */
    private readonly context: object,
  ) {}

  /** An error that names the enhancer; undefined if none failed. */
  explain(cause?: unknown): ConfigurationError | undefined {
    if (this.culprit === undefined) return undefined;
    return new ConfigurationError(
      `The global ${this.culprit} in a call of ${this.where}, which has no HTTP request. Set "globalEnhancers: false" in InboxModule, or make it skip contexts of type "rpc".`,
      cause,
    );
  }

  guard(guard: CanActivate): CanActivate {
    return {
      canActivate: (context) =>
        this.watching('guard', guard, async () => {
          const result = guard.canActivate(context);
          const isAllowed = await (isObservable(result) ? lastValueFrom(result) : result);
          if (!isAllowed) this.blame('guard', guard, 'denied access');
          return isAllowed;
        }),
    };
  }

  pipe(pipe: PipeTransform): PipeTransform {
    return {
      transform: (value: unknown, metadata) => {
        // With `validateCustomDecorators` and `whitelist`, it would strip the context's fields.
        if (pipe instanceof ValidationPipe && value === this.context) return value;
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
          if (typeof inner === 'string') this.blame('interceptor', interceptor, 'failed');
          else if (inner.error !== error)
            this.blame('interceptor', interceptor, `replaced the error (${describeError(inner.error)})`);
        };
        const requireSuccess = defer(() => {
          if (inner === 'called') return EMPTY;
          if (inner !== 'not-called') throw inner.error;
          this.blame('interceptor', interceptor, 'failed');
          throw new UnexpectedStateError('The interceptor did not call the handler.');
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
      if (!(error instanceof OutboxError)) this.blame(kind, enhancer, 'failed');
      throw error;
    }
  }

  private blame(kind: string, enhancer: object, action: string): void {
    this.culprit ??= `${kind} ${enhancer.constructor.name} ${action}`;
  }
}
