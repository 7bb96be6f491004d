// What a script needs to fail.

/** An error that the user can fix. It is printed without a stack trace. */
export class Failure extends Error {}
