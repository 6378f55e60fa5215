/**
 * Like `work.finally(callback)`, with one promise instead of three. Every statement passes through here, and each promise
 * costs time while an AsyncLocalStorage is in use.
 */
export function whenSettled<T>(work: Promise<T>, callback: () => void): Promise<T> {
  return work.then(
    (value) => {
      callback();
      return value;
    },
    (error: unknown) => {
      callback();
      throw error;
    },
  );
}
