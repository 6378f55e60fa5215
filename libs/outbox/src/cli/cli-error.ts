/** Ends the program with a message and an exit code. */
export class CliError extends Error {
  constructor(
    message: string,
    readonly exitCode: 1 | 2,
    cause?: unknown,
  ) {
    super(message, { cause });
    this.name = new.target.name;
  }
}

/** The command failed, or nothing matched. */
export class Failure extends CliError {
  constructor(message: string, cause?: unknown) {
    super(message, 1, cause);
  }
}

export class UsageError extends CliError {
  constructor(message: string, cause?: unknown) {
    super(message, 2, cause);
  }
}
