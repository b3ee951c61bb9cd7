// Package toxicity trains the model of the toxicity rule from labeled text.
//
// The training code is a WebAssembly module, built from c/trainer.c, that shares the rule's tokenizer. Training and
// scoring therefore see the same words, and the same data produces an identical model on every CPU.
package toxicity

import (
	"context"
	_ "embed"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/tetratelabs/wazero"
	"github.com/tetratelabs/wazero/api"
)

//go:embed c/trainer.wasm
var module []byte

// Names are the labels that the rule gives, in its order.
var Names = [...]string{"toxicity", "severe_toxicity", "insult", "profanity", "threat", "identity_attack"}

// Labels say how many of the people who were asked gave a text each label, from 0 to 1. Unknown is the label about which nobody was asked.
type Labels [len(Names)]float32

// Unknown is neither yes nor no.
const Unknown float32 = -1

// mostText is how many bytes of a text are read; what follows teaches nothing.
const mostText = 16_000

// errFull is a trainer without room for more texts.
var errFull = errors.New("too many training examples or distinct words")

// A Trainer holds texts and a model that learns from them. It is not safe for concurrent use.
type Trainer struct {
	runtime   wazero.Runtime
	memory    api.Memory
	functions map[string]api.Function
	buffer    uint32 // where the module reads what it is given
	size      int    // of a model, in bytes
}

// New starts a trainer without texts, and with a model that knows nothing. Close it.
func New(ctx context.Context) (*Trainer, error) {
	t := &Trainer{runtime: wazero.NewRuntime(ctx), functions: map[string]api.Function{}}
	m, err := t.runtime.Instantiate(ctx, module)
	if err != nil {
		return nil, fmt.Errorf("the trainer failed to start: %w", errors.Join(err, t.Close()))
	}
	t.memory = m.Memory()
	for name := range m.ExportedFunctionDefinitions() {
		t.functions[name] = m.ExportedFunction(name)
	}
	buffer, err := t.call(ctx, "buffer")
	size, err2 := t.call(ctx, "size")
	_, err3 := t.call(ctx, "begin", 0)
	if err := errors.Join(err, err2, err3); err != nil {
		return nil, errors.Join(err, t.Close())
	}
	t.buffer = uint32(buffer)
	t.size = int(size)
	return t, nil
}

// Close frees what the trainer holds.
func (t *Trainer) Close() error { return t.runtime.Close(context.Background()) }

// call calls a function of the module that has at most one result.
func (t *Trainer) call(ctx context.Context, name string, arguments ...uint64) (uint64, error) {
	var stack [4]uint64
	copy(stack[:], arguments)
	if err := t.functions[name].CallWithStack(ctx, stack[:]); err != nil {
		return 0, fmt.Errorf("the trainer failed to %s: %w", name, err)
	}
	return stack[0], nil
}

// Add adds a text with its labels, and returns its number. Texts are numbered from 0.
func (t *Trainer) Add(ctx context.Context, text string, labels Labels) (int, error) {
	given := make([]byte, 0, 4*len(labels)+mostText)
	for _, l := range labels {
		given = binary.LittleEndian.AppendUint32(given, math.Float32bits(l))
	}
	given = append(given, strings.ToValidUTF8(text[:min(len(text), mostText)], "")...)
	t.memory.Write(t.buffer, given)
	id, err := t.call(ctx, "add", uint64(len(given)-4*len(labels)))
	if err != nil {
		return 0, err
	}
	if int32(id) < 0 {
		return 0, errFull
	}
	return int(id), nil
}

// Name declares the plural names of groups of people. Training swaps them for each other and inserts them into harmless
// texts, so that the model does not react to the name of a group.
func (t *Trainer) Name(ctx context.Context, groups ...string) error {
	for _, group := range groups {
		id, err := t.Add(ctx, group, Labels{Unknown, Unknown, Unknown, Unknown, Unknown, Unknown})
		if err == nil {
			_, err = t.call(ctx, "name", uint64(id))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// Learn goes through texts again and again, each time in another order. It tells after each round.
func (t *Trainer) Learn(ctx context.Context, ids []int, rounds int, told func(round int)) error {
	order := slices.Clone(ids)
	for round := range rounds {
		for i := len(order) - 1; i > 0; i-- {
			k, err := t.call(ctx, "draw", uint64(i+1))
			if err != nil {
				return err
			}
			order[i], order[k] = order[k], order[i]
		}
		for i, id := range order {
			done := uint64(round*len(order)+i) << 16 / uint64(rounds*len(order))
			if _, err := t.call(ctx, "learn", uint64(id), done); err != nil {
				return err
			}
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
		}
		told(round + 1)
	}
	return nil
}

// Distil lets several teachers learn from texts, one after the other, and begins a new model. [Trainer.Learn] then teaches it what they think
// together as well as the labels: people who label disagree, and that evens it out. It tells after each round of a teacher.
func (t *Trainer) Distil(ctx context.Context, ids []int, teachers, rounds int, told func(round int)) error {
	for range teachers {
		if _, err := t.call(ctx, "begin", 1); err != nil {
			return err
		}
		if err := t.Learn(ctx, ids, rounds, told); err != nil {
			return err
		}
		for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
			if _, err := t.call(ctx, "consult", uint64(id), uint64(teachers)); err != nil {
				return err
			}
		}
	}
	_, err := t.call(ctx, "begin", 0)
	return err
}

// Compare gives scores their meaning: as many of the texts from a number on reach a score as reach it by their labels, which are scores of
// another service.
func (t *Trainer) Compare(ctx context.Context, first int) error {
	_, err := t.call(ctx, "compare", uint64(first))
	return err
}

// Model returns what was learnt, as the rule reads it.
func (t *Trainer) Model(ctx context.Context) ([]byte, error) {
	at, err := t.call(ctx, "finish")
	if err != nil {
		return nil, err
	}
	model, _ := t.memory.Read(uint32(at), uint32(t.size))
	return slices.Clone(model), nil
}

// Resume goes on from a model that has learnt before, and keeps what its scores mean. firm says how little new texts change it.
func (t *Trainer) Resume(ctx context.Context, model []byte, firm float32) error {
	t.memory.Write(t.buffer, model)
	_, err := t.call(ctx, "resume", uint64(math.Float32bits(firm)))
	return err
}
