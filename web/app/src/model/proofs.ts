/** The result of giving a password or passkey, on its way from the form to the part of the page that opens the history. */

/** Id of the password among the credentials. A passkey has its own. */
export const PASSWORD = '';

/** The part of the server's answer to a password or passkey that only its prover gets. */
export interface Proved {
  wrap?: string | null | undefined;
  /** The password's secrets are those with the salt of its name. */
  salted?: boolean | undefined;
}

/** A credential that the person has just given. Bytes are in base64url. */
export interface Proof extends Proved {
  credential: string;
  /** Missing for a passkey without the PRF extension. */
  wrappingKey: string | undefined;
  /** The fields of a request that stand for the password. They let the page fetch its wrap again. */
  fields?: object;
}

let ofSignIn: { user: string; proof: Proof } | undefined;
let listener: ((proof: Proof) => void) | undefined;

/** Keeps the proof of a sign-in until the client of `user` starts. It is only in memory, because browsers write all storage to disk. */
export function keepSignIn(user: string, proof: Proof): void {
  ofSignIn = { user, proof };
}

/** Returns the proof with which `user` has just signed in, and calls `later` with each further one. */
export function takeProofs(user: string, later: (proof: Proof) => void): Proof | undefined {
  const kept = ofSignIn;
  ofSignIn = undefined;
  listener = later;
  return kept?.user === user ? kept.proof : undefined;
}

/** Passes on the proof of a re-authentication. The console has no use for it. */
export function passOn(proof: Proof): void {
  listener?.(proof);
}
