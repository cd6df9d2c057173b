/** End-to-end encryption: its options, and the methods of `iris.encryption`. */
/** Devices, recovery and safety numbers. The status of this device is in `iris.state`. */
export class Encryption {
    #ask;
    #waits;
    /** False for a client that writes plain text: see the option `encryption`. */
    isOn;
    constructor(ask, waits, isOn = true) {
        this.isOn = isOn;
        this.#ask = ask;
        this.#waits = waits;
    }
    /** Answers also without a connection. */
    async summary() {
        return (await this.#ask('encryption', 'encryption', {}));
    }
    /** Returns the last `send_waits` event of each message that is still in the outbox. */
    waits() {
        return this.#waits();
    }
    /** Returns the user's devices, including those that ask for approval. */
    async devices() {
        return (await this.#ask('device_keys', 'device_keys', {})).items;
    }
    /** Lets the device that shows `code` read all messages. The user has to type the code: it must never come from a link. */
    approve(code) {
        return this.#change('device_approve', { code });
    }
    /** Revokes a device that asks for approval. */
    refuse(device) {
        return this.#change('device_refuse', { device });
    }
    /**
     * Revokes a device and removes it from the device list. `lost` says that somebody else may have its keys. A device that
     * removes itself may fail with `device_revoked` although it has succeeded.
     */
    remove(device, { lost = false } = {}) {
        return this.#change('device_remove', { device, lost });
    }
    /**
     * Removes a lost device that the user had for sure until `since`, in milliseconds since 1970. Only what it has sent from then on
     * is marked. Without that time, or with one in the future, everything is.
     */
    removeLost(device, since) {
        return this.#change('device_remove', { device, lost: true, since });
    }
    /** Makes a recovery key, which no device keeps. If the user has one, only that key, as `current`, can replace it. */
    async createRecoveryKey(current) {
        return (await this.#ask('recovery_key', 'recovery_create', { current })).key;
    }
    /**
     * Does the same with a random `key` that the application has stored before. Returns that key, or the one that an
     * interrupted earlier call has installed.
     */
    async installRecoveryKey(key, current) {
        return (await this.#ask('recovery_key', 'recovery_create', { key, current })).key;
    }
    /** Approves this device with the recovery key. */
    recover(key) {
        return this.#change('recover', { key });
    }
    /** Lets a device with the status `removed` ask for approval again. */
    requestApproval() {
        return this.#change('approval_request', {});
    }
    /**
     * Begins a new device list with only this device. Safety numbers change, and the user's other devices need approval
     * again. A device that was not approved cannot decrypt earlier messages afterwards.
     */
    resetIdentity() {
        return this.#change('identity_reset', {});
    }
    contact(user) {
        return this.#ask('contact', 'contact', { user });
    }
    /** Records for all of the user's devices that this safety number was compared, or withdraws that. */
    setCompared({ user, safety_number }, on) {
        return this.#change('contact_compared', { user, safety_number, on });
    }
    /** Accepts a contact's new identity, so that waiting messages are sent. */
    accept(user) {
        return this.#change('contact_accept', { user });
    }
    /**
     * Turns the strict behaviour on or off for this device, and stores that. It treats every contact like one whose safety
     * number was compared, writes to nobody by an invitation key, and holds the first message in a group for {@link Encryption.admit}.
     */
    setStrict(on) {
        return this.#change('strict', { on });
    }
    /** Answers also without a connection. */
    async isStrict() {
        return (await this.#ask('strict', 'strict', {})).on;
    }
    conversation(of) {
        return this.#ask('conversation_encryption', 'conversation_encryption', { ...of });
    }
    /**
     * Stores the user's choice to write plain text in a conversation that is not encrypted, or withdraws it. Withdrawing also
     * lets the encryption of a group begin without the members who cannot read it.
     */
    allowPlain(of, on) {
        return this.#change('allow_plain', { ...of, on });
    }
    /**
     * Gives a group's keys to a user who is in the server's roster, but whom no member has admitted. For an unconfirmed user, it
     * confirms all whom {@link Encryption.conversation} has last listed as `unconfirmed`.
     */
    admit(group, user) {
        return this.#change('group_admit', { group, user });
    }
    /**
     * Gives the earlier messages of a conversation back to a member who has started over, and to those whom that member has added
     * since. Whoever has a recovery link can start over, so call this only for a person who has made sure who it is. `can_agree` in
     * the notice `keys_changed` says where it helps.
     */
    agree(of, user) {
        return this.#change('agree', { ...of, user });
    }
    async #change(command, fields) {
        await this.#ask('done', command, fields);
    }
}
