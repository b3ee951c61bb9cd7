// Generated from the OpenAPI description by `make clients`. Do not edit.
export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description An account was banned from the server, or its ban was lifted. */
        AccountEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "account.suspended" | "account.restored";
            data: components["schemas"]["AccountEventData"];
        };
        AccountEventData: {
            account: components["schemas"]["EventAccount"];
            /** @description An explanation that you can show to the author. */
            reason?: string;
            until?: components["schemas"]["Time"];
            /** @description The URL of a page about the event's subject. */
            link: string;
        };
        /** @description The number of an author's items by outcome, and of the reports about them. */
        AuthorCounts: {
            approved: number;
            rejected: number;
            held: number;
            reports: number;
        };
        /** @description An external author was erased. */
        AuthorEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "author.erased";
            data: components["schemas"]["AuthorEventData"];
        };
        AuthorEventData: {
            author: components["schemas"]["EventAuthor"];
        };
        /** @description A name that marks an external author (`author`) or an account (`user`) in one space. */
        AuthorLabel: {
            author?: components["schemas"]["SanctionedAuthor"];
            user?: components["schemas"]["Id"];
            /** @description Omitted for the default space. */
            space?: string;
            name: string;
            /** @description The moderator who set the label. */
            by?: components["schemas"]["Id"];
            byName?: string;
            /** @description The plugin that set the label. */
            rule?: string;
            /** @description The plugin's named rule that set the label. */
            match?: string;
            /** @description The decision that set the label. Omitted for a stateless check. */
            decision?: components["schemas"]["Id"];
            createdAt: components["schemas"]["Time"];
            /** @description Omitted if the label has no end. */
            expiresAt?: components["schemas"]["Time"];
        };
        AuthorLabelList: {
            items: components["schemas"]["AuthorLabel"][];
            next?: components["schemas"]["Cursor"];
        };
        AuthorNote: {
            id: components["schemas"]["Id"];
            /** @description Omitted for the default space. */
            space?: string;
            text: string;
            by?: components["schemas"]["Id"];
            byName?: string;
            createdAt: components["schemas"]["Time"];
        };
        AuthorNoteList: {
            items: components["schemas"]["AuthorNote"][];
        };
        ContextMessage: {
            /** @description Your ID for the message. */
            id: string;
            /** @description Only `id` and `name` are stored. */
            author: components["schemas"]["ItemAuthor"];
            text?: string;
        };
        /** @description The cursor for the next page. Omitted on the last page. */
        Cursor: string;
        /** @description Content was approved, rejected or held. */
        DecisionEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "item.decided" | "item.held";
            data: components["schemas"]["DecisionEventData"];
        };
        DecisionEventData: {
            item: components["schemas"]["EventItem"];
            /** @enum {string} */
            action: "allow" | "flag" | "hold" | "reject" | (string & {});
            /** @enum {string} */
            by: "rules" | "moderator" | (string & {});
            /** @description Whether your own system reported this decision, and so has nothing to apply. */
            caller?: boolean;
            decision?: components["schemas"]["Id"];
            /** @description An explanation that you can show to the author. */
            reason?: string;
            labels?: components["schemas"]["VerdictLabel"][];
            /** @description Messages from rules for the author of the published item. No other event repeats them. */
            messages?: string[];
            /** @description The URL of a page where the author can appeal. Share it only with the author. */
            appeal?: string;
            statement?: components["schemas"]["Statement"];
            /** @description Whether a moderator undid a decision. The event describes the restored state. */
            undone?: boolean;
            /** @description The URL of a page about the event's subject. */
            link?: string;
        };
        /**
         * @description A machine-readable error code, such as `token_expired`. See `/docs/errors` for the full list. Existing codes never change
         *     their meaning, but new codes may be added.
         */
        ErrorCode: string;
        EventAccount: {
            id: components["schemas"]["Id"];
        };
        /** @description The external author that the event is about. */
        EventAuthor: {
            /** @description The ID in the external system. */
            id: string;
            space: string;
        };
        /** @description The fields that all webhook events have. */
        EventEnvelope: {
            /** @enum {string} */
            specversion: "1.0" | (string & {});
            id: components["schemas"]["Id"];
            /** @description The site that sent the event. */
            source: string;
            /** @description Events with the same subject are delivered in order. */
            subject?: string;
            time: components["schemas"]["Time"];
            /** @enum {string} */
            datacontenttype: "application/json" | (string & {});
        };
        EventItem: {
            /** @description The ID of the item. For external content, this is the ID in the external system. */
            id: string;
            /** @description The item's space, for external content. */
            space?: string;
            /** @enum {string} */
            kind: "post" | "comment" | "text" | (string & {});
            revision: number;
            postId?: components["schemas"]["Id"];
            /** @description The ID of the author. For external content, this is the ID in the external system. */
            author: string;
            /** @description The `type` of external content, if it has one. Missing in `item.deleted`. */
            type?: string;
        };
        /** @description The spaces of a `thread.moved` event. The webhook of a space gets only the field that names its space. */
        EventMove: {
            /** @description The slug of the old space, or `-` for the default space. */
            from?: string;
            /** @description The slug of the new space, or `-` for the default space. */
            to?: string;
        };
        EventNotice: {
            reference: components["schemas"]["Id"];
            category: components["schemas"]["PolicyCategory"];
            outcome?: components["schemas"]["NoticeOutcome"];
            detail?: components["schemas"]["OutcomeDetail"];
            policy?: components["schemas"]["PolicyRef"];
        };
        EventProblem: {
            /** @description The name of the health check. */
            check: string;
            /** @description The problem and its remedy. */
            message: string;
        };
        EventRule: {
            name: string;
            version: string;
            state: string;
        };
        EventSanction: {
            id: components["schemas"]["Id"];
            /** @enum {string} */
            kind: "warn" | "premoderate" | "mute" | "ban" | (string & {});
            /** @description The external author. For an account, the event has `account` instead. */
            author?: {
                /** @description The ID of the author in the external system. */
                id: string;
            };
            space?: string;
            serverWide?: boolean;
        };
        /** @description The ticket that the event is about, as it was at the time of the event. */
        EventTicket: {
            id: components["schemas"]["Id"];
            /** @enum {string} */
            kind: "held" | "report" | "support" | "appeal" | "rule" | (string & {});
            /** @enum {string} */
            priority: "low" | "normal" | "urgent" | (string & {});
            /** @description The slug of the ticket's space. Omitted for the default space. */
            space?: string;
            /** @description The number of reporters. */
            reports?: number;
            /** @description Whether the ticket is about all copies of a raid. */
            raid?: boolean;
            /** @description Whether a moderator escalated the ticket to the operators. */
            escalated?: boolean;
        };
        ExternalAppeal: {
            /** @description Your ID for the item. */
            id: string;
            author: components["schemas"]["ExternalPerson"];
            /** @description Why the item should be published. */
            reason: string;
        };
        ExternalAuthor: {
            /** @description Your ID for the author. */
            id: string;
            counts: components["schemas"]["AuthorCounts"];
            strikes: components["schemas"]["StrikeRecord"];
            /** @description The active and the recent sanctions. */
            sanctions: components["schemas"]["Sanction"][];
            /** @description The author's labels that are in force. */
            labels?: components["schemas"]["AuthorLabel"][];
            notes?: components["schemas"]["AuthorNote"][];
            links?: components["schemas"]["LinkUse"][];
            /** @description The stored revisions. */
            items: components["schemas"]["ExternalItem"][];
            /** @description The author's own reports and appeals, and the tickets of their held items. */
            tickets: components["schemas"]["ExternalTicket"][];
            next?: components["schemas"]["Cursor"];
        };
        ExternalDecision: {
            /** @description Your ID for the item. */
            id: string;
            /** @enum {string} */
            decision: "approve" | "reject";
            /** @description The reason for a rejection. One that mentions spam makes the item a training example for the spam rule. */
            reason?: string;
            /** @description The ID of the policy that a rejection cites, so that the space can learn it. Ignored with an approval. */
            policy?: string;
            /** @description Needed only if several authors have an item with this ID. */
            author?: components["schemas"]["ExternalPerson"];
            /** @description Defaults to the newest stored revision. */
            revision?: number;
        };
        ExternalItem: {
            /** @description Your ID for the item. */
            id: string;
            revision: number;
            author: components["schemas"]["ItemAuthor"];
            title?: string;
            /** @description Empty after the space's retention period, or if the item has none. */
            text: string;
            type?: components["schemas"]["ItemType"];
            attributes?: components["schemas"]["ItemAttributes"];
            /** @description The facts about the item's images, in the order in which they were sent. */
            images?: components["schemas"]["ItemImage"][];
            language?: string;
            link?: string;
            parent?: components["schemas"]["ItemParent"];
            /**
             * @description The action that currently counts.
             * @enum {string}
             */
            action: "allow" | "flag" | "hold" | "reject" | (string & {});
            labels: components["schemas"]["VerdictLabel"][];
            /** @description The messages that rules have sent to the author about this revision, if it is published. */
            messages?: string[];
            /** @description An explanation that you can show to the author. */
            reason?: string;
            decision: components["schemas"]["Id"];
            /**
             * @description Present after human review.
             * @enum {string}
             */
            by?: "moderator" | (string & {});
            /** @description The URL of the appeal page, if the item is rejected. */
            appeal?: string;
            statement?: components["schemas"]["Statement"];
            /** @description Whether `action` is that of your own filter during a trial. */
            trial?: boolean;
            /** @description Whether a newer revision is stored. */
            superseded?: boolean;
            createdAt: components["schemas"]["Time"];
            decidedAt: components["schemas"]["Time"];
            /** @description The newest 20 tickets about all revisions, oldest first. An author's history omits them. */
            tickets?: components["schemas"]["ExternalTicket"][];
            /** @description The tickets that have legal notices. Read them before you approve a removed item. */
            noticeTickets?: components["schemas"]["Id"][];
        };
        ExternalPerson: {
            /** @description Your ID for the person. */
            id: string;
            /** @description The name that moderators see. */
            name?: string;
        };
        /** @description Either `reporter` or `notice` is required. */
        ExternalReport: {
            /** @description Your ID for the item. */
            id: string;
            author: components["schemas"]["ItemAuthor"];
            /** @description Defaults to the newest stored revision, or to 1. */
            revision?: number;
            reporter?: components["schemas"]["ExternalPerson"];
            notice?: components["schemas"]["NoticeSender"];
            /** @description What the reporter says, in up to 4,000 characters, or the explanation of a notice. Required without `policy`. */
            reason?: string;
            /** @description The ID of the policy that the reporter chose. */
            policy?: string;
            /** @description The content, as in a check. A revision that is not stored needs a text, a title, a type or an image. Moderators also see a text that differs from the stored one. */
            text?: string;
            title?: string;
            language?: string;
            link?: string;
            parent?: components["schemas"]["ItemParent"];
            type?: components["schemas"]["ItemType"];
            attributes?: components["schemas"]["ItemAttributes"];
            context?: components["schemas"]["ItemContext"];
            images?: components["schemas"]["JudgedImage"][];
            /**
             * @description As in a check.
             * @enum {string}
             */
            format?: "text" | "html";
            /**
             * @description As in a check.
             * @enum {string}
             */
            kind?: "post" | "comment";
            /** @description When this revision was written. */
            createdAt?: string;
            /** @description Has no effect, because a reported item is always stored. */
            keep?: boolean;
            incumbent?: components["schemas"]["Incumbent"];
            /** @description Has no effect on a report. */
            timeoutMs?: number;
            /**
             * @description Has no effect on a report.
             * @enum {string}
             */
            onTimeout?: "allow" | "flag" | "hold" | "reject";
        };
        /** @description A ticket about external content. It names no reporter and no moderator. */
        ExternalTicket: {
            id: components["schemas"]["Id"];
            /** @enum {string} */
            kind: "held" | "report" | "appeal" | (string & {});
            /** @enum {string} */
            state: "open" | "closed" | (string & {});
            /** @enum {string} */
            outcome?: "approve" | "reject" | "answered" | "superseded" | "withdrawn" | (string & {});
            /** @description Your ID for the item. */
            item?: string;
            /** @description In place of `item`, the sanction that an appeal is against. */
            sanction?: components["schemas"]["Id"];
            revision: number;
            /** @description The number of distinct reporters, up to 100. */
            reports?: number;
            /** @description Identifies the legal notice that this request has sent. */
            reference?: components["schemas"]["Id"];
            createdAt: components["schemas"]["Time"];
            /** @description What the author wrote in an appeal. In an author's history, also what they wrote in a report. */
            reason?: string;
            /** @description The moderators' replies to an appeal. */
            messages?: {
                text: string;
                at: components["schemas"]["Time"];
            }[];
        };
        FieldError: {
            /** @description A human-readable error message. */
            message: string;
            /** @description The invalid field or parameter. Omitted if the error applies to the whole request. */
            field?: string;
            code: components["schemas"]["ErrorCode"];
        };
        /**
         * @description The position of a hit, as zero-based offsets in Unicode code points. `start` is inclusive and `end` is
         *     exclusive.
         */
        HitPlace: {
            /** @enum {string} */
            field: "title" | "text" | (string & {});
            start: number;
            end: number;
        };
        /** @description A unique identifier. It also encodes when the resource was created and where it is stored. */
        Id: string;
        /**
         * @description The verdict of your current filter. In a trial, the item is stored, and the response repeats this verdict. Outside
         *     a trial, it is ignored.
         */
        Incumbent: {
            /** @enum {string} */
            action: "allow" | "flag" | "hold" | "reject";
        };
        /**
         * @description Facts about the item for rules to test, such as a price. A name has 1 to 40 letters, digits, hyphens or
         *     underscores. A value has at most 200 bytes, and `null` is ignored. Responses have every value as a string.
         */
        ItemAttributes: {
            [key: string]: string | number | boolean | null;
        };
        /** @description The author, as identified by the external system. */
        ItemAuthor: {
            id: string;
            name?: string;
            /** @description The author's unique user name, for rules to test. A leading `@` is removed. */
            handle?: string;
            /** @description The author's website. Rules read it as the last line of the text. */
            url?: string;
            /** @description When the author's account was created. If omitted, the account does not count as new, but the spam rule still goes by its approved items. */
            createdAt?: string;
            /** @description The IP address from which the author wrote. Like `email` and `linkKeys`, it links the author to others, and is stored only as a keyed hash. */
            ip?: string;
            /** @description The author's email address. */
            email?: string;
            /** @description Your own identifiers that authors can share, such as a device ID. */
            linkKeys?: string[];
            /**
             * @description Set this for a known member of your site. For this item, rules see at least 10 approved items and an account
             *     that is at least 7 days old, and lockdowns and raid detection skip the author.
             */
            established?: boolean;
            /** @description The author's roles. Rules recognize `moderator` and `operator`, and most rules exempt authors with these roles. */
            roles?: string[];
            /**
             * @description Facts about the author for rules to test, such as a level or a plan. A name has 1 to 40 letters, digits,
             *     hyphens or underscores. A value has at most 200 bytes, and `null` is ignored.
             */
            attributes?: {
                [key: string]: string | number | boolean | null;
            };
        };
        /**
         * @description The conversation around the item, oldest first, from your own records. It is stored only with a ticket, and only
         *     moderators see it. The server keeps the newest 20 messages, and shortens the longest texts to fit into 16 KiB.
         */
        ItemContext: components["schemas"]["ContextMessage"][];
        /**
         * @description The reason an item in a batch has no verdict. The item's `action` is `hold`, the item is not stored, and no
         *     event is sent.
         */
        ItemError: {
            /** @description The HTTP status code that the item would have returned as a single request. */
            status: number;
            /** @description The error code: `invalid_request` or `revision_reused`. */
            code: string;
            detail: string;
        };
        /** @description Something other than a decision happened to content. */
        ItemEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "item.appealed" | "item.reported" | "item.edited" | "item.deleted" | "thread.locked" | "thread.unlocked" | "thread.pinned" | "thread.unpinned" | "thread.moved";
            data: components["schemas"]["ItemEventData"];
        };
        ItemEventData: {
            item: components["schemas"]["EventItem"];
            move?: components["schemas"]["EventMove"];
            decision?: components["schemas"]["Id"];
            /** @description An explanation that you can show to the author. */
            reason?: string;
            /** @description The URL of a page about the event's subject. */
            link?: string;
        };
        /** @description The facts about an image. Its size and format are missing if only hashes were sent. */
        ItemImage: {
            /** @description The SHA-256 hash of the file, as 64 hexadecimal digits. */
            sha256?: string;
            /** @description The PDQ hash of the upright image, as 64 hexadecimal digits. */
            pdq?: string;
            /** @description The quality of the PDQ hash. */
            quality: number;
            alt?: string;
            /** @description In pixels, after the EXIF orientation is applied. */
            width?: number;
            height?: number;
            /** @description The size of the file. */
            bytes?: number;
            /** @enum {string} */
            format?: "jpeg" | "png" | "gif" | "webp" | (string & {});
            /** @description Whether the file has more frames. Only the first frame is checked. */
            animated?: boolean;
            /** @description The closest entry of each hash list that matches. */
            matches?: components["schemas"]["ItemImageMatch"][];
            /** @description Whether moderators can see a copy. */
            stored?: boolean;
            /** @description Why the server could not store a copy. The verdict is valid nonetheless. */
            storageError?: string;
        };
        ItemImageMatch: {
            /** @description The name of the hash list. */
            list?: string;
            /** @description Whether the file's SHA-256 hash is listed. */
            exact?: boolean;
            /** @description For a near match, the number of bits in which the PDQ hashes differ. */
            distance?: number;
            /** @description Whether the list is restricted. If `true`, the other fields are missing. */
            restricted?: boolean;
        };
        /** @enum {string} */
        ItemKind: "post" | "comment" | "ticket" | "text" | (string & {});
        /** @description The content that the item replies to. */
        ItemParent: {
            id: string;
            /** @description The text of the parent. Moderators see the beginning of it. Rules do not evaluate it. */
            text?: string;
        };
        /**
         * @description Your name for this kind of item, such as `listing`. An item with a type, but without a title, a text or an image,
         *     is an event, such as `signup`. Only rules that test `type` run on events. A stored item keeps its type.
         */
        ItemType: string;
        /** @description An image, either as a file in `data`, or as hashes in `pdq`, `sha256` or both. */
        JudgedImage: {
            /** @description A JPEG, PNG, GIF or WebP file in base64, of at most 10 MiB, 25 megapixels and 16,384 pixels on a side. */
            data?: string;
            /** @description The PDQ hash. */
            pdq?: string;
            /** @description The quality of the PDQ hash. Required with `pdq`. A hash below 50 matches nothing. */
            quality?: number;
            /** @description The SHA-256 hash of the file. */
            sha256?: string;
            /** @description A description, which the rules read after the text. */
            alt?: string;
        };
        /**
         * @description What two authors share.
         * @enum {string}
         */
        LinkKind: "mailbox" | "network" | "key" | (string & {});
        /** @description A stored link of an author. It identifies neither the address nor other authors. */
        LinkUse: {
            kind: components["schemas"]["LinkKind"];
            lastUsedAt: components["schemas"]["Time"];
        };
        ModerationBatch: {
            items: components["schemas"]["ModerationRequest"][];
            /** @description Whether an invalid item gets an `error` in its verdict instead of failing the whole request. */
            partial?: boolean;
        };
        ModerationRequest: {
            /** @description The ID of the item in the external system. */
            id: string;
            /** @description The revision number, starting at 0 or 1. Increase it whenever the content changes. Defaults to 1. */
            revision?: number;
            title?: string;
            images?: components["schemas"]["JudgedImage"][];
            /** @description Required unless there is a `title`, a `type` or an image. Up to 20,000 characters. HTML can have 200,000 bytes, if its text and link targets stay within 20,000 characters. */
            text?: string;
            /**
             * @description The format of `text`, `parent.text` and the texts in `context`. HTML is evaluated and stored as the text that a reader sees, followed by hidden text and link targets. Defaults to `text`.
             * @enum {string}
             */
            format?: "text" | "html";
            /** @description When this revision was written. Rules use it for rates and for the age of the account. Defaults to the time of the request, which also replaces a future time. */
            createdAt?: string;
            incumbent?: components["schemas"]["Incumbent"];
            /** @description A BCP 47 language tag. The verdict's `reason` is in this language if the server has a translation. */
            language?: string;
            author: components["schemas"]["ItemAuthor"];
            /** @description A URL where moderators can view the content in context. App links, such as `mygame://match/7`, are displayed as plain text. */
            link?: string;
            /** @description Whether to store the decision and send held content to the review queue. */
            keep?: boolean;
            /** @description The timeout for the whole request, including authentication, in milliseconds. 0 means the standard request timeout. */
            timeoutMs?: number;
            /**
             * @description The action to return if `timeoutMs` expires. If omitted, a timeout returns 503.
             * @enum {string}
             */
            onTimeout?: "allow" | "flag" | "hold" | "reject";
            /**
             * @description How rules treat the content. Defaults to `post` if the item has a title, and to `comment` otherwise.
             * @enum {string}
             */
            kind?: "post" | "comment";
            parent?: components["schemas"]["ItemParent"];
            type?: components["schemas"]["ItemType"];
            attributes?: components["schemas"]["ItemAttributes"];
            context?: components["schemas"]["ItemContext"];
        };
        NewAuthorLabel: {
            author?: components["schemas"]["SanctionedAuthor"];
            user?: components["schemas"]["Id"];
            /** @description Lowercase letters, digits, hyphens and underscores, in at most 40 bytes. */
            name: string;
            /** @description How long the label lasts. If it is omitted or 0, the label has no end. */
            days?: number;
        };
        NewAuthorNote: {
            author?: components["schemas"]["SanctionedAuthor"];
            user?: components["schemas"]["Id"];
            text: string;
        };
        /** @description By default, `reason` is the name, `weight` 1, `severity` medium and `category` other_violation_tc. */
        NewPolicy: {
            /** @description Shown in menus and in statements of reasons. */
            name: string;
            /** @description The strike points. With 0, a violation is no strike. */
            weight?: number;
            /**
             * @description Reports of severe violations come first in the queue.
             * @enum {string}
             */
            severity?: "low" | "medium" | "high";
            category?: components["schemas"]["PolicyCategory"];
            /** @description The legal provision, if the content is illegal. */
            law?: string;
            /** @description The sentence that the author reads. */
            reason?: string;
            /** @description What is not allowed. */
            description?: string;
            /** @description The plugins that enforce the policy, as `toxicity` or, for one of its labels, `toxicity:threat`. */
            rules?: string[];
        };
        /**
         * @description Provide either `author` or `user`. Without `hours` or `until`, a warning lasts 30 days, and other kinds last
         *     until they are lifted.
         */
        NewSanction: {
            author?: components["schemas"]["SanctionedAuthor"];
            /** @description The ID of an account. */
            user?: components["schemas"]["Id"];
            kind: components["schemas"]["SanctionKind"];
            /** @description The duration, which must be above 0. Fractions are allowed. */
            hours?: number;
            /** @description The end, instead of `hours`. */
            until?: components["schemas"]["Time"];
            /** @description Shown to the author. Required unless `policy` is set. */
            reason?: string;
            /** @description The ID of the policy that the author violated. */
            policy?: string;
            /** @description For a ban: also remove all of the author's content, and close the open tickets about it. */
            removeContent?: boolean;
        };
        NewWebhook: {
            /** @description The `https` or `http` endpoint URL that receives events. Without a URL, events are stored but not sent. */
            url?: string;
            /** @description The slug or ID of the space to receive content events for. Defaults to the API key's space if it has one, and to the whole server otherwise. Cannot be changed later. */
            space?: string;
            /**
             * @description The event types to subscribe to. To subscribe to all types except `ticket.opened`, `ticket.urgent` and
             *     `server.problem`, send an empty list, or omit the field when you create the webhook. A chat webhook
             *     announces all tickets, or only urgent ones if the list is `[ticket.urgent]`.
             */
            events?: components["schemas"]["WebhookEventType"][];
            /** @description Whether events are sent. */
            enabled?: boolean;
            /**
             * @description The chat service to post to. `mattermost` is a synonym of `slack`, and `ntfy` of `text`. For `telegram`, the
             *     URL needs the query parameter `chat_id`. The default is `cloudevents`, which sends signed events. The format
             *     cannot be changed.
             * @enum {string}
             */
            format?: "cloudevents" | "slack" | "mattermost" | "discord" | "telegram" | "text" | "ntfy";
        };
        /** @description The outcome of a legal notice has changed. */
        NoticeEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "notice.decided";
            data: components["schemas"]["NoticeEventData"];
        };
        NoticeEventData: {
            notice: components["schemas"]["EventNotice"];
            item?: components["schemas"]["EventItem"];
            /** @description Whether the decision was undone. The notice then has no `outcome`. */
            undone?: boolean;
            /** @description The URL of a page about the event's subject. */
            link?: string;
        };
        /**
         * @description `restored` means removed and published again, and `deleted` that the content was deleted before a decision.
         *     `closed` means that no post or comment was decided about.
         * @enum {string}
         */
        NoticeOutcome: "removed" | "kept" | "restored" | "deleted" | "closed" | (string & {});
        /** @description Makes a report a legal notice. You answer the sender, with the outcome from the event `notice.decided`. */
        NoticeSender: {
            category?: components["schemas"]["PolicyCategory"];
            /** @description The sender's name. A notice may be anonymous. */
            name?: string;
            /** @description Where the sender gets the receipt and the answer. It is optional. */
            email?: string;
            /** @description Must be `true`. The sender believes that the notice is accurate and complete. */
            goodFaith: boolean;
        };
        /**
         * @description Qualifies `removed` and `kept`. `edited` means that a moderator's edit replaced the reported version, and
         *     `rewritten` that a later version by the author is published. The other values name what was removed from a
         *     profile, where `profile` stands for several parts.
         * @enum {string}
         */
        OutcomeDetail: "edited" | "rewritten" | "name" | "bio" | "picture" | "profile" | (string & {});
        /** @description One version of a policy. */
        Policy: {
            /** @description The policy's ID. */
            id: string;
            version: number;
            /** @description The space that wrote this version. Absent for the server's. */
            space?: string;
            /** @description Shown in menus and in statements of reasons. */
            name: string;
            /** @description The strike points. With 0, a violation is no strike. */
            weight: number;
            /**
             * @description Reports of severe violations come first in the queue.
             * @enum {string}
             */
            severity: "low" | "medium" | "high" | (string & {});
            category: components["schemas"]["PolicyCategory"];
            /** @description The legal provision, if the content is illegal. */
            law?: string;
            /** @description The sentence that the author reads. */
            reason: string;
            /** @description What is not allowed. */
            description?: string;
            /** @description The plugins that enforce the policy, as `toxicity` or, for one of its labels, `toxicity:threat`. */
            rules?: string[];
            /** @description When this version was saved. Absent if it was never edited. */
            since?: string;
        };
        /**
         * @description A category of the EU's DSA Transparency Database, in lowercase and without `STATEMENT_CATEGORY_`.
         * @enum {string}
         */
        PolicyCategory: "animal_welfare" | "consumer_information" | "cyber_violence" | "cyber_violence_against_women" | "data_protection_and_privacy_violations" | "illegal_or_harmful_speech" | "intellectual_property_infringements" | "negative_effects_on_civic_discourse_or_elections" | "not_specified_notice" | "other_violation_tc" | "protection_of_minors" | "risk_for_public_security" | "scams_and_fraud" | "self_harm" | "unsafe_and_prohibited_products" | "violence" | (string & {});
        /** @description The version of a policy that a report, a decision or a sanction cites. */
        PolicyRef: {
            /** @description The policy's ID. */
            id: string;
            version: number;
            /** @description The space that wrote this version. Absent for the server's. */
            space?: string;
            /** @description Shown in menus and in statements of reasons. */
            name: string;
            /** @description The strike points. With 0, a violation is no strike. */
            weight: number;
            /**
             * @description Reports of severe violations come first in the queue.
             * @enum {string}
             */
            severity: "low" | "medium" | "high" | (string & {});
            category: components["schemas"]["PolicyCategory"];
            /** @description The legal provision, if the content is illegal. */
            law?: string;
        };
        /** @description The policies that are in force. */
        PolicySet: {
            /** @description Whether a space uses the server's policies. */
            inherited: boolean;
            policies: components["schemas"]["Policy"][];
            strikes: components["schemas"]["StrikeSettings"];
        };
        /** @description An error response in the RFC 9457 problem details format, extended with `errors`. */
        Problem: {
            /** @description Always `about:blank`. */
            type: string;
            /** @description The HTTP status text. */
            title: string;
            status: number;
            code: components["schemas"]["ErrorCode"];
            /** @description A human-readable error message. */
            detail: string;
            /** @description The request path. */
            instance?: string;
            /** @description The request ID. Include it when you ask for support. */
            requestId: string;
            errors: components["schemas"]["FieldError"][];
        };
        /** @description A health check of the server failed. */
        ProblemEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "server.problem";
            data: components["schemas"]["ProblemEventData"];
        };
        ProblemEventData: {
            problem: components["schemas"]["EventProblem"];
            /** @description The URL of a page about the event's subject. */
            link: string;
        };
        /** @description A plugin version started or stopped running. */
        RuleEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "rule.changed" | "rule.quarantined";
            data: components["schemas"]["RuleEventData"];
        };
        RuleEventData: {
            rule: components["schemas"]["EventRule"];
            reason?: string;
            until?: components["schemas"]["Time"];
            /** @description The URL of a page about the event's subject. */
            link: string;
        };
        Sanction: {
            id: components["schemas"]["Id"];
            kind: components["schemas"]["SanctionKind"];
            /** @enum {string} */
            state: "active" | "expired" | "lifted" | (string & {});
            author?: components["schemas"]["SanctionedAuthor"];
            /** @description The account, unless the author is external. */
            user?: components["schemas"]["Id"];
            /** @description The space in which the sanction applies. Omitted for the default space. */
            space?: string;
            /** @description Whether you cannot read the space. `space` is then omitted. */
            inaccessible?: boolean;
            /** @description Whether the sanction applies in all spaces. */
            serverWide?: boolean;
            /** @description The tickets with legal notices about the content that an undo would restore. Only a GET of one sanction by a moderator has them. */
            noticeTickets?: components["schemas"]["Id"][];
            reason?: string;
            /** @description The ID of the policy that the reason cites. */
            policy?: string;
            createdAt: components["schemas"]["Time"];
            /** @description Omitted if the sanction lasts until it is lifted. */
            until?: components["schemas"]["Time"];
            /** @description Whether a strike threshold applied the sanction. */
            automatic?: boolean;
            liftedAt?: components["schemas"]["Time"];
            /** @description The ticket of the author's appeal. */
            appeal?: components["schemas"]["Id"];
            /** @description The progress of a ban that removes content. */
            content?: {
                /** @enum {string} */
                state: "removing" | "removed" | "restoring" | "restored" | (string & {});
                removed: number;
                restored: number;
            };
            /** @description Who applied the sanction. Visible to moderators only. */
            by?: components["schemas"]["Id"];
            /** @description Visible to moderators only. */
            liftedBy?: components["schemas"]["Id"];
            /** @description The ticket from which it was applied. Visible to moderators only. */
            ticket?: components["schemas"]["Id"];
        };
        SanctionAppeal: {
            text: string;
        };
        /** @description A sanction was applied or lifted. */
        SanctionEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "sanction.created" | "sanction.lifted";
            data: components["schemas"]["SanctionEventData"];
        };
        SanctionEventData: {
            sanction: components["schemas"]["EventSanction"];
            account?: components["schemas"]["EventAccount"];
            /** @description An explanation that you can show to the author. */
            reason?: string;
            until?: components["schemas"]["Time"];
            statement?: components["schemas"]["Statement"];
            /** @description The URL of a page about the event's subject. */
            link: string;
        };
        /**
         * @description * `warn`: notifies the author and restricts nothing.
         *     * `premoderate`: content that the rules allow is held for review.
         *     * `mute`: the author cannot post or edit.
         *     * `ban`: the author cannot post, edit or like.
         * @enum {string}
         */
        SanctionKind: "warn" | "premoderate" | "mute" | "ban" | (string & {});
        SanctionList: {
            items: components["schemas"]["Sanction"][];
            next?: components["schemas"]["Cursor"];
        };
        SanctionedAuthor: {
            /** @description The ID of the author in your system. Empty after the author was erased. */
            id: string;
            /** @description Accepted and ignored, so that you can send the same object as for a verdict. */
            name?: string;
        };
        /** @description The statement of reasons for a restriction, with the facts that Article 17 of the DSA lists. */
        Statement: {
            /** @description The ID of the decision or the sanction. */
            id?: components["schemas"]["Id"];
            /**
             * @description `hidden` and `removed` are `held` and `rejected` for content that was already published.
             * @enum {string}
             */
            restriction: "held" | "rejected" | "hidden" | "removed" | "warn" | "premoderate" | "mute" | "ban" | (string & {});
            space?: string;
            /** @description Whether you cannot read the space. `space` is then omitted. */
            inaccessible?: boolean;
            /** @description Whether a sanction applies in all spaces. */
            serverWide?: boolean;
            /**
             * @description The part of a profile that was removed.
             * @enum {string}
             */
            part?: "name" | "bio" | "picture" | (string & {});
            kind?: components["schemas"]["ItemKind"];
            subject?: components["schemas"]["Id"];
            revision?: number;
            at?: string;
            /** @description When a sanction ends. Absent if there is no end date. */
            until?: string;
            /**
             * @description What led to the restriction. Absent for moderators' decisions from before cluster format 6.
             * @enum {string}
             */
            source?: "report" | "own_initiative" | "strikes" | "sanction" | "notice" | (string & {});
            policy?: components["schemas"]["PolicyRef"];
            /** @description The points that the decision counts as a strike. */
            points?: number;
            /** @description Whether a rule, a model or raid detection found the content. */
            automatedDetection: boolean;
            /** @description Whether the decision was made without human review. */
            automatedDecision: boolean;
            /** @description Whether the content was approved, or the sanction lifted, since. */
            reversed?: boolean;
            /** @description The page on which the author reads the statement and can appeal. */
            url?: string;
            /** @description The language of `text`. */
            language: string;
            text: components["schemas"]["StatementText"];
        };
        /** @description A statement of reasons as plain text for the author. */
        StatementText: {
            /** @description What was restricted, where and for how long. */
            restriction: string;
            /** @description What led to the decision. */
            facts: string;
            /** @description The message of the rule or the moderator. */
            reason?: string;
            /** @description The policy or the law. */
            ground: string;
            /** @description Whether automation was used to detect and to decide. */
            automation: string;
            /** @description How to appeal and to seek other redress. */
            redress: string;
        };
        /** @description A rejection or removal that counts against its author. Its points are the policy's weight. */
        Strike: {
            decisionId: components["schemas"]["Id"];
            kind: components["schemas"]["ItemKind"];
            subject: components["schemas"]["Id"];
            policy: components["schemas"]["PolicyRef"];
            at: string;
            expiresAt: string;
        };
        /** @description An author's unexpired strikes in one space, newest first. */
        StrikeRecord: {
            /** @description Absent for the default space, and for one that you cannot read. */
            space?: string;
            points: number;
            strikes: components["schemas"]["Strike"][];
        };
        /** @description How strikes count, and what follows from them. */
        StrikeSettings: {
            /** @description The number of days after which a strike expires. */
            days: number;
            /** @description Whether a rule's rejections are strikes. Off by default. */
            countRules: boolean;
            thresholds: components["schemas"]["StrikeThreshold"][];
        };
        /** @description The sanction for authors who reach a number of points. */
        StrikeThreshold: {
            points: number;
            /** @enum {string} */
            kind: "warn" | "premoderate" | "mute" | "ban" | (string & {});
            /** @description How long the sanction lasts. */
            hours: number;
            /** @description Whether the server applies the sanction. Otherwise tickets suggest it. */
            automatic?: boolean;
        };
        /** @description A test event was requested. */
        TestEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "webhook.test";
            data: Record<string, never>;
        };
        /** @description A ticket was opened or became urgent. */
        TicketEvent: components["schemas"]["EventEnvelope"] & {
            /** @enum {string} */
            type: "ticket.opened" | "ticket.urgent";
            data: components["schemas"]["TicketEventData"];
        };
        TicketEventData: {
            ticket: components["schemas"]["EventTicket"];
            /** @description The URL of a page about the event's subject. */
            link: string;
        };
        /** @description An RFC 3339 timestamp in UTC, with millisecond precision. */
        Time: string;
        Verdict: {
            /** @description The ID of the item. Included in batch responses. */
            id?: string;
            /** @enum {string} */
            action: "allow" | "flag" | "hold" | "reject" | (string & {});
            labels: components["schemas"]["VerdictLabel"][];
            /** @description The words in the content that match terms of the rules that were triggered. */
            hits?: string[];
            /** @description A one-sentence explanation to show to the author. */
            reason?: string;
            decision?: components["schemas"]["Id"];
            /** @description The URL of a page where the author can appeal. Present if the item is stored and rejected. Share it only with the author. */
            appeal?: string;
            /** @description Whether the request timed out, in which case `action` is the request's `onTimeout` value. An item with `keep` is still evaluated, and the decision is sent as an event. */
            timedOut?: boolean;
            /** @description Messages from rules for the author of published content. Show them privately. A rule sends one for each stored item, and an author gets at most 10 a day. */
            messages?: string[];
            /** @description Present if the author may intend to harm themselves. Show this URL to them privately. */
            helpline?: string;
            /**
             * @description Present if a stateless check was meant for the local model. With a value other than `violation` or `clean`, the model gave no usable answer.
             * @enum {string}
             */
            modelResult?: "violation" | "clean" | "unknown" | "timeout" | "queue_full" | "error" | "disabled" | (string & {});
            /** @description The positions of the `hits` in the content. */
            places?: components["schemas"]["HitPlace"][];
            /**
             * @description Present after human review.
             * @enum {string}
             */
            by?: "moderator" | (string & {});
            /** @description The mute or ban that caused the rejection. */
            sanction?: components["schemas"]["Id"];
            /** @description Whether a newer revision of the item is stored. If `true`, do not apply this verdict to the item. */
            superseded?: boolean;
            /** @description Whether the item is part of a trial. If `true`, `action` repeats that of `incumbent`, or is `allow` without one. */
            trial?: boolean;
            /** @description The facts about the item's images, in the order in which they were sent. */
            images?: components["schemas"]["ItemImage"][];
            error?: components["schemas"]["ItemError"];
        };
        VerdictLabel: {
            name: string;
            /** @description The rule's confidence in the label. */
            score: number;
        };
        VerdictList: {
            items: components["schemas"]["Verdict"][];
        };
        Webhook: {
            id: components["schemas"]["Id"];
            /** @description The endpoint URL. Empty if events are stored but not sent. For a chat webhook, only the scheme and the host. */
            url: string;
            /**
             * @description The format of a chat webhook. Omitted for a webhook that sends CloudEvents.
             * @enum {string}
             */
            format?: "slack" | "discord" | "telegram" | "text" | (string & {});
            /** @description A likely mistake in the setup: a chat webhook without `public.url`, or a chat service's URL without `format`. */
            warning?: string;
            space?: string;
            /** @description The subscribed event types. An empty list means all types except `ticket.opened`, `ticket.urgent` and `server.problem`. */
            events: components["schemas"]["WebhookEventType"][];
            createdAt: components["schemas"]["Time"];
            enabled: boolean;
            offSince?: components["schemas"]["Time"];
            /** @description The reason the webhook was disabled. */
            offReason?: string;
            /** @description Whether the signing secret was lost in a restore. If `true`, rotate the secret before you enable the webhook. For a chat webhook, set `url` again instead. */
            needsSecret?: boolean;
            oldSecretUntil?: components["schemas"]["Time"];
            /** @description The signing secret that the receiver uses to verify signatures. Returned only when it is created or rotated. */
            secret?: string;
            /** @description The person who last saw the secret or adopted the credential. Omitted if unknown. */
            holder?: components["schemas"]["Id"];
            /** @description Whether the credential is paused, because its holder is banned, disabled, deleted or no longer an operator. */
            paused?: boolean;
            /** @description When the credential will be paused, if its holder had left before the upgrade to cluster format 12. */
            pausesAt?: components["schemas"]["Time"];
            /** @description The number of events waiting to be sent. */
            waiting: number;
            /** @description The number of events delivered. */
            delivered: number;
            /** @description The number of events that were abandoned because the receiver refused them for 3 days while accepting other events. */
            refused: number;
            /** @description The number of events that were not sent because more than 50,000 were pending. These events still appear in the event list. */
            dropped: number;
            droppedAt?: components["schemas"]["Time"];
            arrivedAt?: components["schemas"]["Time"];
            failingAt?: components["schemas"]["Time"];
            /** @description The reason the last delivery attempt failed. Present while no deliveries succeed. */
            failure?: string;
        };
        WebhookEntry: {
            /** @description The sequence number of the event within the webhook, starting at 1. */
            number: number;
            event: components["schemas"]["WebhookEvent"];
            delivery: {
                /** @enum {string} */
                state: "waiting" | "delivered" | "refused" | "dropped" | "kept" | (string & {});
                tries: number;
                firstAttemptAt?: components["schemas"]["Time"];
                nextAttemptAt?: components["schemas"]["Time"];
                /** @description The last 10 delivery attempts, oldest first. */
                attempts?: {
                    at: components["schemas"]["Time"];
                    /** @description The HTTP status code of the receiver's response. Omitted if there was no response. */
                    status?: number;
                    /** @description The reason the attempt failed. Omitted if the event was delivered. */
                    error?: string;
                    millis: number;
                }[];
            };
        };
        WebhookEntryList: {
            items: components["schemas"]["WebhookEntry"][];
            next?: components["schemas"]["Cursor"];
        };
        /** @description A `CloudEvent`, with the fields that its `type` has. */
        WebhookEvent: components["schemas"]["DecisionEvent"] | components["schemas"]["ItemEvent"] | components["schemas"]["AuthorEvent"] | components["schemas"]["SanctionEvent"] | components["schemas"]["NoticeEvent"] | components["schemas"]["AccountEvent"] | components["schemas"]["RuleEvent"] | components["schemas"]["TicketEvent"] | components["schemas"]["ProblemEvent"] | components["schemas"]["TestEvent"];
        /**
         * @description The type of a webhook event:
         *
         *     * `item.decided`: An item received a moderation decision.
         *     * `item.held`: An item was held for review.
         *     * `item.appealed`: An author appealed a rejection.
         *     * `item.reported`: A user reported an item.
         *     * `item.edited`: A moderator edited an item.
         *     * `item.deleted`: A post, a comment or an external item was deleted. A webhook created before cluster format 6
         *       receives this type only if its `events` list includes it.
         *     * `thread.locked`, `thread.unlocked`, `thread.pinned`, `thread.unpinned`: A moderator changed a thread. Older
         *       webhooks receive these types under the same condition as `item.deleted`.
         *     * `thread.moved`: A moderator moved a thread to another space. The same condition applies to older webhooks.
         *     * `author.erased`: An external author was erased. Older webhooks receive this type under the same condition.
         *     * `sanction.created`: An author was sanctioned. No event is sent when the sanction expires at `until`.
         *     * `sanction.lifted`: A sanction was lifted before its end.
         *     * `notice.decided`: The outcome of a legal notice has changed. The same condition applies to older webhooks.
         *     * `account.suspended`: An account was suspended.
         *     * `account.restored`: A suspension was lifted early.
         *     * `rule.changed`: A plugin version started or stopped running as a rule.
         *     * `rule.quarantined`: A plugin version was quarantined.
         *     * `ticket.opened`: A ticket was opened, or a member reopened their support request. A webhook receives this type
         *       and the next two only if its `events` list includes them.
         *     * `ticket.urgent`: A ticket was opened as urgent, became urgent, or was escalated.
         *     * `server.problem`: A health check failed. The webhook of a space cannot subscribe to this type.
         * @enum {string}
         */
        WebhookEventType: "item.decided" | "item.held" | "item.appealed" | "item.reported" | "item.edited" | "account.suspended" | "account.restored" | "rule.changed" | "rule.quarantined" | "item.deleted" | "thread.locked" | "thread.unlocked" | "thread.pinned" | "thread.unpinned" | "author.erased" | "sanction.created" | "sanction.lifted" | "thread.moved" | "notice.decided" | "ticket.opened" | "ticket.urgent" | "server.problem" | (string & {});
        WebhookList: {
            items: components["schemas"]["Webhook"][];
        };
        WebhookReplay: {
            since?: components["schemas"]["Time"];
            event?: components["schemas"]["Id"];
        };
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type AccountEvent = components['schemas']['AccountEvent'];
export type AccountEventData = components['schemas']['AccountEventData'];
export type AuthorCounts = components['schemas']['AuthorCounts'];
export type AuthorEvent = components['schemas']['AuthorEvent'];
export type AuthorEventData = components['schemas']['AuthorEventData'];
export type AuthorLabel = components['schemas']['AuthorLabel'];
export type AuthorLabelList = components['schemas']['AuthorLabelList'];
export type AuthorNote = components['schemas']['AuthorNote'];
export type AuthorNoteList = components['schemas']['AuthorNoteList'];
export type ContextMessage = components['schemas']['ContextMessage'];
export type Cursor = components['schemas']['Cursor'];
export type DecisionEvent = components['schemas']['DecisionEvent'];
export type DecisionEventData = components['schemas']['DecisionEventData'];
export type ErrorCode = components['schemas']['ErrorCode'];
export type EventAccount = components['schemas']['EventAccount'];
export type EventAuthor = components['schemas']['EventAuthor'];
export type EventEnvelope = components['schemas']['EventEnvelope'];
export type EventItem = components['schemas']['EventItem'];
export type EventMove = components['schemas']['EventMove'];
export type EventNotice = components['schemas']['EventNotice'];
export type EventProblem = components['schemas']['EventProblem'];
export type EventRule = components['schemas']['EventRule'];
export type EventSanction = components['schemas']['EventSanction'];
export type EventTicket = components['schemas']['EventTicket'];
export type ExternalAppeal = components['schemas']['ExternalAppeal'];
export type ExternalAuthor = components['schemas']['ExternalAuthor'];
export type ExternalDecision = components['schemas']['ExternalDecision'];
export type ExternalItem = components['schemas']['ExternalItem'];
export type ExternalPerson = components['schemas']['ExternalPerson'];
export type ExternalReport = components['schemas']['ExternalReport'];
export type ExternalTicket = components['schemas']['ExternalTicket'];
export type FieldError = components['schemas']['FieldError'];
export type HitPlace = components['schemas']['HitPlace'];
export type Id = components['schemas']['Id'];
export type Incumbent = components['schemas']['Incumbent'];
export type ItemAttributes = components['schemas']['ItemAttributes'];
export type ItemAuthor = components['schemas']['ItemAuthor'];
export type ItemContext = components['schemas']['ItemContext'];
export type ItemError = components['schemas']['ItemError'];
export type ItemEvent = components['schemas']['ItemEvent'];
export type ItemEventData = components['schemas']['ItemEventData'];
export type ItemImage = components['schemas']['ItemImage'];
export type ItemImageMatch = components['schemas']['ItemImageMatch'];
export type ItemKind = components['schemas']['ItemKind'];
export type ItemParent = components['schemas']['ItemParent'];
export type ItemType = components['schemas']['ItemType'];
export type JudgedImage = components['schemas']['JudgedImage'];
export type LinkKind = components['schemas']['LinkKind'];
export type LinkUse = components['schemas']['LinkUse'];
export type ModerationBatch = components['schemas']['ModerationBatch'];
export type ModerationRequest = components['schemas']['ModerationRequest'];
export type NewAuthorLabel = components['schemas']['NewAuthorLabel'];
export type NewAuthorNote = components['schemas']['NewAuthorNote'];
export type NewPolicy = components['schemas']['NewPolicy'];
export type NewSanction = components['schemas']['NewSanction'];
export type NewWebhook = components['schemas']['NewWebhook'];
export type NoticeEvent = components['schemas']['NoticeEvent'];
export type NoticeEventData = components['schemas']['NoticeEventData'];
export type NoticeOutcome = components['schemas']['NoticeOutcome'];
export type NoticeSender = components['schemas']['NoticeSender'];
export type OutcomeDetail = components['schemas']['OutcomeDetail'];
export type Policy = components['schemas']['Policy'];
export type PolicyCategory = components['schemas']['PolicyCategory'];
export type PolicyRef = components['schemas']['PolicyRef'];
export type PolicySet = components['schemas']['PolicySet'];
export type Problem = components['schemas']['Problem'];
export type ProblemEvent = components['schemas']['ProblemEvent'];
export type ProblemEventData = components['schemas']['ProblemEventData'];
export type RuleEvent = components['schemas']['RuleEvent'];
export type RuleEventData = components['schemas']['RuleEventData'];
export type Sanction = components['schemas']['Sanction'];
export type SanctionAppeal = components['schemas']['SanctionAppeal'];
export type SanctionEvent = components['schemas']['SanctionEvent'];
export type SanctionEventData = components['schemas']['SanctionEventData'];
export type SanctionKind = components['schemas']['SanctionKind'];
export type SanctionList = components['schemas']['SanctionList'];
export type SanctionedAuthor = components['schemas']['SanctionedAuthor'];
export type Statement = components['schemas']['Statement'];
export type StatementText = components['schemas']['StatementText'];
export type Strike = components['schemas']['Strike'];
export type StrikeRecord = components['schemas']['StrikeRecord'];
export type StrikeSettings = components['schemas']['StrikeSettings'];
export type StrikeThreshold = components['schemas']['StrikeThreshold'];
export type TestEvent = components['schemas']['TestEvent'];
export type TicketEvent = components['schemas']['TicketEvent'];
export type TicketEventData = components['schemas']['TicketEventData'];
export type Time = components['schemas']['Time'];
export type Verdict = components['schemas']['Verdict'];
export type VerdictLabel = components['schemas']['VerdictLabel'];
export type VerdictList = components['schemas']['VerdictList'];
export type Webhook = components['schemas']['Webhook'];
export type WebhookEntry = components['schemas']['WebhookEntry'];
export type WebhookEntryList = components['schemas']['WebhookEntryList'];
export type WebhookEvent = components['schemas']['WebhookEvent'];
export type WebhookEventType = components['schemas']['WebhookEventType'];
export type WebhookList = components['schemas']['WebhookList'];
export type WebhookReplay = components['schemas']['WebhookReplay'];
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
