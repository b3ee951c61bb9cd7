// Generated from index.mjs by `make clients`. Do not edit.
export type * from "./types.js";
/**
 * Checks the signature and the age of a webhook request, and returns its event. Later servers may send other types of
 * event than the declared ones.
 * @param {string} secret The webhook's secret, which starts with `whsec_`.
 * @param {Headers | Record<string, string | string[] | undefined>} headers
 * @param {string | Uint8Array} body The raw body, before any JSON parsing.
 * @returns {Promise<api.WebhookEvent>}
 * @throws {SignatureError}
 */
export function verifyWebhook(secret: string, headers: Headers | Record<string, string | string[] | undefined>, body: string | Uint8Array): Promise<api.WebhookEvent>;
/** The base class of this package's errors. */
export class TicketingError extends Error {
}
/** No usable response arrived. The request may or may not have taken effect. */
export class ConnectionError extends TicketingError {
}
/** A webhook request is not authentic, or is too old. */
export class SignatureError extends TicketingError {
}
/** The server, or a proxy, responded with an error. */
export class ApiError extends TicketingError {
    /**
     * @param {Response} response
     * @param {Partial<api.Problem>} problem
     */
    constructor(response: Response, problem: Partial<api.Problem>);
    status: number;
    /** A machine-readable code such as `revision_reused`. It is missing if a proxy responded. */
    code: string | undefined;
    /** The invalid fields. */
    errors: {
        message: string;
        field?: string;
        code: api.components["schemas"]["ErrorCode"];
    }[];
    requestId: string | undefined;
    /** The number of seconds after which the request may succeed. */
    retryAfter: number | undefined;
}
/** Calls one space of a server, and reads its own writes. Methods throw {@link ApiError} or {@link ConnectionError}. */
export class Client {
    /** @param {ClientOptions} options */
    constructor({ url, key, space, timeoutMs, maxRetries }: ClientOptions);
    /**
     * Evaluates an item. An item with `timeoutMs` is not retried. Scope: judge.
     * @param {api.ModerationRequest} item
     * @returns {Promise<api.Verdict>}
     */
    judge(item: api.ModerationRequest): Promise<api.Verdict>;
    /**
     * Evaluates up to 1,000 items, and returns their verdicts in order. Scope: judge.
     * @param {api.ModerationRequest[]} items
     * @param {{partial?: boolean}} [options] With `partial`, an invalid item gets an `error` instead of failing the batch.
     * @returns {Promise<api.Verdict[]>}
     */
    judgeBatch(items: api.ModerationRequest[], { partial }?: {
        partial?: boolean;
    }): Promise<api.Verdict[]>;
    /**
     * Records the decision of one of your own moderators about a stored item. Scope: judge.
     * @param {api.ExternalDecision} decision
     * @returns {Promise<api.Verdict>}
     */
    recordDecision(decision: api.ExternalDecision): Promise<api.Verdict>;
    /**
     * Passes on a user's report. Scope: judge.
     * @param {api.ExternalReport} report
     * @returns {Promise<api.ExternalTicket>}
     */
    report(report: api.ExternalReport): Promise<api.ExternalTicket>;
    /**
     * Passes on an author's appeal. Scope: judge.
     * @param {api.ExternalAppeal} appeal
     * @returns {Promise<api.ExternalTicket>}
     */
    appeal(appeal: api.ExternalAppeal): Promise<api.ExternalTicket>;
    /**
     * Returns a stored item, by default its newest revision. Scope: moderate.
     * @param {ItemKey & {revision?: number}} item
     * @returns {Promise<api.ExternalItem>}
     */
    getItem({ id, author, revision }: ItemKey & {
        revision?: number;
    }): Promise<api.ExternalItem>;
    /**
     * Deletes a stored item. Scope: moderate.
     * @param {ItemKey} item
     * @returns {Promise<boolean>} Whether the erasure is complete. If not, it continues on the server.
     */
    deleteItem({ id, author }: ItemKey): Promise<boolean>;
    /**
     * Yields the pages of an author's history, which together are a complete export. Scope: moderate.
     * @param {string} id
     * @returns {AsyncGenerator<api.ExternalAuthor, void>}
     */
    authorHistory(id: string): AsyncGenerator<api.ExternalAuthor, void>;
    /**
     * Erases an author. Scope: moderate.
     * @param {string} id
     * @returns {Promise<boolean>} Whether the erasure is complete. If not, it continues on the server.
     */
    eraseAuthor(id: string): Promise<boolean>;
    /**
     * Warns, pre-moderates, mutes or bans an author. Sanctions, notes and labels need the scope moderate.
     * @param {api.NewSanction} sanction
     * @returns {Promise<api.Sanction>}
     */
    createSanction(sanction: api.NewSanction): Promise<api.Sanction>;
    /**
     * Yields the space's active sanctions, or one author's active and recent ones.
     * @param {{author?: string}} [filter]
     * @returns {AsyncGenerator<api.Sanction, void>}
     */
    sanctions({ author }?: {
        author?: string;
    }): AsyncGenerator<api.Sanction, void>;
    /**
     * @param {string} id
     * @returns {Promise<api.Sanction>}
     */
    getSanction(id: string): Promise<api.Sanction>;
    /**
     * Ends a sanction. Content that it removed stays removed.
     * @param {string} id
     * @returns {Promise<api.Sanction>}
     */
    liftSanction(id: string): Promise<api.Sanction>;
    /**
     * Ends a sanction, and restores the content that it removed.
     * @param {string} id
     * @returns {Promise<api.Sanction>}
     */
    undoSanction(id: string): Promise<api.Sanction>;
    /**
     * Passes on an author's appeal against a sanction.
     * @param {string} id
     * @param {api.SanctionAppeal} appeal
     * @returns {Promise<api.Sanction>}
     */
    appealSanction(id: string, appeal: api.SanctionAppeal): Promise<api.Sanction>;
    /**
     * Adds a note that moderators see on the author's tickets.
     * @param {api.NewAuthorNote} note
     * @returns {Promise<api.AuthorNote>}
     */
    createAuthorNote(note: api.NewAuthorNote): Promise<api.AuthorNote>;
    /**
     * @param {string} author
     * @returns {Promise<api.AuthorNote[]>}
     */
    listAuthorNotes(author: string): Promise<api.AuthorNote[]>;
    /** @param {string} id */
    deleteAuthorNote(id: string): Promise<void>;
    /**
     * Gives an author a label that rules can test.
     * @param {api.NewAuthorLabel} label
     * @returns {Promise<api.AuthorLabel>}
     */
    createAuthorLabel(label: api.NewAuthorLabel): Promise<api.AuthorLabel>;
    /**
     * Yields the labels that are in force, of all authors or of one.
     * @param {{author?: string, name?: string}} [filter]
     * @returns {AsyncGenerator<api.AuthorLabel, void>}
     */
    authorLabels({ author, name }?: {
        author?: string;
        name?: string;
    }): AsyncGenerator<api.AuthorLabel, void>;
    /**
     * Removes a label. Rules cannot give it to this author again for 30 days.
     * @param {{name: string, author: string}} label
     */
    deleteAuthorLabel({ name, author }: {
        name: string;
        author: string;
    }): Promise<void>;
    /**
     * Returns the policies in force, such as for the choices of a report form. Scope: judge or read.
     * @returns {Promise<api.PolicySet>}
     */
    getPolicies(): Promise<api.PolicySet>;
    /**
     * Creates a policy, or saves its next version. Scope: rules.
     * @param {string} id
     * @param {api.NewPolicy} policy
     * @returns {Promise<api.Policy>}
     */
    savePolicy(id: string, policy: api.NewPolicy): Promise<api.Policy>;
    /**
     * Takes a policy out of force. Scope: rules.
     * @param {string} id
     */
    retirePolicy(id: string): Promise<void>;
    /**
     * Creates a webhook for the space. Save its `secret`. This and the other webhook methods need the scope events.
     * @param {api.NewWebhook} [webhook] Without a `url`, events are stored for {@link Client.events}.
     * @returns {Promise<api.Webhook>}
     */
    createWebhook(webhook?: api.NewWebhook): Promise<api.Webhook>;
    /** @returns {Promise<api.Webhook[]>} */
    listWebhooks(): Promise<api.Webhook[]>;
    /**
     * @param {string} id
     * @returns {Promise<api.Webhook>}
     */
    getWebhook(id: string): Promise<api.Webhook>;
    /**
     * @param {string} id
     * @param {api.NewWebhook} change Omitted fields are unchanged.
     * @returns {Promise<api.Webhook>}
     */
    updateWebhook(id: string, change: api.NewWebhook): Promise<api.Webhook>;
    /** @param {string} id */
    deleteWebhook(id: string): Promise<void>;
    /**
     * Generates a new `secret`. The old one stays valid for 24 hours.
     * @param {string} id
     * @returns {Promise<api.Webhook>}
     */
    rotateWebhookSecret(id: string): Promise<api.Webhook>;
    /**
     * Queues a `webhook.test` event.
     * @param {string} id
     * @returns {Promise<api.WebhookEntry>}
     */
    testWebhook(id: string): Promise<api.WebhookEntry>;
    /**
     * Sends past events again.
     * @param {string} id
     * @param {api.WebhookReplay} replay
     * @returns {Promise<api.Webhook>}
     */
    replayWebhook(id: string, replay: api.WebhookReplay): Promise<api.Webhook>;
    /**
     * Yields a webhook's stored events, oldest first, and ends after the newest.
     * @param {string} id
     * @param {{after?: number}} [options] The `number` of the last entry that you processed.
     * @returns {AsyncGenerator<api.WebhookEntry, void>}
     */
    events(id: string, { after }?: {
        after?: number;
    }): AsyncGenerator<api.WebhookEntry, void>;
    #private;
}
export type ClientOptions = {
    /**
     * The server, such as `https://moderation.example.org`.
     */
    url: string;
    /**
     * An API key. Each method names the scope that it needs.
     */
    key: string;
    /**
     * The slug of the key's space.
     */
    space: string;
    /**
     * The time limit of one attempt. The default is 30,000.
     */
    timeoutMs?: number | undefined;
    /**
     * The default is 2.
     */
    maxRetries?: number | undefined;
};
/**
 * Your IDs for a stored item and its author.
 */
export type ItemKey = {
    id: string;
    author: string;
};
import type * as api from "./types.js";
