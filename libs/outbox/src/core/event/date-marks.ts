/** Field names. An array on the way stands for each of its items, unless a number selects one. */
export type DatePath = readonly (string | number)[];

/** The fields that were dates when an instance of this class was emitted, and that the class does not declare as dates. */
export interface DateMarks {
  /** Part of the stored form, for processes that apply the marks only to a class of this name. */
  readonly className: string;
  readonly paths: readonly DatePath[];
}

/** By the headers of a claimed event. The marks are no part of the envelope, so that no transport can send them. */
const pathsByHeaders = new WeakMap<object, readonly DatePath[]>();

export function rememberDates(headers: object, paths: readonly DatePath[]): void {
  if (paths.length > 0) pathsByHeaders.set(headers, paths);
}

export function datePathsOf(headers: object): readonly DatePath[] {
  return pathsByHeaders.get(headers) ?? [];
}
