// The API of JavaScript and TypeScript plugins. A script's default export is a Rule.

declare module "ticketing" {
	/** Evaluates a post or comment. Returning nothing means that the rule has no objection. */
	export type Rule = (item: Item) => Verdict | undefined | null | void

	/** The post or comment being evaluated. Text fields are empty if the item does not have them. */
	export interface Item {
		/** Whether the item is a post or a comment. */
		readonly kind: "post" | "comment"
		/** The item's ID. */
		readonly id: string
		/** The ID of the post that a comment belongs to. */
		readonly post: string | undefined
		/** The ID of the comment being replied to. */
		readonly parent: string | undefined
		/** A post's title. */
		readonly title: string
		/** The text of the post or comment. */
		readonly text: string
		/** 1 for a new item, higher for an edit. */
		readonly revision: number
		/** Whether the item is an edit. */
		readonly isEdit: boolean
		/** The author's ID. */
		readonly author: string | undefined
		/** The author's name. */
		readonly authorName: string
		/** The age of the author's account in milliseconds, or 0 if it is unknown. */
		readonly authorAge: number
		/** Whether the author is a moderator. */
		readonly isModerator: boolean
		/** Whether the author is an operator. */
		readonly isOperator: boolean
		/** Whether the comment has a link, and shares words with its thread. */
		readonly hasOnTopicLink: boolean
		/** The number of the author's approved items. */
		readonly approved: number
		/** The number of the author's rejected items. */
		readonly rejected: number
		/** The number of the author's held items. */
		readonly held: number
		/** The number of reports against the author's items. */
		readonly reports: number
		/** The author's locale, such as "pt-BR". */
		readonly locale: string

		/** Like authorAge, but undefined if the age is unknown. */
		readonly accountAge: number | undefined
		/** The number of characters in the text. */
		readonly textLength: number
		/** Whether the author's email address is verified, or undefined if there is none. */
		readonly emailVerified: boolean | undefined
		/** The domain of the author's email address, in lowercase. */
		readonly emailDomain: string
		/** The number of users who have reported the item. An edit keeps it until a moderator decides. */
		readonly itemReports: number
		/** The number of other new authors who recently posted a near-duplicate. */
		readonly similarAuthors: number
		/** The number of other new authors who recently linked to one of the item's domains. */
		readonly domainAuthors: number
		/** The detected language, such as "de". Empty if it is unclear. */
		readonly language: string
		/** The author's attributes from the Moderation API. */
		readonly attributes: Readonly<Record<string, string>>

		/** The author's handle, without the "@". Empty if it is unknown. */
		readonly authorHandle: string
		/** The account's ID, or the `author.id` of a Moderation API call. */
		readonly authorId: string
		/** The item's images, of which there are up to 4. */
		readonly images: readonly Image[]

		// Each of the following fields is undefined if the item does not have it.
		// Begin of the fields that `go test ./plugins/sdk -update` generates.

		/**
		 * The body as it was typed, with its Markdown or HTML and its quotes.
		 */
		readonly source: string | undefined
		/**
		 * The text without what is appended to it: link targets, tags, alt texts and the author's website.
		 */
		readonly body: string
		/**
		 * The source of the last published revision, or empty if none was published. Absent for a new item.
		 */
		readonly previousSource: string | undefined
		/**
		 * The lines of the source that the last published revision lacks. For a new item, the whole source.
		 */
		readonly addedLines: string | undefined
		/**
		 * The type from the Moderation API, or name, handle or bio for a profile. Empty for other content.
		 * A plugin that declares this field also gets events.
		 */
		readonly type: string
		/**
		 * A post's tags at this evaluation. Absent for a comment.
		 */
		readonly tags: readonly string[] | undefined
		/**
		 * The tags that moderators have added to a post. Absent for a comment.
		 */
		readonly staffTags: readonly string[] | undefined
		/**
		 * The item's attributes from the Moderation API. Numbers and booleans are in their JSON spelling.
		 */
		readonly itemAttributes: Readonly<Record<string, string>>
		/**
		 * The names of the author's labels on this site.
		 */
		readonly authorLabels: readonly string[] | undefined
		/**
		 * The links in the title and the text, in lowercase. Each has a host, and a path that includes the query.
		 */
		readonly links: readonly Link[]
		/**
		 * Where the item was written: forum, site (any other site) or api.
		 */
		readonly origin: string
		/**
		 * The known counts of a newcomer's linked authors: mailboxBanned, networkBanned, keyBanned,
		 * networkNewcomers and networkEstablished.
		 */
		readonly linkedAuthors: Readonly<Record<string, number>>
		/**
		 * Whether a newcomer solved the sign-up challenge. Absent for other authors.
		 */
		readonly challengePassed: boolean | undefined
		/**
		 * The slug of the topic's category, or empty if it has none. Absent for external content.
		 */
		readonly category: string | undefined
		/**
		 * Whether the item's author started the topic. Absent for external content.
		 */
		readonly topicByAuthor: boolean | undefined
		/**
		 * The published tags of the topic. For the opening post, its own tags. Absent for external content.
		 */
		readonly topicTags: readonly string[] | undefined
		/**
		 * The ID of the post that opens the thread, as in its address. Absent for external content.
		 */
		readonly topicId: string | undefined
		/**
		 * The hours between the start of the topic and the item. Absent for external content.
		 */
		readonly topicAgeHours: number | undefined
		/**
		 * The number of linked domains that are not yet familiar on the site.
		 */
		readonly newDomains: number | undefined
		// End of the generated fields.
	}

	/** A web address in the title or the text, in lowercase. */
	export interface Link {
		readonly host: string
		/** The path and the query, or "" if the link has none. */
		readonly path: string
	}

	/** The facts about an image. Rules never see pixels. */
	export interface Image {
		/** The SHA-256 digest of the file, in hexadecimal. */
		readonly sha256?: string
		/** The PDQ hash, in hexadecimal. */
		readonly pdq?: string
		/** The quality of the PDQ hash, from 0 to 100. Below 50, the image has no near matches. */
		readonly quality: number
		/** In pixels. Like height and bytes, it is 0 if a Moderation API call sent only hashes. */
		readonly width: number
		readonly height: number
		/** The size of the file. */
		readonly bytes: number
		readonly format?: "jpeg" | "png" | "gif" | "webp"
		/** Whether the file has more frames than the first, which is the only one that was hashed. */
		readonly animated: boolean
		/** The closest entry of each hash list that matched. */
		readonly matches: readonly ImageMatch[]
	}

	/** Says that an image is in a hash list. */
	export interface ImageMatch {
		/** The name of the list. */
		readonly list: string
		/** Whether the SHA-256 digest is equal. Otherwise this is a near match. */
		readonly exact: boolean
		/** The distance of the PDQ hashes, from 0 to 31 bits. It is 0 for an exact match. */
		readonly distance: number
	}

	/** What a rule decides about an item. */
	export interface Verdict {
		/** "flag" publishes the item with its labels, "hold" sends it to human review, and "reject" refuses it. */
		action?: "none" | "allow" | "flag" | "hold" | "reject"
		/** Up to 32 labels of up to 64 bytes, or an object with a confidence from 0 to 10000 for each. */
		labels?: readonly string[] | Readonly<Record<string, number>>
		/** The message for the author and the moderators, up to 1 KiB. */
		detail?: string
		/** The rule's confidence, an integer from 0 to 10000. */
		score?: number
		/** How serious the violation is, an integer from 0 to 255. */
		severity?: number
		/** A reason code of your own, an unsigned 32-bit integer. */
		code?: number
		/** Says that the rule has no opinion about this item. The other properties are ignored. */
		abstain?: boolean
		/** Fails the rule with this code, so that its failure policy applies. The other properties are ignored. */
		error?: number
	}

	/** A field that can be searched. Every function that takes one defaults to "text". */
	export type TextField = "text" | "title" | "authorName" | "locale" |
		"source" | "body" | "previousSource" | "addedLines" | "type"

	/** A set in the configuration: its "label", or its position, counted from 0. */
	export type SetName = string | number

	/** A match of a word list or a regular expression. */
	export interface Match {
		/** The position of the entry that matched in its set, counted from 0. */
		readonly entry: number
		/** The index in the field's string at which the match starts. */
		readonly index: number
	}

	/** The rule's configuration, without the entries of "match", "regex" and "lists". */
	export const config: Readonly<Record<string, any>>

	/** Returns the first match of a word or domain list in the configuration's "match". */
	export function findWord(set: SetName, field?: TextField): Match | null
	/** Returns up to 1,000 matches of a word or domain list in the configuration's "match". */
	export function findWords(set: SetName, field?: TextField): Match[]
	/** Returns a match of the RE2 expressions in the configuration's "regex". They run in linear time. */
	export function findPattern(set: SetName, field?: TextField): Match | null
	/** Reports whether the whole field equals an entry of a list in the configuration's "lists". */
	export function inList(list: SetName, field?: TextField): boolean
	/** Returns a field in lowercase, folded as for word lists, or as a skeleton that is equal for look-alikes. */
	export function normalized(form: "lowercase" | "folded" | "skeleton", field?: TextField): string
	/** Returns a 64-bit hash of the folded field. */
	export function textHash(field?: TextField): bigint
	/** Returns a 64-bit SimHash of the field. Near-duplicates differ in only a few bits. */
	export function simHash(field?: TextField): bigint

	/** The options of increment. */
	export interface CounterOptions {
		/**
		 * The field whose value has its own count. The default is "author". A counter is stored with the item's author,
		 * so it cannot count other authors: "post" counts this author's comments in a topic, and "text" their repeats.
		 * One in 1,024 other authors shares the count. To detect a text that many authors post, read similarAuthors.
		 */
		per?: "author" | "post" | "parent" | TextField
		/** The integer to add. The default is 1, and 0 only reads the counter. */
		amount?: number
	}

	/** Adds to a counter and returns its sum over the last windowSeconds, or 0 if the rule's storage is full. */
	export function increment(counter: string, windowSeconds: number, options?: CounterOptions): number

	/** The rule's key-value store. Authors may share keys, so put item.author into a key that is meant for one. */
	export const kv: {
		/** Returns the value of a key, or undefined. */
		get(key: string): any
		/** Stores up to 4 KiB of JSON, by default forever. Returns false if the rule's storage is full. */
		set(key: string, value: unknown, ttlSeconds?: number): boolean
		/** Deletes a key. */
		delete(key: string): void
	}

	/** Returns 64 random bits. Like Math.random, it returns the same sequence for the same revision of an item. */
	export function randomBits(): bigint

	/** Returns the score from 0 to 10000 that another rule gave to the item or to a label, if it gave one. */
	export function scoreOf(rule: string, label?: string): number | undefined
	/** Tells moderators why the rule acted. Explanations outlive the content, so do not quote it. */
	export function explain(name: string, details?: { note?: string; conditions?: readonly string[] }): void
	/** Asks for human review even if the item is published. */
	export function requestReview(): void
	/** Ignores another rule's verdict for this item. Returns false if the name is invalid. */
	export function exempt(rule: string): boolean
	/** Runs a search of config.rules. Returns the entry that matched, null if none did, or undefined if unknown. */
	export function ruleCondition(search: number): string | null | undefined
	/** Returns a text of config.rules by its number. */
	export function ruleText(text: number): string

	/** Sends the author a message of up to 1 KiB, once, if the item is published. The verdict's detail replaces it. */
	export function tellAuthor(message: string): void
	/** Gives the author a label, such as "watch", for 1 to 90 days. Rules see it in authorLabels from the next item on. */
	export function labelAuthor(name: string, days: number): void
}

/** The functions of console, which write a line to the rule's log. */
interface Console {
	debug(...values: unknown[]): void
	log(...values: unknown[]): void
	info(...values: unknown[]): void
	warn(...values: unknown[]): void
	error(...values: unknown[]): void
}

declare var console: Console

/** A URL, parsed as in a browser. International domains become Punycode. */
declare class URL {
	/** Throws a TypeError if the URL is invalid. For a member's text, use URL.parse. */
	constructor(url: string | URL, base?: string | URL)
	/** Returns null if the URL is invalid. */
	static parse(url: string | URL, base?: string | URL): URL | null
	static canParse(url: string | URL, base?: string | URL): boolean
	href: string
	readonly origin: string
	protocol: string
	username: string
	password: string
	host: string
	hostname: string
	port: string
	pathname: string
	search: string
	readonly searchParams: URLSearchParams
	hash: string
	toJSON(): string
}

/** The decoded names and values of a query string. */
declare class URLSearchParams {
	constructor(init?: string | Record<string, string> | Iterable<readonly string[]>)
	readonly size: number
	get(name: string): string | null
	getAll(name: string): string[]
	has(name: string, value?: string): boolean
	append(name: string, value: string): void
	set(name: string, value: string): void
	delete(name: string, value?: string): void
	sort(): void
	forEach(callback: (value: string, name: string, params: URLSearchParams) => void, self?: unknown): void
	entries(): IterableIterator<[string, string]>
	keys(): IterableIterator<string>
	values(): IterableIterator<string>
	[Symbol.iterator](): IterableIterator<[string, string]>
}

/** Encodes text as UTF-8. */
declare class TextEncoder {
	readonly encoding: string
	encode(text?: string): Uint8Array
	encodeInto(text: string, destination: Uint8Array): { read: number; written: number }
}

/** Decodes UTF-8. The label of any other encoding is a RangeError. */
declare class TextDecoder {
	constructor(label?: string, options?: { fatal?: boolean; ignoreBOM?: boolean })
	readonly encoding: string
	readonly fatal: boolean
	readonly ignoreBOM: boolean
	decode(data?: ArrayBuffer | ArrayBufferView, options?: { stream?: boolean }): string
}

/** Decodes Base64 to a string with one character per byte. */
declare function atob(base64: string): string
/** Encodes a string with one character per byte as Base64. */
declare function btoa(bytes: string): string
