/** Connects the machine with socket, clock and database, and carries out its outputs. */

import { asIrisError, IrisError, RefusedKey } from './error.js';
import {
  ATTEMPT_MS_MIN,
  CONNECT_MS_MAX,
  ENTROPY_MS,
  NUDGE_MS_MIN,
  SLEPT_MS_MIN,
  SOCKET_BUFFER_LOOK_MS,
  TIMER_MS_MAX,
} from './limits.js';
import type { Losses } from './losses.js';
import type { Command, Machine, Mark, Now, Output, Report, StoreOperation } from './machine.js';
import type { Database } from './storage.js';
import { makeTicker, type Ticker } from './ticker.js';
import { Transport, type OpenSocket } from './transport.js';

export interface DriverOptions {
  machine: Machine;
  database: Database;
  url: string;
  /** Called before each connection. */
  token: () => string | Promise<string>;
  openSocket: OpenSocket;
  /** Where `ticker.js` is; undefined where there are no workers. */
  ticker: URL | string | undefined;
  /** Called in order. */
  report: (report: Report) => void;
  /** Called after each turn, when all of its outputs are carried out or under way. */
  turned: () => void;
  /** Called if there was no token or no connection. The machine tries again. */
  connectFailed: (error: IrisError) => void;
  /** Called if there can never be a token. The driver does not connect again. */
  refused: (error: IrisError) => void;
  /** Called when the local database has failed, or another tab has taken it over, and the driver has stopped. */
  databaseFailed: (error: IrisError) => void;
}

type Timer = ReturnType<typeof setTimeout>;

export class Driver {
  readonly #options: DriverOptions;
  readonly #machine: Machine;
  #transport: Transport | undefined;
  /** The connection that is being opened. `timer` is undefined once its time has come. */
  #connecting: { at: number; timer: Timer | undefined } | undefined;
  #unstored: StoreOperation[] = [];
  #unstoredToken = 0;
  /** The commit that is under way. Resolves with `false` if it fails. */
  #storing: Promise<boolean> | undefined;
  readonly #ticker: Ticker;
  /** The monotonic time for which the ticker is set. */
  #wakeAt = Number.POSITIVE_INFINITY;
  #isTurning = false;
  #turnAgain = false;
  #isStopped = false;
  #isFreed = false;
  #isRefused = false;
  #nudgedAt = Number.NEGATIVE_INFINITY;
  #entropyAt = now().monotonic;

  constructor(options: DriverOptions) {
    this.#options = options;
    this.#machine = options.machine;
    this.#ticker = makeTicker(options.ticker);
  }

  start(): void {
    this.#turn();
  }

  /** Runs a command. Returns the number of the send or of the question. */
  command(command: Command): number {
    if (this.#isStopped) throw new IrisError('closed', 'the client was closed');
    const result = this.#machine.command(command, now());
    // The turn comes later, so that the caller knows the number before the first event about it.
    queueMicrotask(() => this.#turn());
    if ('error' in result) throw IrisError.refused(result.error);
    return result.number;
  }

  handled(mark: Mark): void {
    if (this.#isStopped) return;
    this.#machine.handled(mark);
    this.#turn();
  }

  /**
   * Checks the connection, or opens one at once. To be called when the network has changed or somebody looks at the page,
   * because browsers call a connection open long after it has died.
   */
  nudge(): void {
    const at = now().monotonic;
    if (this.#isStopped || at < this.#nudgedAt + NUDGE_MS_MIN) return;
    this.#nudgedAt = at;
    const connecting = this.#connecting;
    if (!connecting) {
      this.#machine.probe(now());
      this.#turn();
      return;
    }
    // An attempt that takes long may use a network that is gone.
    if (!connecting.timer && at < connecting.at + ATTEMPT_MS_MIN) return;
    this.#connectAt(at);
  }

  losses(): Losses {
    if (this.#isStopped) throw new IrisError('closed', 'the client was closed');
    return this.#machine.losses();
  }

  unsettled(): number {
    return this.#isStopped ? 0 : this.#machine.unsettled();
  }

  isIdle(): boolean {
    return this.#isStopped || this.#isRefused || this.#machine.isStopped() || this.#machine.isIdle();
  }

  /** Closes the connection, and stores what is not stored yet. */
  async stop(): Promise<void> {
    if (this.#isFreed) return;
    const hasFailed = this.#isStopped;
    this.#isStopped = true;
    this.#isFreed = true;
    this.#disconnect();
    this.#ticker.end();
    // Operations must not be stored if earlier ones were not: a sender key could be missing behind its cursor.
    const isStored = (await this.#storing) ?? !hasFailed;
    // A failure loses no more than a crash does, and must not keep this tab from giving up the lead.
    if (isStored && this.#unstored.length > 0) await this.#options.database.apply(this.#unstored).catch(console.error);
    this.#machine.free();
  }

  /** Carries out the machine's outputs until there are none left. */
  #turn(): void {
    if (this.#isStopped) return;
    if (this.#isTurning) {
      this.#turnAgain = true;
      return;
    }
    this.#isTurning = true;
    if (now().monotonic >= this.#entropyAt + ENTROPY_MS) this.#addEntropy();
    try {
      do {
        this.#turnAgain = false;
        for (const output of this.#machine.turn(now())) this.#act(output);
      } while (this.#turnAgain);
    } finally {
      this.#isTurning = false;
    }
    if (this.#isStopped) return;
    this.#store();
    this.#transmit();
    this.#wakeUp();
    this.#options.turned();
  }

  #addEntropy(): void {
    this.#entropyAt = now().monotonic;
    this.#machine.addEntropy();
  }

  #act(output: Output): void {
    switch (output.type) {
      case 'connect':
        // The machine may shorten its wait although `nudge` has begun an attempt already.
        if (!this.#connecting || output.at < this.#connecting.at) this.#connectAt(output.at);
        break;
      case 'disconnect':
        this.#disconnect();
        break;
      case 'store':
        for (const operation of output.operations) this.#unstored.push(operation);
        this.#unstoredToken = output.token;
        break;
      default:
        this.#options.report(output);
    }
  }

  /** Commits the gathered operations. While a commit is under way, they wait for the next one. */
  #store(): void {
    if (this.#storing || this.#unstored.length === 0) return;
    const [operations, token] = [this.#unstored, this.#unstoredToken];
    this.#unstored = [];
    this.#storing = this.#options.database.apply(operations).then(
      (recognised) => {
        this.#storing = undefined;
        if (this.#isStopped) return true;
        try {
          this.#machine.stored(token, recognised);
        } catch (error) {
          this.#fail(error);
          return false;
        }
        this.#turn();
        return true;
      },
      (error: unknown) => {
        this.#storing = undefined;
        this.#fail(error);
        return false;
      },
    );
  }

  #fail(error: unknown): void {
    if (this.#isStopped) return;
    this.#isStopped = true;
    this.#disconnect();
    this.#ticker.end();
    const { code, message } = asIrisError(error);
    this.#options.databaseFailed(new IrisError(code === 'replaced' ? code : 'database_failed', message));
  }

  #transmit(): void {
    if (!this.#transport?.hasRoom) return;
    const bytes = this.#machine.transmit();
    if (bytes.length > 0) this.#transport.send(bytes);
  }

  #wakeUp(): void {
    const waits = this.#transport?.isOpen && !this.#transport.hasRoom;
    const deadline = this.#machine.deadline();
    if (deadline === undefined && !waits) {
      this.#wakeAt = Number.POSITIVE_INFINITY;
      this.#ticker.cancel();
      return;
    }
    const { monotonic } = now();
    const wakeAt = Math.min(deadline ?? Number.POSITIVE_INFINITY, monotonic + (waits ? SOCKET_BUFFER_LOOK_MS : TIMER_MS_MAX));
    // Setting the ticker is a message to a worker. A turn that comes too early costs less than one such message in each turn.
    if (monotonic < this.#wakeAt && this.#wakeAt <= wakeAt) return;
    this.#wakeAt = wakeAt;
    const delay = Math.max(0, wakeAt - monotonic);
    const due = Date.now() + delay;
    this.#ticker.after(delay, () => {
      this.#wakeAt = Number.POSITIVE_INFINITY;
      if (Date.now() > due + SLEPT_MS_MIN) this.#machine.probe(now());
      this.#turn();
    });
  }

  #connectAt(at: number): void {
    this.#disconnect();
    const connecting = { at, timer: undefined as Timer | undefined };
    this.#connecting = connecting;
    const delay = Math.max(0, at - now().monotonic);
    connecting.timer = setTimeout(() => {
      connecting.timer = undefined;
      void this.#connect(connecting);
    }, delay);
  }

  async #connect(connecting: object): Promise<void> {
    const isCurrent = () => this.#connecting === connecting && !this.#isStopped;
    try {
      const token = await within(CONNECT_MS_MAX, Promise.resolve(this.#options.token()));
      if (!isCurrent()) return;
      this.#transport = new Transport(this.#options.openSocket, this.#options.url, {
        opened: () => {
          this.#connecting = undefined;
          this.#addEntropy();
          this.#machine.connected(token, now());
          this.#turn();
        },
        received: (bytes) => {
          this.#machine.received(bytes, now());
          this.#turn();
        },
        closed: () => {
          this.#transport = undefined;
          if (this.#connecting === connecting) this.#connectFailed(unreachable(this.#options.url));
          else this.#lost();
        },
      });
    } catch (error) {
      if (!isCurrent()) return;
      if (error instanceof RefusedKey) this.#refused(error);
      else this.#connectFailed(asIrisError(error).message);
    }
  }

  /** The machine is not told, so it asks for no further connection. */
  #refused(error: IrisError): void {
    this.#connecting = undefined;
    this.#isRefused = true;
    this.#options.refused(error);
  }

  #connectFailed(message: string): void {
    this.#connecting = undefined;
    this.#options.connectFailed(new IrisError('unavailable', message, true));
    this.#lost();
  }

  #lost(): void {
    this.#machine.disconnected(now());
    this.#turn();
  }

  #disconnect(): void {
    clearTimeout(this.#connecting?.timer);
    this.#connecting = undefined;
    this.#transport?.close();
    this.#transport = undefined;
  }
}

/** Returns the reason for a connection that did not open. Browsers do not tell a page that the server has refused its origin. */
function unreachable(url: string): string {
  const page = globalThis.location;
  if (page === undefined || new URL(url, page.href).host === page.host) return 'the server cannot be reached';
  return `the server cannot be reached, or refuses this page's origin: ${page.origin} has to be in \`origins\` of its section [web]`;
}

/** Reads both clocks, in whole milliseconds. */
export function now(): Now {
  return { wall: Date.now(), monotonic: Math.floor(performance.now()) };
}

async function within<T>(ms: number, work: Promise<T>): Promise<T> {
  let timer: Timer | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new IrisError('timed_out', 'no token in time', true)), ms);
  });
  try {
    return await Promise.race([work, late]);
  } finally {
    clearTimeout(timer);
  }
}
