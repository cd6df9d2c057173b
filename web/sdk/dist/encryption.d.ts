/** End-to-end encryption: its options, and the methods of `iris.encryption`. */
import type { Contact, ConversationEncryption, DeviceKeys, EncryptionSummary, SendWaits } from './encryption-events.js';
import type { With } from './events.js';
import type { Ask } from './features.js';
export interface EncryptionOptions {
    /** `false`: this device keeps no keys of earlier messages at the server, so new devices may not read the history. */
    keyBackup?: boolean;
    /**
     * Reaction to a contact's new identity. With `notice`, the default, messages wait for {@link Encryption.accept} only if
     * the safety number was compared. With `confirm` they always wait.
     */
    identityChanges?: 'notice' | 'confirm';
    /**
     * Becomes the user's recovery key if there is none, and approves this device otherwise. It opens all of the user's
     * messages, so it must never come from somebody else. It is not stored.
     */
    recoveryKey?: string;
}
/** Devices, recovery and safety numbers. The status of this device is in `iris.state`. */
export declare class Encryption {
    #private;
    /** False for a client that writes plain text: see the option `encryption`. */
    readonly isOn: boolean;
    constructor(ask: Ask, waits: () => Promise<SendWaits[]>, isOn?: boolean);
    /** Answers also without a connection. */
    summary(): Promise<EncryptionSummary>;
    /** Returns the last `send_waits` event of each message that is still in the outbox. */
    waits(): Promise<SendWaits[]>;
    /** Returns the user's devices, including those that ask for approval. */
    devices(): Promise<DeviceKeys[]>;
    /** Lets the device that shows `code` read all messages. The user has to type the code: it must never come from a link. */
    approve(code: string): Promise<void>;
    /** Revokes a device that asks for approval. */
    refuse(device: string): Promise<void>;
    /**
     * Revokes a device and removes it from the device list. `lost` says that somebody else may have its keys. A device that
     * removes itself may fail with `device_revoked` although it has succeeded.
     */
    remove(device: string, { lost }?: {
        lost?: boolean | undefined;
    }): Promise<void>;
    /**
     * Removes a lost device that the user had for sure until `since`, in milliseconds since 1970. Only what it has sent from then on
     * is marked. Without that time, or with one in the future, everything is.
     */
    removeLost(device: string, since?: number): Promise<void>;
    /** Makes a recovery key, which no device keeps. If the user has one, only that key, as `current`, can replace it. */
    createRecoveryKey(current?: string): Promise<string>;
    /**
     * Does the same with a random `key` that the application has stored before. Returns that key, or the one that an
     * interrupted earlier call has installed.
     */
    installRecoveryKey(key: string, current?: string): Promise<string>;
    /** Approves this device with the recovery key. */
    recover(key: string): Promise<void>;
    /** Lets a device with the status `removed` ask for approval again. */
    requestApproval(): Promise<void>;
    /**
     * Begins a new device list with only this device. Safety numbers change, and the user's other devices need approval
     * again. A device that was not approved cannot decrypt earlier messages afterwards.
     */
    resetIdentity(): Promise<void>;
    contact(user: string): Promise<Contact>;
    /** Records for all of the user's devices that this safety number was compared, or withdraws that. */
    setCompared({ user, safety_number }: Pick<Contact, 'user' | 'safety_number'>, on: boolean): Promise<void>;
    /** Accepts a contact's new identity, so that waiting messages are sent. */
    accept(user: string): Promise<void>;
    /**
     * Turns the strict behaviour on or off for this device, and stores that. It treats every contact like one whose safety
     * number was compared, writes to nobody by an invitation key, and holds the first message in a group for {@link Encryption.admit}.
     */
    setStrict(on: boolean): Promise<void>;
    /** Answers also without a connection. */
    isStrict(): Promise<boolean>;
    conversation(of: With): Promise<ConversationEncryption>;
    /**
     * Stores the user's choice to write plain text in a conversation that is not encrypted, or withdraws it. Withdrawing also
     * lets the encryption of a group begin without the members who cannot read it.
     */
    allowPlain(of: With, on: boolean): Promise<void>;
    /**
     * Gives a group's keys to a user who is in the server's roster, but whom no member has admitted. For an unconfirmed user, it
     * confirms all whom {@link Encryption.conversation} has last listed as `unconfirmed`.
     */
    admit(group: string, user: string): Promise<void>;
    /**
     * Gives the earlier messages of a conversation back to a member who has started over, and to those whom that member has added
     * since. Whoever has a recovery link can start over, so call this only for a person who has made sure who it is. `can_agree` in
     * the notice `keys_changed` says where it helps.
     */
    agree(of: With, user: string): Promise<void>;
}
