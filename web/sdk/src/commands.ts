/** Runs the commands of `docs/reference/chat-json.md` at the tab that leads, and picks their answers. */

import type { CommandFields } from './command-fields.js';
import { machineCommands } from './deprecated.js';
import { IrisError } from './error.js';
import type { JsonEvents } from './events.js';
import type { Call } from './host.js';
import type { LaterAnswers } from './later-events.js';
import type { MachineEvent } from './machine.js';
import type { Target, With } from './types.js';

/** The events that can answer a command, by name. */
export type Answers = JsonEvents & LaterAnswers;

export class Commands {
  readonly #call: Call;
  readonly #known: ReadonlySet<string> = machineCommands();

  constructor(call: Call) {
    this.#call = call;
  }

  has(command: string): boolean {
    return this.#known.has(command);
  }

  /** Runs a command. Returns the fields of the event that answers it. */
  async ask<Name extends keyof Answers, Command extends keyof CommandFields>(
    event: Name,
    command: Command,
    fields: CommandFields[Command],
  ): Promise<Answers[Name]> {
    return fieldsOf(event, await this.events(command, fields));
  }

  /** Runs a command. Returns all events that answer it. */
  events<Command extends keyof CommandFields>(command: Command, fields: CommandFields[Command]): Promise<MachineEvent[]> {
    if (!this.has(command)) throw new IrisError('unsupported', `this client does not know ${command}`);
    return this.#call('ask', { command, fields });
  }
}

/** Returns the fields of the event of that name. */
export function fieldsOf<Name extends keyof Answers>(name: Name, events: MachineEvent[]): Answers[Name] {
  const found = events.map((event) => (event as Partial<Answers>)[name]).find((fields) => fields !== undefined);
  if (found === undefined) throw new IrisError('bad_frame', `no ${name} among the answers`);
  return found as Answers[Name];
}

/** Returns only the field that names the conversation, so that a hit or a summary will do as a place. */
export function placeOf(place: With): With {
  return 'with' in place ? { with: place.with } : { group: place.group };
}

/** Names the conversation of a target in a question about it. */
export function withTarget(target: Target): With {
  return 'to' in target ? { with: target.to } : target;
}
