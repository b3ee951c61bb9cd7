package abi

// Name is the name and version of the ABI.
const Name = "ticketing/1"

// Module is the module name from which plugins import host functions.
const Module = "ticketing"

// Names of the exports; see the package comment for their signatures.
const (
	ExportMemory     = "memory"
	ExportBuffer     = "tk_buf"
	ExportInit       = "tk_init"
	ExportEval       = "tk_eval"
	ExportInitialize = "_initialize"
)

// Names of the host functions.
const (
	ImportField      = "field"
	ImportMatch      = "match"
	ImportRegex      = "regex"
	ImportLabel      = "label"
	ImportDetail     = "detail"
	ImportLog        = "log"
	ImportCounterAdd = "counter_add"
	ImportNow        = "now_ms"
	ImportMatchAll   = "match_all"
	ImportNorm       = "norm"
	ImportHash       = "hash"
	ImportListHas    = "list_has"
	ImportKVGet      = "kv_get"
	ImportKVPut      = "kv_put"
	ImportRandom     = "rand"
	ImportOutcome    = "outcome"
	ImportExplain    = "explain"
	ImportReview     = "review"
	ImportExempt     = "exempt"
	ImportCondition  = "condition"
	ImportRuleText   = "rule_text"
)

// Normalization forms of the host function norm.
const (
	NormLower    = 1
	NormFolded   = 2 // the form that match compares
	NormSkeleton = 3 // the confusable skeleton of UTS #39
)

// Hash kinds of the host function hash.
const (
	HashText    = 1 // hash of the folded text
	HashSimilar = 2 // SimHash of the folded text's words
)

// Parts of the import explain.
const (
	ExplainMatch     = 1 // starts a match, and names it
	ExplainNote      = 2
	ExplainCondition = 3
)

// Limits of one call.
const (
	MaxFrame     = 64 << 10 // maximum size of a frame, in bytes
	MinBuffer    = 4 << 10  // minimum size of a guest's input buffer, in bytes
	MaxLabels    = 32
	MaxLabel     = 64      // bytes
	MaxDetail    = 1 << 10 // bytes
	MaxLog       = 4 << 10 // bytes of log lines per tk_eval
	MaxHostCalls = 1_000   // host function calls per tk_eval
	MaxKey       = 64      // bytes in the key of a counter or value; longer keys are hashed
	MaxValue     = 4 << 10 // bytes of a value
	// MaxKept is the number of bytes of counters and values that one tk_eval call may write, as measured by
	// domain.CounterSize and domain.ValueSize.
	MaxKept   = 64 << 10
	MaxHits   = 1_000             // matches that match_all returns
	MaxWindow = 31 * 24 * 60 * 60 // seconds
	MaxDelta  = 1<<31 - 1

	MaxMatches     = 100
	MaxMatchName   = 320      // bytes
	MaxExplanation = 16 << 10 // bytes of all notes and conditions
	MaxExempts     = 32
)

// MatchDisguised is a flag in the argument set of match_all, which then finds disguised words as match does.
const MatchDisguised = 1 << 30

// An ErrorCode is a negative result of a host function.
type ErrorCode int32

// The error codes.
const (
	NoEntry     ErrorCode = -1 // the field, match or value does not exist
	Denied      ErrorCode = -2 // called during tk_init, or the manifest does not declare the field
	Limit       ErrorCode = -3 // a limit was exceeded
	BadArgument ErrorCode = -4 // for example, an unknown set or field, or a negative length
	TooBig      ErrorCode = -5 // the value is too long
	Unavailable ErrorCode = -6 // the host does not provide the function in this context
)

// A ValueType is the type of a parameter or result, as encoded in the WebAssembly binary format.
type ValueType byte

// The value types that the ABI uses.
const (
	I32 ValueType = 0x7f
	I64 ValueType = 0x7e
)

// A Signature holds the name, parameter types and result types of an ABI function.
type Signature struct {
	Name    string
	Params  []ValueType
	Results []ValueType
}

// Imports lists the functions that a module may import from [Module].
func Imports() []Signature {
	i32 := []ValueType{I32}
	i64 := []ValueType{I64}
	two := []ValueType{I32, I32}
	three := []ValueType{I32, I32, I32}
	four := []ValueType{I32, I32, I32, I32}
	five := []ValueType{I32, I32, I32, I32, I32}
	return []Signature{
		{ImportField, three, i32},
		{ImportMatch, two, i64},
		{ImportRegex, two, i64},
		{ImportLabel, three, i32},
		{ImportDetail, two, i32},
		{ImportLog, three, nil},
		{ImportCounterAdd, []ValueType{I32, I32, I64, I32}, i64},
		{ImportNow, nil, i64},
		{ImportMatchAll, four, i32},
		{ImportNorm, four, i32},
		{ImportHash, two, i64},
		{ImportListHas, two, i32},
		{ImportKVGet, four, i32},
		{ImportKVPut, five, i32},
		{ImportRandom, nil, i64},
		{ImportOutcome, four, i32},
		{ImportExplain, three, i32},
		{ImportReview, nil, i32},
		{ImportExempt, two, i32},
		{ImportCondition, three, i32},
		{ImportRuleText, three, i32},
	}
}

// An Export is a required or optional function that a module exports.
type Export struct {
	Signature
	Optional bool
}

// Exports lists the functions that the host calls.
func Exports() []Export {
	two := []ValueType{I32, I32}
	return []Export{
		{Signature{ExportBuffer, nil, []ValueType{I64}}, false},
		{Signature{ExportEval, two, []ValueType{I64}}, false},
		{Signature{ExportInit, two, []ValueType{I32}}, true},
		{Signature{ExportInitialize, nil, nil}, true},
	}
}
