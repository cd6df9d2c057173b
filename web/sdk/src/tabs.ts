/**
 * Tabs of one browser profile with the same user and device. The tab that has the Web Lock leads: it holds the connection.
 * The others send it their calls and receive its events over a BroadcastChannel. When the leader is closed, another tab
 * gets the lock. No event is lost or delivered twice, because every tab knows the offset of its last entry, and the
 * entries after it are in the shared database. Only the leader has keys: the others get texts.
 *
 * A client in the background waits for the lock like a tab. While it leads it tells the others nothing, and it gives way to any
 * tab that waits. A leader also resigns when its lock is taken away, and to begin again after the browser has dropped its database.
 */

import { asIrisError, IrisError, type PlainError } from './error.js';
import { entryEvent } from './entries.js';
import { whenAwake } from './freezing.js';
import { Host, rememberOutcome, type Calls, type HostOptions, type Told } from './host.js';
import { LeadLock } from './lead-lock.js';
import { CALLS_MAX, ITERATOR_EVENTS_MAX, LEADER_STARTS_MAX } from './limits.js';
import type { Load } from './later-events.js';
import { plain, type StoredEntry } from './stores.js';
import { isOutcome, type NamedEvent, type State } from './types.js';

export interface TabOptions extends Omit<HostOptions, 'told' | 'tell' | 'recover'> {
  /** The browser's locks. Without them this is the only tab. */
  locks: LockManager | undefined;
  channel: BroadcastChannel | undefined;
  /** Delivers an event to this tab's application. */
  emit: (event: NamedEvent) => Promise<void>;
  /** Called when another tab leads, because it may have missed what this tab waits for. */
  leaderChanged: () => void;
}

type Said =
  // A tab asks who leads.
  | { kind: 'join' }
  // The tab that has the lock is still reading the database.
  | { kind: 'starting' }
  // A client in the background has got the lock. Tabs that wait for it answer with `join`.
  | { kind: 'background' }
  | { kind: 'leader'; leader: string; state: State; offset: number; load?: Load }
  | { kind: 'event'; leader: string; event: NamedEvent; offset: number | undefined }
  | { kind: 'call'; tab: string; id: number; name: keyof Calls; given: unknown }
  | { kind: 'reply'; tab: string; id: number; result?: unknown; error?: PlainError };

interface Call {
  name: keyof Calls;
  given: unknown;
  resolve: (result: unknown) => void;
  reject: (error: IrisError) => void;
}

type Heard = { event: NamedEvent; offset: number | undefined } | { upTo: number };

const CONNECTING: State = { status: 'connecting', reason: null, leads: false, encryption: null };
const NO_LOAD: Load = { level: 0, busy: false };

export class Tab {
  readonly #options: TabOptions;
  readonly #lock: LeadLock | undefined;
  /** Changes when this tab resigns, so that the others repeat their calls if it leads again. */
  #id = crypto.randomUUID();
  readonly #told: Told = { offset: undefined, outcomes: new Set() };
  readonly #calls = new Map<number, Call>();
  readonly #leaving = new AbortController();
  #lastCall = 0;
  #isResigning = false;
  #failedStarts = 0;
  /** The end of the last attempt to go on after a failure of the database. */
  #recovered: Promise<unknown> = Promise.resolve();
  #hasHadLock = false;
  /** No other tab has shown itself so far, so events need not be passed on. */
  #isAlone = true;
  #leader: string | undefined;
  #host: Host | undefined;
  #state = CONNECTING;
  #load = NO_LOAD;
  #heard: Heard[] = [];
  #hearing: Promise<void> | undefined;
  #release: (() => void) | undefined;
  #led: Promise<unknown> = Promise.resolve();

  constructor(options: TabOptions) {
    this.#options = options;
    const { channel, locks } = options;
    if (channel) channel.onmessage = ({ data }: MessageEvent<Said>) => whenAwake(() => this.#hear(data));
    const ask = (): void => this.#say({ kind: 'join' });
    this.#lock = locks && new LeadLock({ locks, name: options.database.heritage.tabs, leaving: this.#leaving.signal, ask, lost: () => this.#resign() });
    ask();
    this.#led = this.#leadInTurn().catch((error: unknown) => {
      // The tab was closed before it was its turn.
      if (!this.#leaving.signal.aborted) void this.#stopped(asIrisError(error));
    });
  }

  get state(): State {
    return this.#state;
  }

  get load(): Load {
    return this.#load;
  }

  call<Name extends keyof Calls>(name: Name, given: Calls[Name]['arguments']): Promise<Calls[Name]['result']> {
    if (this.#leaving.signal.aborted) return Promise.reject(new IrisError('closed', 'the client was closed'));
    if (this.#host) return this.#callHost(this.#host, name, given);
    if (this.#state.status === 'stopped' && this.#state.leads) return Promise.reject(this.#reason());
    if (this.#calls.size >= CALLS_MAX) {
      return Promise.reject(new IrisError('busy', 'too many calls wait for the tab that leads', true));
    }
    const id = ++this.#lastCall;
    return new Promise((resolve, reject) => {
      this.#calls.set(id, { name, given, resolve: resolve as (result: unknown) => void, reject });
      if (this.#leader !== undefined) this.#say({ kind: 'call', tab: this.#id, id, name, given });
    });
  }

  /** Waits until nothing is left to be sent, at most `deadlineMs`. Returns the number of sends that are left. */
  async close(deadlineMs: number): Promise<number> {
    if (this.#host) {
      let timer: ReturnType<typeof setTimeout> | undefined;
      const late = new Promise<void>((resolve) => {
        timer = setTimeout(resolve, deadlineMs);
      });
      await Promise.race([this.#host.idle(), late]);
      clearTimeout(timer);
    }
    const unsettled = this.#host?.unsettled() ?? 0;
    this.#leaving.abort();
    await this.#host?.stop();
    for (const { reject } of this.#calls.values()) reject(new IrisError('closed', 'the client was closed'));
    this.#calls.clear();
    this.#release?.();
    await this.#led;
    this.#options.channel?.close();
    this.#state = { ...this.#state, status: 'closed' };
    await this.#options.emit({ name: 'state', value: this.#state });
    return unsettled;
  }

  /** Waits for the lock, and leads. A client that has resigned waits again, because the other tab may be closed before it. */
  async #leadInTurn(): Promise<void> {
    while (await (this.#lock?.hold(() => this.#lead()) ?? this.#lead())) {
      // Two clients in the background would otherwise give way to each other for ever.
      if (!this.#options.isBackground) this.#say({ kind: 'join' });
    }
  }

  /** Leads until this tab is closed. Returns `true` if it has resigned before that. */
  async #lead(): Promise<boolean> {
    if (this.#leaving.signal.aborted) return false;
    this.#leader = this.#id;
    this.#hasHadLock = true;
    if (this.#options.isBackground) this.#say({ kind: 'background' });
    // The last events of the former leader come first.
    await this.#hearing;
    // The level belonged to the former leader's connection.
    await this.#tell(loadNotice(NO_LOAD));
    await this.#options.database.reopen?.();
    // A tab that came before this one may have had no reason to speak.
    if (this.#isAlone && (await this.#lock?.isAwaited()) !== false) this.#isAlone = false;
    // A tab that was frozen meanwhile may have lost the lock again. Its start would make the database refuse the true leader.
    if (this.#isResigning) return this.#stepDown();
    try {
      const leader = this.#id;
      const tell: HostOptions['tell'] = async (event, offset) => {
        if (event.name === 'state' && leader !== this.#id) return;
        if (!this.#options.isBackground && !this.#isAlone) this.#say({ kind: 'event', leader, event, offset });
        await this.#tell(event);
      };
      this.#host = await Host.start({ ...this.#options, told: this.#told, tell, recover: (error) => this.#recover(error) });
    } catch (error) {
      this.#failedStarts += 1;
      if (this.#failedStarts < LEADER_STARTS_MAX) await this.#recover(asIrisError(error));
      if (this.#isResigning) return this.#stepDown();
      await this.#stopped(asIrisError(error));
      this.#leader = undefined;
      return false;
    }
    this.#failedStarts = 0;
    if (this.#leaving.signal.aborted) {
      await this.#host.stop();
      return false;
    }
    this.#announce();
    const host = this.#host;
    for (const call of this.#calls.values()) {
      this.#callHost(host, call.name, call.given as never).then(call.resolve, (error: unknown) => call.reject(asIrisError(error)));
    }
    this.#calls.clear();
    this.#options.leaderChanged();
    await new Promise<void>((resolve) => {
      this.#release = resolve;
      if (this.#isResigning) resolve();
    });
    return this.#isResigning && !this.#leaving.signal.aborted && this.#stepDown();
  }

  #resign(): void {
    if (this.#leader !== this.#id) return;
    this.#isResigning = true;
    this.#release?.();
  }

  /** Stops leading, and returns `true`. The next leader gets the calls that have no answer yet. */
  async #stepDown(): Promise<true> {
    const host = this.#host;
    this.#id = crypto.randomUUID();
    this.#isResigning = false;
    this.#hasHadLock = false;
    this.#host = undefined;
    this.#leader = undefined;
    if (!this.#options.isBackground) this.#enqueue({ event: { name: 'state', value: { ...CONNECTING, encryption: this.#state.encryption } }, offset: undefined });
    await host?.stop();
    return true;
  }

  /**
   * Resigns and returns `true` if a new start can mend a failure of the database. A tab that wakes late may begin to lead although
   * its lock was taken away, and the database then refuses the tab that has the lock.
   */
  #recover({ code }: IrisError): Promise<boolean> {
    const mend = async (): Promise<boolean> => {
      // Each start of a frozen page would fail.
      await new Promise<void>(whenAwake);
      const canGoOn = code === 'replaced' ? this.#lock !== undefined : await this.#options.database.reopen?.();
      if (canGoOn) this.#resign();
      return canGoOn === true;
    };
    const result = mend();
    this.#recovered = result;
    return result;
  }

  /** Runs a call in this tab. If it resigns before the answer, the next leader gets the call. */
  #callHost<Name extends keyof Calls>(host: Host, name: Name, given: Calls[Name]['arguments']): Promise<Calls[Name]['result']> {
    return host.call(name, given).catch(async (error: unknown) => {
      await this.#recovered;
      if (this.#host === host) throw error;
      return this.call(name, given);
    });
  }

  async #stopped(error: IrisError): Promise<void> {
    const stopped: State = { status: 'stopped', reason: error.plain(), leads: true, encryption: null };
    await this.#tell({ name: 'state', value: stopped });
    for (const { reject } of this.#calls.values()) reject(error);
    this.#calls.clear();
  }

  #reason(): IrisError {
    const { reason } = this.#state;
    return reason ? IrisError.from(reason) : new IrisError('closed', 'the client has stopped');
  }

  #announce(): void {
    // A lone leader broadcasts no events, so nobody may follow it yet. Another tab first sends `join`, and then gets its answer.
    if (this.#leader !== this.#id || this.#options.isBackground || this.#isAlone) return;
    const host = this.#host;
    this.#say(host ? { kind: 'leader', leader: this.#id, state: host.state, offset: host.offset, load: this.#load } : { kind: 'starting' });
  }

  #say(said: Said): void {
    if (this.#leaving.signal.aborted && said.kind !== 'reply') return;
    try {
      this.#options.channel?.postMessage(said);
    } catch (error) {
      // This tab gets the event all the same.
      console.error('iris: the other tabs cannot be told', error);
    }
  }

  #hear(said: Said): void {
    if (this.#leaving.signal.aborted) return;
    this.#isAlone = false;
    if (said.kind !== 'join' && said.kind !== 'call') this.#lock?.heard();
    switch (said.kind) {
      case 'join':
        this.#announce();
        if (this.#options.isBackground) this.#resign();
        break;
      case 'background':
        if (!this.#options.isBackground && !this.#hasHadLock) this.#say({ kind: 'join' });
        break;
      case 'leader':
        this.#follow(said);
        break;
      case 'event':
        if (said.leader === this.#leader) this.#hearEvent(said);
        break;
      case 'call':
        this.#serve(said);
        break;
      case 'reply':
        if (said.tab === this.#id) this.#take(said);
        break;
    }
  }

  #follow({ leader, state, offset, load = NO_LOAD }: Extract<Said, { kind: 'leader' }>): void {
    // The former leader's announcement can arrive after this tab has got the lock.
    if (this.#leader === leader || this.#leader === this.#id) return;
    this.#leader = leader;
    // A tab that joins now does not get earlier events. One that was here before gets what it missed.
    this.#told.offset ??= offset;
    this.#enqueue({ upTo: offset });
    this.#enqueue({ event: { name: 'state', value: state }, offset: undefined });
    this.#enqueue({ event: loadNotice(load), offset: undefined });
    for (const [id, { name, given }] of this.#calls) this.#say({ kind: 'call', tab: this.#id, id, name, given });
    this.#options.leaderChanged();
  }

  #hearEvent({ event, offset }: Extract<Said, { kind: 'event' }>): void {
    if (this.#heard.length < ITERATOR_EVENTS_MAX) this.#enqueue({ event, offset });
    // The application is too slow. The messages are read from the database when it has caught up.
    else if (offset !== undefined) this.#heard[this.#heard.length - 1] = { upTo: offset };
  }

  #enqueue(heard: Heard): void {
    this.#heard.push(heard);
    // Called directly, it could end and clear `#hearing` before this assignment, and would never be called again.
    this.#hearing ??= Promise.resolve().then(() => this.#tellHeard());
  }

  async #tellHeard(): Promise<void> {
    for (let next = this.#heard.shift(); next; next = this.#heard.shift()) {
      if ('upTo' in next) await this.#catchUp(next.upTo);
      else if (next.offset === undefined) await this.#tell(next.event);
      else if (next.offset > (this.#told.offset ?? 0)) {
        this.#told.offset = next.offset;
        await this.#tell(next.event);
      }
    }
    this.#hearing = undefined;
  }

  /** Delivers the messages in the database that this tab has not received. */
  async #catchUp(upTo: number): Promise<void> {
    // A page that has just woken is still opening its database again.
    await this.#options.database.reopen?.();
    let after = this.#told.offset ?? upTo;
    const base = await this.#options.database.restoredAt().catch(() => 0);
    if (after < base && base <= upTo) {
      this.#told.offset = after = base;
      await this.#tell({ name: 'restored', value: {} });
    }
    const missed = await this.#options.database.receivedBetween(after, upTo).catch((): StoredEntry[] => []);
    for (const row of missed) {
      this.#told.offset = row.offset ?? after;
      await this.#tell(entryEvent(plain(row)));
    }
    this.#told.offset = Math.max(this.#told.offset ?? 0, upTo);
  }

  async #tell(event: NamedEvent): Promise<void> {
    if (isOutcome(event)) rememberOutcome(this.#told.outcomes, event.value.number);
    const load = loadOf(event);
    if (load?.level === this.#load.level) return;
    this.#load = load ?? this.#load;
    if (event.name === 'state') {
      const leads = this.#leader === this.#id;
      this.#state = { ...event.value, leads };
      await this.#options.emit({ name: 'state', value: this.#state });
      return;
    }
    await this.#options.emit(event);
  }

  #serve({ tab, id, name, given }: Extract<Said, { kind: 'call' }>): void {
    if (!this.#host || this.#options.isBackground) return;
    this.#host.call(name, given as never).then(
      (result) => this.#say({ kind: 'reply', tab, id, result }),
      (error: unknown) => {
        const failure = asIrisError(error);
        // The next leader answers the calls of one that is closed.
        if (failure.code !== 'closed') this.#say({ kind: 'reply', tab, id, error: failure.plain() });
      },
    );
  }

  #take({ id, result, error }: Extract<Said, { kind: 'reply' }>): void {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    if (error) call?.reject(IrisError.from(error));
    else call?.resolve(result);
  }
}

/** Returns the notice `load`. Notices travel between tabs as events, although `NamedEvent` does not name them. */
function loadNotice(value: Load): NamedEvent {
  return { name: 'load', value } as unknown as NamedEvent;
}

/** Returns the value of the notice `load`, and `undefined` for other news. */
function loadOf({ name, value }: { name: string; value: unknown }): Load | undefined {
  return name === 'load' ? (value as Load) : undefined;
}
