/* Runs a script in QuickJS as a plugin. This file implements the ABI's exports and exposes its imports to runtime.js,
 * which implements the script API. See the documentation of the Go package for the layout of a module. */
#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>

#include "heap.h"
#include "quickjs.h"

#define IMPORT(name) __attribute__((import_module("ticketing"), import_name(#name))) tk_##name
#define EXPORT(name) __attribute__((export_name(#name))) name

typedef int32_t i32;
typedef int64_t i64;

i32 IMPORT(field)(i32, i32, i32);
i64 IMPORT(match)(i32, i32);
i32 IMPORT(match_all)(i32, i32, i32, i32);
i64 IMPORT(regex)(i32, i32);
i32 IMPORT(norm)(i32, i32, i32, i32);
i64 IMPORT(hash)(i32, i32);
i32 IMPORT(list_has)(i32, i32);
i32 IMPORT(label)(i32, i32, i32);
i32 IMPORT(detail)(i32, i32);
void IMPORT(log)(i32, i32, i32);
i64 IMPORT(counter_add)(i32, i32, i64, i32);
i32 IMPORT(kv_get)(i32, i32, i32, i32);
i32 IMPORT(kv_put)(i32, i32, i32, i32, i32);
i64 IMPORT(rand)(void);
i32 IMPORT(outcome)(i32, i32, i32, i32);
i32 IMPORT(explain)(i32, i32, i32);
i32 IMPORT(review)(void);
i32 IMPORT(exempt)(i32, i32);
i32 IMPORT(condition)(i32, i32, i32);
i32 IMPORT(rule_text)(i32, i32, i32);

enum {
	PAYLOAD_ADDRESS = 512 << 10, /* javascript.PayloadAddress */
	MAX_STACK = 128 << 10,       /* a plain recursion overflows this before it reaches the host's call depth limit */
	GC_HEADROOM = 1 << 20,       /* bytes that an item can allocate before cycles are collected */
	LOG_ERROR = 3,
};

/* The input buffer. Once the frame's header has been read, it receives the results of imports. */
static uint8_t buffer[64 << 10] __attribute__((aligned(8)));

/* tk_init sets these. All state that a script can change is in the heap. */
static JSContext *ctx;
static JSValue rule, evaluate, describe, locate;

static i64 event_time; /* in milliseconds; 0 during tk_init */

/* QuickJS has no other source of time or entropy than these. The entropy only seeds its hash tables. */

int gettimeofday(struct timeval *now, void *zone) {
	(void)zone;
	*now = (struct timeval){event_time / 1000, event_time % 1000 * 1000};
	return 0;
}

int getentropy(void *out, size_t size) {
	static uint32_t state = 1;
	for (uint8_t *byte = out; size > 0; size--) *byte++ = (state = state * 1664525 + 1013904223) >> 24;
	return 0;
}

/* QuickJS links stdio for its internal diagnostics. With these definitions, the module needs no WASI. */
#define NO_FILE(name, ...) \
	i32 __imported_wasi_snapshot_preview1_##name(__VA_ARGS__) { return EBADF; }
#pragma clang diagnostic push
#pragma clang diagnostic ignored "-Wunused-parameter"
NO_FILE(fd_close, i32 fd)
NO_FILE(fd_fdstat_get, i32 fd, i32 stat)
NO_FILE(fd_seek, i32 fd, i64 offset, i32 whence, i32 result)
NO_FILE(fd_write, i32 fd, i32 vectors, i32 count, i32 result)
#pragma clang diagnostic pop

typedef enum { I32_0, I32_2, I32_3, I32_4, I32_5, I64_0, I64_2, VOID_3, COUNTER } Signature;

/* The output of an import is left in the buffer (BYTES) or returned as a string (TEXT). */
typedef enum { NONE, BYTES, TEXT } Output;

/* Imports are only called through this table. The code is therefore the same whichever of them a module imports. */
static const struct {
	const char *name;
	void *function;
	Signature signature;
	Output output;
} imports[] = {
	{"fieldBytes", tk_field, I32_3, BYTES},
	{"fieldText", tk_field, I32_3, TEXT},
	{"match", tk_match, I64_2, NONE},
	{"matchAll", tk_match_all, I32_4, BYTES},
	{"regex", tk_regex, I64_2, NONE},
	{"norm", tk_norm, I32_4, TEXT},
	{"hash", tk_hash, I64_2, NONE},
	{"listHas", tk_list_has, I32_2, NONE},
	{"label", tk_label, I32_3, NONE},
	{"detail", tk_detail, I32_2, NONE},
	{"log", tk_log, VOID_3, NONE},
	{"counterAdd", tk_counter_add, COUNTER, NONE},
	{"kvGet", tk_kv_get, I32_4, TEXT},
	{"kvPut", tk_kv_put, I32_5, NONE},
	{"rand", tk_rand, I64_0, NONE},
	{"outcome", tk_outcome, I32_4, NONE},
	{"explain", tk_explain, I32_3, NONE},
	{"review", tk_review, I32_0, NONE},
	{"exempt", tk_exempt, I32_2, NONE},
	{"condition", tk_condition, I32_3, BYTES},
	{"ruleText", tk_rule_text, I32_3, TEXT},
};

static i64 invoke(int import, const i32 *a) {
	void *f = imports[import].function;
	switch (imports[import].signature) {
	case I32_0: return ((i32(*)(void))f)();
	case I32_2: return ((i32(*)(i32, i32))f)(a[0], a[1]);
	case I32_3: return ((i32(*)(i32, i32, i32))f)(a[0], a[1], a[2]);
	case I32_4: return ((i32(*)(i32, i32, i32, i32))f)(a[0], a[1], a[2], a[3]);
	case I32_5: return ((i32(*)(i32, i32, i32, i32, i32))f)(a[0], a[1], a[2], a[3], a[4]);
	case I64_0: return ((i64(*)(void))f)();
	case I64_2: return ((i64(*)(i32, i32))f)(a[0], a[1]);
	case COUNTER: return ((i64(*)(i32, i32, i64, i32))f)(a[0], a[1], a[2], a[3]);
	case VOID_3: ((void (*)(i32, i32, i32))f)(a[0], a[1], a[2]);
	}
	return 0;
}

/* result calls an import with the n arguments in args, followed by the output buffer if the import has one. */
static JSValue result(int import, i32 *args, int n) {
	args[n] = (i32)buffer, args[n + 1] = sizeof buffer;
	i64 value = invoke(import, args);
	Signature signature = imports[import].signature;
	if (signature == I64_0 || signature == I64_2) return JS_NewBigInt64(ctx, value);
	if (imports[import].output != TEXT || value < 0) return JS_NewInt64(ctx, value);
	if (value <= (i64)sizeof buffer) return JS_NewStringLen(ctx, (char *)buffer, value);
	char *large = js_malloc(ctx, value);
	if (!large) return JS_EXCEPTION;
	args[n] = (i32)large, args[n + 1] = value;
	JSValue text = JS_NewStringLen(ctx, large, invoke(import, args));
	js_free(ctx, large);
	return text;
}

/* call_import is an import as a JavaScript function. A string argument becomes a pointer and a length. */
static JSValue call_import(JSContext *ctx, JSValueConst this, int argc, JSValueConst *argv, int import) {
	(void)this;
	enum { MAX_ARGUMENTS = 4 };
	const char *strings[MAX_ARGUMENTS] = {0};
	i32 args[2 * MAX_ARGUMENTS + 2] = {0};
	int n = 0;
	bool failed = false;
	for (int i = 0; i < argc && i < MAX_ARGUMENTS && !failed; i++) {
		if (JS_IsString(argv[i])) {
			size_t length = 0;
			failed = !(strings[i] = JS_ToCStringLen(ctx, &length, argv[i]));
			args[n++] = (i32)strings[i];
			args[n++] = length;
		} else {
			failed = JS_ToInt32(ctx, &args[n++], argv[i]) < 0;
		}
	}
	JSValue value = failed ? JS_EXCEPTION : result(import, args, n);
	for (int i = 0; i < MAX_ARGUMENTS; i++) JS_FreeCString(ctx, strings[i]);
	return value;
}

/* string_index(text, offset) converts an offset in UTF-8 bytes to an index in UTF-16 code units. */
static JSValue string_index(JSContext *ctx, JSValueConst this, int argc, JSValueConst *argv) {
	(void)this, (void)argc;
	uint32_t offset, index = 0;
	size_t length;
	const char *text = JS_ToUint32(ctx, &offset, argv[1]) ? NULL : JS_ToCStringLen(ctx, &length, argv[0]);
	if (!text) return JS_EXCEPTION;
	for (size_t i = 0; i < offset && i < length; i++) {
		uint8_t byte = text[i];
		index += ((byte & 0xc0) != 0x80) + (byte >= 0xf0);
	}
	JS_FreeCString(ctx, text);
	return JS_NewUint32(ctx, index);
}

/* buffer_text(length) returns the start of the buffer as a string. */
static JSValue buffer_text(JSContext *ctx, JSValueConst this, int argc, JSValueConst *argv) {
	(void)this, (void)argc;
	uint32_t length;
	if (JS_ToUint32(ctx, &length, argv[0])) return JS_EXCEPTION;
	return JS_NewStringLen(ctx, (char *)buffer, length < sizeof buffer ? length : sizeof buffer);
}

/* new_host returns the object that runtime.js knows as import.meta.host; host.d.ts describes it. */
static JSValue new_host(const char *metadata, size_t config_size) {
	JSValue host = JS_NewObject(ctx);
	for (size_t i = 0; i < sizeof imports / sizeof *imports; i++) {
		JSValue f = JS_NewCFunctionMagic(ctx, call_import, imports[i].name, 0, JS_CFUNC_generic_magic, i);
		JS_SetPropertyStr(ctx, host, imports[i].name, f);
	}
	JS_SetPropertyStr(ctx, host, "stringIndex", JS_NewCFunction(ctx, string_index, "stringIndex", 2));
	JS_SetPropertyStr(ctx, host, "bufferText", JS_NewCFunction(ctx, buffer_text, "bufferText", 1));
	JS_SetPropertyStr(ctx, host, "buffer", JS_NewArrayBuffer(ctx, buffer, sizeof buffer, 0, NULL, NULL, false));
	JS_SetPropertyStr(ctx, host, "config", JS_NewStringLen(ctx, (char *)buffer, config_size));
	JS_SetPropertyStr(ctx, host, "metadata", JS_NewString(ctx, metadata));
	return host;
}

static void log_error(const char *text) { tk_log(LOG_ERROR, (i32)text, strlen(text)); }

/* take_backtrace returns and clears the stack of the first error or exception since the last catch. A thrown value that
 * is not an Error has no other record of its stack. */
static JSValue take_backtrace(void) {
	enum { ERROR_BACK_TRACE = 2 };
	JSValue stack;
	js_std_cmd(ERROR_BACK_TRACE, ctx, &stack);
	return stack;
}

/* report logs an exception. Its values are not freed, because the instance is discarded afterward. */
static void report(JSValue error) {
	JSValue args[] = {error, take_backtrace()};
	JSValue text = JS_IsFunction(ctx, describe) ? JS_Call(ctx, describe, JS_UNDEFINED, 2, args) : error;
	const char *line = JS_IsException(text) ? NULL : JS_ToCString(ctx, text);
	log_error(line ? line : "rule.js: the script failed, and its error could not be printed");
}

/* must returns a value, unless it stands for an exception. Then it reports the exception and traps. */
static JSValue must(JSValue value) {
	if (!JS_IsException(value)) return value;
	report(JS_GetException(ctx));
	__builtin_trap();
}

static JSValue compile(const char *name, const char *source, size_t size) {
	return must(JS_Eval(ctx, source, size, name, JS_EVAL_TYPE_MODULE | JS_EVAL_FLAG_COMPILE_ONLY));
}

/* run links and evaluates a module. If the module's code throws, it reports the exception and returns false. */
static bool run(JSValue module) {
	JSValue promise = must(JS_EvalFunction(ctx, module));
	for (JSContext *job; JS_ExecutePendingJob(JS_GetRuntime(ctx), &job);) continue;
	if (JS_PromiseState(ctx, promise) != JS_PROMISE_REJECTED) return true;
	report(JS_PromiseResult(ctx, promise));
	return false;
}

/* new_context leaves out performance and WeakRef, which exist to observe the machine and the garbage collector. */
static JSContext *new_context(void) {
	JSRuntime *rt = JS_NewRuntime();
	JSContext *c = rt ? JS_NewContextRaw(rt) : NULL;
	if (!c || JS_AddIntrinsicBaseObjects(c) || JS_AddIntrinsicDate(c) || JS_AddIntrinsicEval(c) ||
	    JS_AddIntrinsicRegExp(c) || JS_AddIntrinsicJSON(c) || JS_AddIntrinsicProxy(c) || JS_AddIntrinsicMapSet(c) ||
	    JS_AddIntrinsicTypedArrays(c) || JS_AddIntrinsicPromise(c) || JS_AddIntrinsicAToB(c))
		__builtin_trap();
	JS_SetMaxStackSize(rt, MAX_STACK);
	return c;
}

uint64_t EXPORT(tk_buf)(void) { return (uint64_t)(uintptr_t)buffer << 32 | sizeof buffer; }

/* tk_init traps if the script is invalid, and rejects the configuration if the script's top-level code throws. */
i32 EXPORT(tk_init)(const uint8_t *config, size_t config_size) {
	(void)config;
	extern char __heap_base;
	if ((uintptr_t)&__heap_base > PAYLOAD_ADDRESS) __builtin_trap();
	char *metadata = (char *)PAYLOAD_ADDRESS;
	char *runtime = metadata + strlen(metadata) + 1;
	char *script = runtime + strlen(runtime) + 1;
	size_t script_size = strlen(script);
	heap_init(script + script_size + 1);
	ctx = new_context();

	JSValue host = new_host(metadata, config_size), module = compile("ticketing", runtime, script - runtime - 1);
	JS_SetPropertyStr(ctx, JS_GetImportMeta(ctx, JS_VALUE_GET_PTR(module)), "host", JS_DupValue(ctx, host));
	if (!run(module)) __builtin_trap();
	evaluate = JS_GetPropertyStr(ctx, host, "evaluate");
	describe = JS_GetPropertyStr(ctx, host, "describe");
	locate = JS_GetPropertyStr(ctx, host, "locate");

	module = compile("rule.js", script, script_size);
	must(JS_Call(ctx, JS_GetPropertyStr(ctx, host, "compiled"), JS_UNDEFINED, 0, NULL));
	if (!run(module)) return 1;
	JSValue exports = must(JS_GetModuleNamespace(ctx, JS_VALUE_GET_PTR(module)));
	rule = must(JS_Call(ctx, JS_GetPropertyStr(ctx, host, "ruleOf"), JS_UNDEFINED, 1, &exports));

	JS_FreeValue(ctx, take_backtrace());
	JSRuntime *rt = JS_GetRuntime(ctx);
	JS_SetGCThreshold(rt, JS_GetGCThreshold(rt) + GC_HEADROOM);
	if (heap_snapshot()) return 0;
	log_error("rule.js: the script's top-level code uses more than half of the memory limit");
	__builtin_trap();
}

/* tk_eval frees nothing, because the next call restores the snapshot. */
i64 EXPORT(tk_eval)(const uint8_t *frame, size_t size) {
	(void)size;
	heap_restore();
	uint32_t flags;
	memcpy(&flags, frame + 4, sizeof flags);
	memcpy(&event_time, frame + 8, sizeof event_time);
	JSValue args[] = {rule, JS_NewUint32(ctx, flags)};
	i64 verdict;
	if (JS_ToBigInt64(ctx, &verdict, must(JS_Call(ctx, evaluate, JS_UNDEFINED, 2, args)))) __builtin_trap();
	return verdict;
}

/* tk_locate returns the address and length of a text such as "rule.js:12", or 0. The host calls it after it has stopped
 * tk_init or tk_eval, whose frames are then still on the stack, and discards the instance afterward. */
uint64_t EXPORT(tk_locate)(void) {
	if (!JS_IsObject(locate)) return 0;
	JSRuntime *rt = JS_GetRuntime(ctx);
	JS_SetMaxStackSize(rt, 0);
	JS_SetGCThreshold(rt, SIZE_MAX); /* the stopped call may have left an object incomplete */
	JSValue place = JS_Call(ctx, locate, JS_UNDEFINED, 0, NULL);
	size_t length;
	const char *text = JS_IsString(place) ? JS_ToCStringLen(ctx, &length, place) : NULL;
	return text ? (uint64_t)(uintptr_t)text << 32 | length : 0;
}
