package host

import (
	"context"
	"strings"
	"unicode/utf8"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"

	"ticketing/plugins/abi"
	"ticketing/plugins/meter"
)

// An importFunc is a host function that guests can import; package abi specifies each one. It reads its arguments from
// stack, and leaves its result or a negative abi.ErrorCode in stack[0].
type importFunc func(c *call, memory api.Memory, stack []uint64)

// importFuncs returns the imports of [abi.Module] by name.
func importFuncs() map[string]importFunc {
	return map[string]importFunc{
		abi.ImportField:      importField,
		abi.ImportMatch:      importMatch,
		abi.ImportMatchAll:   importMatchAll,
		abi.ImportRegex:      importRegex,
		abi.ImportNorm:       importNorm,
		abi.ImportHash:       importHash,
		abi.ImportListHas:    importListHas,
		abi.ImportLabel:      importLabel,
		abi.ImportDetail:     importDetail,
		abi.ImportLog:        importLog,
		abi.ImportCounterAdd: importCounterAdd,
		abi.ImportKVGet:      importKVGet,
		abi.ImportKVPut:      importKVPut,
		abi.ImportRandom:     importRandom,
		abi.ImportNow:        importNow,
		abi.ImportOutcome:    importOutcome,
		abi.ImportExplain:    importExplain,
		abi.ImportReview:     importReview,
		abi.ImportExempt:     importExempt,
		abi.ImportCondition:  importCondition,
		abi.ImportRuleText:   importRuleText,
	}
}

// callKey is the context key for an instance's call.
type callKey struct{}

// A callContext carries a call to host functions.
type callContext struct {
	context.Context
	call *call
}

// Value returns the call for callKey, and nil for any other key.
func (c *callContext) Value(key any) any {
	if _, ok := key.(callKey); ok {
		return c.call
	}
	return nil
}

// callOf returns the call from the context that wazero passes to a host function. The slower lookup by key is needed
// only if wazero ever wraps the context.
func callOf(ctx context.Context) *call {
	if c, ok := ctx.(*callContext); ok {
		return c.call
	}
	return ctx.Value(callKey{}).(*call)
}

// provideImports registers the host functions that m imports, and the meter's refill function, in a runtime.
func provideImports(ctx context.Context, r wazero.Runtime, m *meter.Module) error {
	if err := provideModule(ctx, r, m, abi.Module, abi.Imports(), importFuncs()); err != nil {
		return err
	}
	if err := provideModule(ctx, r, m, abi.WASIModule, abi.WASIImports(), wasiFuncs()); err != nil {
		return err
	}

	// A refill costs no fuel, and does not count as a host call.
	refill := api.GoModuleFunc(func(ctx context.Context, _ api.Module, _ []uint64) { callOf(ctx).refill() })
	b := r.NewHostModuleBuilder(meter.Namespace)
	b.NewFunctionBuilder().WithGoModuleFunction(refill, nil, nil).Export(meter.Refill)
	_, err := b.Instantiate(ctx)
	return err
}

// provideModule registers the named host module with only the functions that guest imports from it, if there are any.
func provideModule(ctx context.Context, r wazero.Runtime, guest *meter.Module, name string, signatures []abi.Signature,
	funcs map[string]importFunc) error {
	imported := map[string]bool{}
	for _, i := range guest.Imports {
		if i.Module == name {
			imported[i.Name] = true
		}
	}
	if len(imported) == 0 {
		return nil
	}

	b := r.NewHostModuleBuilder(name)
	for _, s := range signatures {
		if imported[s.Name] {
			f := guardImport(funcs[s.Name], abi.Needs(name, s.Name))
			b.NewFunctionBuilder().WithGoModuleFunction(f, valueTypes(s.Params), valueTypes(s.Results)).Export(s.Name)
		}
	}
	_, err := b.Instantiate(ctx)
	return err
}

// guardImport wraps a host function in the checks and charges of every host call. The capability is checked at run time
// too, because the shared script engine imports more than a script may use.
func guardImport(f importFunc, needs abi.Capabilities) api.GoModuleFunc {
	return func(ctx context.Context, m api.Module, stack []uint64) {
		c := callOf(ctx)
		if !c.loaded.version.can.Has(needs) {
			c.abort("trap: undeclared capability")
		}

		c.enterHostCall()
		f(c, m.Memory(), stack)
		c.leaveHostCall()
	}
}

func valueTypes(types []abi.ValueType) []api.ValueType {
	out := make([]api.ValueType, len(types))
	for i, t := range types {
		out[i] = api.ValueType(t)
	}
	return out
}

// errorResult encodes an error code as the result of a host function that returns an i32.
func errorResult(e abi.ErrorCode) uint64 { return api.EncodeI32(int32(e)) }

// errorResult64 encodes an error code as the result of a host function that returns an i64.
func errorResult64(e abi.ErrorCode) uint64 { return api.EncodeI64(int64(e)) }

// guestBytes returns n bytes of the guest's memory without copying them. It aborts the call if they are out of bounds.
func (c *call) guestBytes(memory api.Memory, ptr, n uint64) []byte {
	b, ok := memory.Read(uint32(ptr), uint32(n))
	if !ok {
		c.abort("bad pointer")
	}

	if c.loaded.version.payload != nil { // the caller may write to b
		whole, _ := memory.Read(0, memory.Size())
		scriptCards.Mark(whole, uint32(ptr), uint32(n))
	}
	return b
}

// copyToGuest writes value at ptr if it fits in limit bytes. It returns the value's length either way, so that the
// guest can retry with a larger buffer.
func (c *call) copyToGuest(memory api.Memory, ptr uint64, limit int32, value []byte) uint64 {
	if len(value) <= int(limit) {
		copy(c.guestBytes(memory, ptr, uint64(len(value))), value)
	}
	return api.EncodeI32(int32(len(value)))
}

// field returns a field of the current item. It returns Denied during startup or if the manifest does not declare the
// field, BadArgument for an unknown ID, and NoEntry if the item lacks the field. An undeclared field is noted in
// c.denied. Some fields cost fuel; see computedField.
func (c *call) field(id uint32) (*abi.Field, abi.ErrorCode) {
	switch {
	case c.view == nil:
		return nil, abi.Denied
	case id >= abi.FieldSlots:
		return c.onDemandField(id)
	case !c.loaded.version.knownFields().Has(abi.FieldID(id)):
		return nil, abi.BadArgument
	case !c.loaded.version.fields.Has(abi.FieldID(id)):
		c.denied |= 1 << id
		return nil, abi.Denied
	}

	f := c.view.field(id)
	switch abi.FieldID(id) {
	case abi.FieldLanguage, abi.FieldAttributes, abi.FieldImages, abi.FieldEmbedding:
		f = c.computedField(abi.FieldID(id))
	}

	if f == nil {
		return nil, abi.NoEntry
	}
	return f, 0
}

// textField is like field, but returns BadArgument if the field is not a text.
func (c *call) textField(id uint32) (*abi.Field, abi.ErrorCode) {
	f, e := c.field(id)
	if e == 0 && f.Type != abi.TypeText {
		return nil, abi.BadArgument
	}
	return f, e
}

// importField implements field(id, ptr, limit). It returns the field's length, and copies the value if it fits.
func importField(c *call, memory api.Memory, stack []uint64) {
	ptr := stack[1]
	limit := int32(stack[2])
	f, e := c.field(uint32(stack[0]))
	if e == 0 && limit < 0 {
		e = abi.BadArgument
	}
	if e != 0 {
		stack[0] = errorResult(e)
		return
	}

	n := f.Len()
	if n <= int(limit) {
		c.charge(n / 16)
		f.AppendValue(c.guestBytes(memory, ptr, uint64(n))[:0])
	}
	stack[0] = api.EncodeI32(int32(n))
}

// importLabel implements label(ptr, len, score), which adds a label or an effect to the outcome. An invalid label or too
// much output aborts the call, but a score above abi.MaxScore only returns BadArgument.
func importLabel(c *call, memory api.Memory, stack []uint64) {
	if c.view == nil {
		stack[0] = errorResult(abi.Denied)
		return
	}

	label := c.guestBytes(memory, stack[0], stack[1])
	switch {
	case len(label) == 0 || len(label) > abi.MaxLabel || !utf8.Valid(label):
		c.abort("bad output: label")
	case len(c.labels) == abi.MaxLabels:
		c.abort("bad output: too many labels")
	case uint32(stack[2]) > abi.MaxScore:
		stack[0] = errorResult(abi.BadArgument)
		return
	}

	c.countOutput(len(label))
	if !c.loaded.version.can.Has(abi.CanAffectAuthors) || !c.requestEffect(string(label)) {
		c.addLabel(c.internLabel(label), uint16(stack[2]))
	}
	stack[0] = 0
}

// internLabel returns the call's next label as a string. A rule that scores gives the same labels in the same order on
// every call, so the last string at that position is reused.
func (c *call) internLabel(label []byte) string {
	i := len(c.labels)
	if i == len(c.lastLabels) {
		c.lastLabels = append(c.lastLabels, "")
	}
	if c.lastLabels[i] != string(label) {
		c.lastLabels[i] = string(label)
	}
	return c.lastLabels[i]
}

// addLabel appends a label. c.scores stays nil until a score is below the maximum, which is rare for rules without a
// model. The scores of the earlier labels are filled in then.
func (c *call) addLabel(label string, score uint16) {
	if c.labels == nil {
		c.labels = make([]string, 0, len(c.lastLabels))
	}
	c.labels = append(c.labels, label)
	if c.scores == nil && score == abi.MaxScore {
		return
	}
	if c.scores == nil {
		c.scores = make([]uint16, 0, cap(c.labels))
	}
	for len(c.scores) < len(c.labels)-1 {
		c.scores = append(c.scores, abi.MaxScore)
	}
	c.scores = append(c.scores, score)
}

// importDetail implements detail(ptr, len), which sets the outcome's message. A replaced message still counts toward
// the output limit. Exceeding that limit or abi.MaxDetail aborts the call.
func importDetail(c *call, memory api.Memory, stack []uint64) {
	if c.view == nil {
		stack[0] = errorResult(abi.Denied)
		return
	}
	detail := c.guestBytes(memory, stack[0], stack[1])
	if len(detail) > abi.MaxDetail {
		c.abort("bad output: detail")
	}
	c.countOutput(len(detail))
	c.detail = strings.ToValidUTF8(string(detail), "\uFFFD")
	stack[0] = 0
}

// importLog implements log(level, ptr, len).
func importLog(c *call, memory api.Memory, stack []uint64) {
	c.logLine(uint32(stack[0]), c.guestBytes(memory, stack[1], stack[2]))
}

func importNow(c *call, _ api.Memory, stack []uint64) {
	stack[0] = uint64(c.itemTime())
}

// itemTime returns the item's time in Unix ms. It is 0 during startup, and for a rule without abi.CanTellTime.
func (c *call) itemTime() int64 {
	if c.view == nil || !c.loaded.version.can.Has(abi.CanTellTime) {
		return 0
	}
	return c.view.item.At.UnixMilli()
}

// importRandom returns the call's next deterministic random number, or 0 during startup.
func importRandom(c *call, _ api.Memory, stack []uint64) {
	stack[0] = 0
	if c.view != nil {
		stack[0] = c.random.next(c.view.seed, c.rule)
	}
}
