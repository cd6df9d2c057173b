/** The commands of `docs/reference/chat-json.md`. */
import type { Durability, FileInfo, Policy, Poll, Role } from './events.js';
import type { QuietSpan, ZoneOffset } from './later-events.js';
/** The fields of each command. The machine checks which of them go together. */
export interface CommandFields {
    send: {
        to?: string | undefined;
        group?: string | undefined;
        text?: string | undefined;
        kind?: number | undefined;
        bytes?: string | undefined;
        id?: string | undefined;
        durability?: Durability | undefined;
        reply_to?: Pointer | undefined;
        forwarded?: boolean | undefined;
        poll?: Poll | undefined;
        file?: FileInfo | undefined;
    };
    history: {
        with?: string | undefined;
        group?: string | undefined;
        limit: number;
        before?: number | undefined;
        after?: number | undefined;
    };
    conversations: {
        limit?: number | undefined;
        after?: string | undefined;
    };
    read: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        seq: number;
    };
    receipts: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        seq: number;
    };
    flag: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        mute?: boolean | undefined;
        /** Mutes until this time of the server. */
        mute_until?: number | undefined;
        mute_mentions?: boolean | undefined;
        pin?: boolean | undefined;
        archive?: boolean | undefined;
        mark_unread?: boolean | undefined;
    };
    typing: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        on: boolean;
    };
    group_create: {
        name: string;
        description?: string | undefined;
        members?: Array<string> | undefined;
        policy?: Policy | Policy[] | undefined;
    };
    group: {
        group: string;
    };
    group_invite: {
        group: string;
        user: string;
    };
    group_add: {
        group: string;
        user: string;
    };
    group_remove: {
        group: string;
        user: string;
    };
    group_accept: {
        group: string;
    };
    group_leave: {
        group: string;
    };
    group_rename: {
        group: string;
        name: string;
    };
    group_describe: {
        group: string;
        description: string;
    };
    group_role: {
        group: string;
        user: string;
        role: Role;
    };
    group_policy: {
        group: string;
        policy: Policy | Policy[];
    };
    group_open: {
        group: string;
    };
    group_close: {
        group: string;
    };
    group_share_history: {
        group: string;
    };
    group_join: {
        group: string;
    };
    group_askers: {
        group: string;
    };
    open_groups: Record<string, never>;
    roster: {
        group: string;
        limit?: number | undefined;
        after?: string | undefined;
    };
    block: {
        user: string;
    };
    unblock: {
        user: string;
    };
    blocked: Record<string, never>;
    presence: {
        users: Array<string>;
        group?: string | undefined;
        watch?: boolean | undefined;
    };
    settings: {
        read_receipts?: boolean | undefined;
        last_seen?: 'everybody' | 'contacts' | 'nobody' | undefined;
        typing?: boolean | undefined;
    };
    quiet_hours: {
        spans?: Array<QuietSpan> | undefined;
        zone?: string | undefined;
        offsets?: Array<ZoneOffset> | undefined;
        paused_until?: number | undefined;
    };
    devices: Record<string, never>;
    device_rename: {
        device: string;
        name: string;
    };
    device_revoke: {
        device: string;
    };
    losses: Record<string, never>;
    send_again: {
        outbox_number: number;
    };
    discard_lost: {
        outbox_number: number;
    };
    encryption: Record<string, never>;
    device_keys: Record<string, never>;
    device_approve: {
        code: string;
    };
    device_refuse: {
        device: string;
    };
    device_remove: {
        device: string;
        lost?: boolean | undefined;
        /** The time until which the user had a lost device for sure. Only what it has sent since is marked. */
        since?: number | undefined;
    };
    recovery_create: {
        current?: string | undefined;
        key?: string | undefined;
    };
    recover: {
        key: string;
    };
    approval_request: Record<string, never>;
    identity_reset: Record<string, never>;
    contact: {
        user: string;
    };
    contact_compared: {
        user: string;
        safety_number: string;
        on: boolean;
    };
    contact_accept: {
        user: string;
    };
    strict: {
        on?: boolean | undefined;
    };
    conversation_encryption: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
    };
    allow_plain: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        on: boolean;
    };
    agree: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        user: string;
    };
    group_admit: {
        group: string;
        user: string;
    };
    edit: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        message: Pointer;
        text: string;
    };
    react: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        message: Pointer;
        emoji: Array<string>;
    };
    delete: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        message: Pointer;
    };
    timer: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        seconds: number | null;
    };
    pin: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        message: Pointer;
        on?: boolean | undefined;
    };
    pins: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
    };
    picture: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
    };
    picture_set: {
        group?: string | undefined;
        jpeg: string | null;
    };
    timeline: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        before?: string | undefined;
        after?: string | undefined;
        around?: string | Pointer | {
            seq: number;
        } | undefined;
        limit?: number | undefined;
    };
    search: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        text: string;
        limit?: number | undefined;
    };
    mentions: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        limit?: number | undefined;
    };
    gallery: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        before?: number | undefined;
        limit?: number | undefined;
    };
    chats: Record<string, never>;
    fetch_history: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
    };
    webhooks: {
        group: string;
    };
    webhook_add: {
        group: string;
        name: string;
    };
    webhook_remove: {
        group: string;
        name: string;
    };
    download: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        message: Pointer;
        path: string;
    };
    export: {
        conversation?: string | undefined;
        with?: string | undefined;
        group?: string | undefined;
        path: string;
        language?: string | undefined;
    };
    cancel: {
        transfer: number;
    };
    handled: {
        number: number;
    };
    quit: Record<string, never>;
}
/** The fields that name a message: `from` and `id`, or the `outbox_number` of an unsent one. */
export interface Pointer {
    from?: string;
    id?: string;
    outbox_number?: number;
}
