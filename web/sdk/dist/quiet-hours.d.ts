/** The times at which the user gets no notification. */
import type { Commands } from './commands.js';
import type { QuietHours, QuietSpan } from './later-events.js';
/** The user's quiet hours, which hold on all devices. The event `settings` follows each change, but does not contain them. */
export declare class Quiet {
    #private;
    constructor(commands: Commands);
    read(): Promise<QuietHours>;
    /**
     * Replaces the quiet spans of each week. They count in `zone`, such as `Europe/Berlin`, which is by default this device's. The
     * server gets its offsets for two years, so call this again within that time.
     */
    schedule(spans: QuietSpan[], zone?: string): Promise<QuietHours>;
    /** Pauses notifications until this time of the server. 0 ends a pause. */
    pause(until: number): Promise<QuietHours>;
}
/** Returns `true` if the user wants no notification at this time of the server. */
export declare function isQuiet({ spans, offsets, paused_until }: QuietHours, now: number): boolean;
