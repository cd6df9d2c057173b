/** The tab that holds the connection: carries out the calls of all tabs, and sends them all events in order. */

import { Driver, type DriverOptions } from './driver.js';
import type { SendWaits } from './encryption-events.js';
import type { EncryptionOptions } from './encryption.js';
import { IrisError } from './error.js';
import type { With } from './events.js';
import { countParts } from './files/cipher.js';
import type { Remote } from './files/remote.js';
import type { Upload } from './files/store.js';
import { Uploader } from './files/uploader.js';
import { PASSING_EVENTS_MAX, TOLD_OUTCOMES_MAX } from './limits.js';
import { entryEvent } from './entries.js';
import type { SearchBatch } from './items.js';
import type { Losses } from './losses.js';
import {
  Machine,
  type Command,
  type EventsOutput,
  type Given,
  type MachineEvent,
  type Mark,
  type OldServerWaits,
  type Outcome,
  type Report,
} from './machine.js';
import { type SearchCommand, Searches } from './searches.js';
import type { Database } from './storage.js';
import { plain, type FailedSend } from './stores.js';
import type { Transfer } from './transfers.js';
import { messageOf, outcomeEvent, type NamedEvent, type NewMessage, type State } from './types.js';

/** Events that a tab has received already. A new leader continues from there. */
export interface Told {
  /** Offset of the last message. Undefined for a tab that joins now. */
  offset: number | undefined;
  /** Numbers of sends whose outcome the tab knows. */
  outcomes: Set<number>;
}

export interface HostOptions {
  user: string;
  device: string;
  database: Database;
  remote: Remote;
  /** Confirms no events, and leaves uploads alone. */
  isBackground: boolean;
  fetchHistory: boolean;
  url: string;
  token: DriverOptions['token'];
  openSocket: DriverOptions['openSocket'];
  ticker: DriverOptions['ticker'];
  encryption: (EncryptionOptions & { waitForOldClients: boolean; invitationKey: string | undefined }) | false;
  told: Told;
  /** Sends an event to every tab. Resolves when this tab's application has processed it. `offset`: of an inbox entry. */
  tell: (event: NamedEvent, offset: number | undefined) => Promise<void>;
  /** Resolves with `true` if the tab goes on with a new host after a failure of the database. */
  recover: (error: IrisError) => Promise<boolean>;
}

/** Calls of the tabs. They can be repeated, which happens after a change of the leader. */
export interface Calls {
  send: {
    /** `key` names the send. `id`: of a message that another device may have sent already. */
    arguments: { key: string; message: NewMessage & Given; id?: string | null };
    result: number;
  };
  /** Begins a search, or goes on with it. */
  search: { arguments: { id: string; command?: SearchCommand; fields: Record<string, unknown> }; result: SearchBatch[] };
  endSearch: { arguments: { id: string }; result: null };
  /** Takes up newly stored uploads. */
  uploads: { arguments: Record<string, never>; result: Transfer[] };
  cancelUpload: { arguments: { id: string }; result: null };
  resumeUpload: { arguments: { id: string }; result: null };
  /** Asks for a ticket to download a file, or to upload one of `size` encrypted bytes. */
  ticket: { arguments: { place: With; id: string; size?: number }; result: string };
  /** A command with an answer: the events that answer it. */
  ask: { arguments: { command: string; fields: Record<string, unknown> }; result: MachineEvent[] };
  /** A command without an answer. */
  say: { arguments: { command: string; fields: Record<string, unknown> }; result: null };
  resend: { arguments: { number: number }; result: number | null };
  discard: { arguments: { number: number }; result: null };
  losses: { arguments: Record<string, never>; result: Losses };
  sendAgain: { arguments: { number: number }; result: number | null };
  waits: { arguments: Record<string, never>; result: SendWaits[] };
  nudge: { arguments: Record<string, never>; result: null };
}

/** Makes a call at the tab that leads. */
export type Call = <Name extends keyof Calls>(name: Name, given: Calls[Name]['arguments']) => Promise<Calls[Name]['result']>;

interface Question {
  resolve: (events: MachineEvent[]) => void;
  reject: (error: IrisError) => void;
  /** The answer so far. */
  events: MachineEvent[];
}

interface Queued {
  event: NamedEvent | undefined;
  offset: number | undefined;
  mark: Mark | null;
}

/** Events of the moment that are dropped last. */
const MAJOR: readonly (string | undefined)[] = ['alarm', 'identity_changed', 'keys_changed', 'members_confirmed', 'approval_requested', 'send_waits', 'cannot_read'];

/** Events of the moment that a client in the background stores for the next leader, because they would not come again. */
const KEPT_FOR_APPLICATION: readonly string[] = ['alarm', 'identity_changed', 'contact_changed', 'members_confirmed', 'encrypted'];

/** Notices that describe a state. They do not wait in the queue, where they could be dropped. */
const IMMEDIATE: readonly string[] = ['timeline_changed', 'timeline_stale', 'fetching', 'transfer'];

export class Host {
  readonly #options: HostOptions;
  readonly #driver: Driver;
  readonly #uploader: Uploader;
  readonly #searches = new Searches((command) => this.#driver.command(command));
  readonly #questions = new Map<number, Question>();
  readonly #accepting = new Map<number, { resolve: (number: number) => void; reject: (error: IrisError) => void }>();
  /** The reasons why messages of the outbox wait, for tabs that come later. */
  readonly #waits = new Map<number, SendWaits>();
  readonly #queue: Queued[] = [];
  #idling: (() => void)[] = [];
  #passing = 0;
  #isTelling = false;
  #state: State = { status: 'connecting', reason: null, leads: true, encryption: null };

  private constructor(options: HostOptions, machine: Machine) {
    this.#options = options;
    this.#driver = new Driver({
      ...options,
      machine,
      report: (report) => this.#take(report),
      turned: () => this.#turned(),
      connectFailed: (error) => this.#change({ reason: error.plain() }),
      refused: (error) => this.#stopped(error),
      databaseFailed: (error) => void options.recover(error).then((goesOn) => goesOn || this.#stopped(error)),
    });
    const keyOf = ({ key, file }: Upload): string => key ?? `file:${file.id}`;
    this.#uploader = new Uploader({
      store: options.database.files,
      remote: options.remote,
      askTicket: ({ target, file, sealedSize }) => this.#ticket({ place: 'to' in target ? { with: target.to } : target, id: file.id, size: sealedSize }),
      isSent: async (upload) => (await options.database.sendOf(keyOf(upload))) !== undefined,
      send: (upload) => this.#send({ key: keyOf(upload), message: { ...upload.target, ...upload.message, file: upload.file } }),
      tell: (value) => this.#queueEvent({ name: 'transfer', value } as unknown as NamedEvent, undefined, null),
    });
  }

  /** Goes on where the former leader ended. */
  static async start(options: HostOptions): Promise<Host> {
    const { database, told } = options;
    const restored = await database.restore();
    const machine = new Machine(options.user, options.device, restored, options.encryption);
    if (options.fetchHistory) machine.fetchHistory();
    const host = new Host(options, machine);
    host.#queueEvent({ name: 'state', value: host.#state }, undefined, null);
    // An application has processed everything up to here: this one, or one before it.
    const first = restored.undelivered[0];
    const taken = first ? first.offset - 1 : restored.cursor;
    // A client in the background gets only what is new to the device.
    told.offset ??= options.isBackground ? restored.cursor : taken;
    // The former leader's application has processed these, but this tab did not receive them.
    if (told.offset < restored.base && restored.base <= taken) host.#tellRestored(restored.base, null);
    const missed = await database.receivedBetween(told.offset, taken);
    for (const row of missed) host.#tellEntry(entryEvent(plain(row)), row.offset, null);
    if (!options.isBackground) {
      for (const event of await database.takeUnseen()) host.#queueEvent(event, undefined, null);
      await host.#uploader.load();
    }
    host.#driver.start();
    return host;
  }

  get state(): State {
    return this.#state;
  }

  /** Returns the offset of the last entry that the tabs received. */
  get offset(): number {
    return this.#options.told.offset ?? 0;
  }

  call<Name extends keyof Calls>(name: Name, given: Calls[Name]['arguments']): Promise<Calls[Name]['result']>;
  async call(name: keyof Calls, given: never): Promise<unknown> {
    switch (name) {
      case 'send':
        return this.#send(given);
      case 'search': {
        // A tab of release 0.3 names no command.
        const { id, command = 'search', fields } = given as Calls['search']['arguments'];
        return this.#searches.next(id, command, fields);
      }
      case 'endSearch':
        this.#searches.end((given as Calls['endSearch']['arguments']).id);
        return null;
      case 'uploads':
        return this.#uploader.load();
      case 'cancelUpload':
        await this.#uploader.cancel((given as Calls['cancelUpload']['arguments']).id);
        return null;
      case 'resumeUpload':
        await this.#uploader.resume((given as Calls['resumeUpload']['arguments']).id);
        return null;
      case 'ticket':
        return this.#ticket(given);
      case 'ask':
        return this.#ask(given);
      case 'say': {
        const { command, fields } = given as Calls['say']['arguments'];
        this.#driver.command({ [command]: fields });
        return null;
      }
      case 'resend':
        return this.#resend((given as Calls['resend']['arguments']).number);
      case 'discard':
        await this.#takeFailed((given as Calls['discard']['arguments']).number);
        return null;
      case 'losses':
        return this.#driver.losses();
      case 'sendAgain':
        return this.#sendAgain((given as Calls['sendAgain']['arguments']).number);
      case 'waits':
        return [...this.#waits.values()];
      case 'nudge':
        this.#driver.nudge();
        return null;
      default:
        throw new IrisError('unsupported', 'no such call');
    }
  }

  /** Resolves when nothing is left to be sent, stored, answered or delivered. */
  idle(): Promise<void> {
    if (this.#isIdle()) return Promise.resolve();
    return new Promise((resolve) => this.#idling.push(resolve));
  }

  unsettled(): number {
    return this.#driver.unsettled();
  }

  async stop(): Promise<void> {
    this.#uploader.stop();
    this.#rejectAll(new IrisError('closed', 'the client was closed', true));
    await this.#driver.stop();
  }

  async #send({ key, message, id }: Calls['send']['arguments']): Promise<number> {
    // A change of the leader repeats calls, but the message is sent once.
    const known = await this.#options.database.sendOf(key);
    if (known) return known.number;
    const { ref, command, ...fields } = message;
    // The other commands name a user by `with`.
    const given = command ? { [command]: { ...fields, to: undefined, with: 'to' in fields ? fields.to : undefined } } : { send: { ...fields, id } };
    const number = await this.#accept({ ...given, ref: { key, ref } });
    this.#queueEvent({ name: 'stored', value: { ...message, number, queued: false, failed: null } }, undefined, null);
    return number;
  }

  /** Runs a command that adds to the outbox. Resolves with the number when that is durable. */
  #accept(command: Command): Promise<number> {
    const number = this.#driver.command(command);
    return new Promise((resolve, reject) => this.#accepting.set(number, { resolve, reject }));
  }

  async #ticket({ place, id, size }: Calls['ticket']['arguments']): Promise<string> {
    // Questions that wait for a connection would take the room of others.
    if (this.#state.status === 'connecting') throw new IrisError('unavailable', 'there is no connection', true);
    const [answer] = await this.#ask({ command: 'file_ticket', fields: { place, id, size } }).catch((error: unknown) => {
      const isOld = error instanceof IrisError && error.code === 'unknown_opcode';
      throw isOld ? new IrisError('not_supported', 'the server carries only texts: ask its operator to upgrade it') : error;
    });
    if (!answer || !('file_ticket' in answer)) throw new IrisError('bad_frame', 'no ticket among the answers');
    return answer.file_ticket.ticket;
  }

  #ask({ command, fields }: Calls['ask']['arguments']): Promise<MachineEvent[]> {
    if (this.#state.status === 'stopped') return Promise.reject(this.#reason());
    const number = this.#driver.command({ [command]: fields });
    return new Promise((resolve, reject) => this.#questions.set(number, { resolve, reject, events: [] }));
  }

  async #resend(number: number): Promise<number | null> {
    const failed = await this.#options.database.failedSend(number);
    // With this key the message is sent once, however often the call is repeated.
    const key = `resend:${number}`;
    if (!failed) return (await this.#options.database.sendOf(key))?.number ?? null;
    const message = messageOf(failed.unsent);
    const again = (await this.#uploadAgain(key, message)) ? null : await this.#send({ key, message });
    await this.#takeFailed(number);
    return again;
  }

  /** Makes a message an upload again, because the server may have dropped its file. Returns false without a whole copy of a file. */
  async #uploadAgain(key: string, given: Calls['send']['arguments']['message']): Promise<boolean> {
    const { files } = this.#options.database;
    const { file, text, reply_to, forwarded, ref } = given;
    const sealed = file && (await files.whole(file, countParts(file)));
    if (!sealed) return false;
    const target = 'to' in given ? { to: given.to } : { group: given.group };
    const message = { ...(text && { text }), ...(reply_to && { reply_to }), ...(forwarded && { forwarded }), ref };
    await files.putUpload({ ...sealed, target, message, key, order: await files.nextOrder() });
    await this.#uploader.load();
    return true;
  }

  async #sendAgain(lost: number): Promise<number | null> {
    // With this key a repeated call gets the same answer.
    const key = `again:${lost}`;
    const message = this.#driver.losses().lost.find(({ outbox_number }) => outbox_number === lost);
    const number = this.#driver.command({ send_again: { outbox_number: lost }, ref: { key } });
    if (!message || number === 0) return (await this.#options.database.sendOf(key))?.number ?? null;
    await new Promise<number>((resolve, reject) => this.#accepting.set(number, { resolve, reject }));
    const to = 'with' in message ? { to: message.with } : { group: message.group };
    const { text, kind = 0, bytes = '' } = message;
    const content = text === undefined ? { kind, bytes } : { text };
    const command = message.deletion ? { command: 'delete' as const } : {};
    this.#queueEvent({ name: 'stored', value: { ...to, ...content, ...command, number, queued: false, failed: null } }, undefined, null);
    return number;
  }

  async #takeFailed(number: number): Promise<FailedSend | undefined> {
    const failed = await this.#options.database.takeFailed(number);
    if (failed) this.#queueEvent({ name: 'discarded', value: { number } }, undefined, null);
    return failed;
  }

  #turned(): void {
    if (this.#idling.length === 0 || !this.#isIdle()) return;
    for (const resolve of this.#idling.splice(0)) resolve();
  }

  #isIdle(): boolean {
    return !this.#isTelling && this.#driver.isIdle();
  }

  #take(report: Report): void {
    switch (report.type) {
      case 'stored':
        this.#accepting.get(report.number)?.resolve(report.number);
        this.#accepting.delete(report.number);
        break;
      case 'queued':
        this.#queueEvent({ name: 'queued', value: { number: report.number } }, undefined, null);
        break;
      case 'ticket':
        this.#questions.get(report.query)?.resolve([{ file_ticket: { ticket: report.ticket } }]);
        this.#questions.delete(report.query);
        break;
      case 'refused':
        this.#change({ reason: IrisError.refused(report.error).plain() });
        break;
      case 'stopped':
        this.#stopped(IrisError.refused(report.error));
        break;
      case 'events':
        if (report.answer) this.#answer(report.answer, report);
        // Unasked events come one by one, so the mark belongs to this one.
        else for (const event of report.events) this.#tellEvent(event, report.mark);
        break;
    }
  }

  #answer({ query, is_complete }: NonNullable<EventsOutput['answer']>, { events, mark }: EventsOutput): void {
    for (const event of events) if ('found' in event) this.#searches.found(query, event.found);
    const question = this.#questions.get(query);
    question?.events.push(...events);
    if (mark) this.#driver.handled(mark);
    if (!is_complete) return;
    this.#questions.delete(query);
    const failed = events.find((event) => 'error' in event);
    if (failed) question?.reject(IrisError.refused(failed.error));
    else question?.resolve(question.events);
  }

  #tellEvent(event: MachineEvent, mark: Mark | null): void {
    if ('send_waits' in event) this.#tellWait(event.send_waits, mark);
    else if ('ready' in event) this.#change({ status: 'syncing', reason: null });
    else if ('synced' in event) this.#change({ status: 'live' });
    else if ('disconnected' in event) this.#change({ status: 'connecting' });
    else if ('encryption' in event) this.#change({ encryption: event.encryption });
    else if (mark?.type === 'send') this.#tellOutcome(mark.number, event as Outcome, mark);
    else this.#tellEntry(named(event), mark?.type === 'entries' ? mark.offset : undefined, mark);
  }

  #tellWait(given: SendWaits | OldServerWaits, mark: Mark | null): void {
    // Programs may rely on knowing all names.
    const wait: SendWaits = given.name === 'old_server' ? { ...given, name: 'no_keys', old_server: true } : given;
    this.#waits.set(wait.outbox_number, wait);
    this.#queueEvent({ name: 'send_waits', value: wait }, undefined, mark);
  }

  /** Sends an event of an inbox entry to the tabs, unless they have it. Events of the moment have no offset. */
  #tellEntry(event: NamedEvent, offset: number | undefined, mark: Mark | null): void {
    const { told } = this.#options;
    const isTold = offset !== undefined && told.offset !== undefined && offset <= told.offset;
    if (offset !== undefined && !isTold) told.offset = offset;
    this.#queueEvent(isTold ? undefined : event, offset, mark);
  }

  #tellRestored(offset: number, mark: Mark | null): void {
    this.#tellEntry({ name: 'restored', value: {} }, offset, mark);
  }

  #tellOutcome(number: number, outcome: Outcome, mark: Mark): void {
    const { outcomes } = this.#options.told;
    const isTold = outcomes.has(number);
    this.#waits.delete(number);
    rememberOutcome(outcomes, number);
    this.#queueEvent(isTold ? undefined : outcomeEvent(number, outcome), undefined, mark);
  }

  #change(change: Partial<State>): void {
    if (this.#state.status === 'stopped') return;
    this.#state = { ...this.#state, ...change };
    this.#queueEvent({ name: 'state', value: this.#state }, undefined, null);
  }

  #stopped(error: IrisError): void {
    this.#uploader.stop();
    this.#change({ status: 'stopped', reason: error.plain() });
    this.#rejectAll(error);
  }

  #reason(): IrisError {
    const { reason } = this.#state;
    return reason ? IrisError.from(reason) : new IrisError('closed', 'the client has stopped');
  }

  #rejectAll(error: IrisError): void {
    for (const { reject } of [...this.#questions.values(), ...this.#accepting.values()]) reject(error);
    this.#searches.rejectAll(error);
    this.#questions.clear();
    this.#accepting.clear();
  }

  #queueEvent(event: NamedEvent | undefined, offset: number | undefined, mark: Mark | null): void {
    if (event && IMMEDIATE.includes(event.name)) {
      void this.#options.tell(event, undefined);
      return;
    }
    if (event && this.#options.isBackground && KEPT_FOR_APPLICATION.includes(event.name)) this.#options.database.keepUnseen(event).catch(console.error);
    if (isPassing({ offset, mark }) && ++this.#passing > PASSING_EVENTS_MAX) {
      const minor = this.#queue.findIndex((queued) => isPassing(queued) && !MAJOR.includes(queued.event?.name));
      const oldest = minor >= 0 ? minor : this.#queue.findIndex(isPassing);
      if (oldest >= 0) this.#queue.splice(oldest, 1);
      this.#passing -= 1;
    }
    this.#queue.push({ event, offset, mark });
    if (!this.#isTelling) void this.#tellQueued();
  }

  /** Sends the queued events to the tabs. An event counts as handled once the application has processed it. */
  async #tellQueued(): Promise<void> {
    this.#isTelling = true;
    for (let next = this.#queue.shift(); next; next = this.#queue.shift()) {
      if (isPassing(next)) this.#passing -= 1;
      if (next.event) await this.#options.tell(next.event, next.offset);
      if (next.mark && !this.#options.isBackground) this.#driver.handled(next.mark);
    }
    this.#isTelling = false;
    this.#turned();
  }
}

/** Returns an event of the machine with its name beside its fields. */
function named(event: MachineEvent): NamedEvent {
  const [[name, value] = []] = Object.entries(event);
  return { name, value } as NamedEvent;
}

/** Events of the moment may be dropped. All others are delivered whatever happens. */
function isPassing({ offset, mark }: Pick<Queued, 'offset' | 'mark'>): boolean {
  return offset === undefined && !mark;
}

/** Adds the number of a send, and removes the oldest ones if there are too many. Numbers ascend. */
export function rememberOutcome(outcomes: Set<number>, number: number): void {
  outcomes.add(number);
  for (const oldest of outcomes) {
    if (outcomes.size <= TOLD_OUTCOMES_MAX) break;
    outcomes.delete(oldest);
  }
}
