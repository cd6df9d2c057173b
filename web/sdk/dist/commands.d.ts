/** Runs the commands of `docs/reference/chat-json.md` at the tab that leads, and picks their answers. */
import type { CommandFields } from './command-fields.js';
import type { JsonEvents } from './events.js';
import type { Call } from './host.js';
import type { LaterAnswers } from './later-events.js';
import type { MachineEvent } from './machine.js';
import type { Target, With } from './types.js';
/** The events that can answer a command, by name. */
export type Answers = JsonEvents & LaterAnswers;
export declare class Commands {
    #private;
    constructor(call: Call);
    has(command: string): boolean;
    /** Runs a command. Returns the fields of the event that answers it. */
    ask<Name extends keyof Answers, Command extends keyof CommandFields>(event: Name, command: Command, fields: CommandFields[Command]): Promise<Answers[Name]>;
    /** Runs a command. Returns all events that answer it. */
    events<Command extends keyof CommandFields>(command: Command, fields: CommandFields[Command]): Promise<MachineEvent[]>;
}
/** Returns the fields of the event of that name. */
export declare function fieldsOf<Name extends keyof Answers>(name: Name, events: MachineEvent[]): Answers[Name];
/** Returns only the field that names the conversation, so that a hit or a summary will do as a place. */
export declare function placeOf(place: With): With;
/** Names the conversation of a target in a question about it. */
export declare function withTarget(target: Target): With;
