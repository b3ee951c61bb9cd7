// The interface between engine/engine.c and runtime.js. The plugin ABI describes the imports and their error codes.

interface Host {
	readonly config: string
	metadata: string
	/** Receives the output of fieldBytes, matchAll and condition. */
	readonly buffer: ArrayBuffer
	bufferText(length: number): string
	stringIndex(text: string, byteOffset: number): number

	fieldBytes(field: number): number
	fieldText(field: number): string | number
	match(set: number, field: number): bigint
	matchAll(set: number, field: number): number
	regex(set: number, field: number): bigint
	norm(form: number, field: number): string | number
	hash(kind: number, field: number): bigint
	listHas(list: number, field: number): number
	label(name: string, score: number): number
	detail(text: string): number
	log(level: number, text: string): void
	counterAdd(counter: number, field: number, delta: number, window: number): number
	kvGet(key: string): string | number
	kvPut(key: string, value: string, ttl: number): number
	kvPut(key: string, pointer: 0, length: 0, ttl: 0): number
	rand(): bigint
	outcome(rule: string, label: string): number
	explain(part: number, text: string): number
	review(): number
	exempt(rule: string): number
	condition(search: number): number
	ruleText(text: number): string | number

	// runtime.js sets these, and the engine calls them.
	compiled(): void
	ruleOf(exports: { default?: unknown }): Function
	evaluate(rule: Function, flags: number): bigint
	describe(error: unknown, stack?: string): string
	locate(): string | undefined
}

interface ErrorConstructor {
	prepareStackTrace?: (error: unknown, calls: { getFileName(): string | null, getLineNumber(): number }[]) => void
}

interface ImportMeta {
	readonly host: Host
}

// The engine has these, but TypeScript's library for ES2024 does not.

interface Uint8ArrayConstructor {
	fromBase64(text: string): Uint8Array
}

interface Uint8Array {
	toBase64(): string
}
