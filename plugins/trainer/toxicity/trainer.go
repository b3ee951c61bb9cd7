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

// Names lists the rule's labels, in the order of its outputs.
var Names = [...]string{"toxicity", "severe_toxicity", "insult", "profanity", "threat", "identity_attack"}

// Labels holds, for each label, the fraction of annotators who applied it, from 0 to 1, or Unknown.
type Labels [len(Names)]float32

// Unknown marks a label that was not annotated.
const Unknown float32 = -1

// maxTextBytes is the length to which training examples are truncated.
const maxTextBytes = 16_000

// errFull reports that the trainer has no capacity for more examples.
var errFull = errors.New("too many training examples or distinct words")

// A Trainer holds training examples and the model that is trained on them. It is not safe for concurrent use.
type Trainer struct {
	runtime   wazero.Runtime
	memory    api.Memory
	functions map[string]api.Function
	buffer    uint32 // the address of the module's input buffer
	size      int    // the size of a model, in bytes
}

// New starts a trainer with no examples and an untrained model. The caller must close it.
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

// Close releases the trainer's resources.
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
	given := make([]byte, 0, 4*len(labels)+maxTextBytes)
	for _, l := range labels {
		given = binary.LittleEndian.AppendUint32(given, math.Float32bits(l))
	}
	given = append(given, strings.ToValidUTF8(text[:min(len(text), maxTextBytes)], "")...)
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

// Learn trains on the given examples for a number of epochs, and shuffles them before each. It calls progress after
// each epoch.
func (t *Trainer) Learn(ctx context.Context, ids []int, rounds int, progress func(round int)) error {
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
		progress(round + 1)
	}
	return nil
}

// Distil trains several teacher models in sequence, and then starts a new model. [Trainer.Learn] then trains that model
// on the teachers' combined predictions as well as the labels, which smooths out disagreement among annotators. Distil
// calls progress after each epoch of a teacher.
func (t *Trainer) Distil(ctx context.Context, ids []int, teachers, rounds int, progress func(round int)) error {
	for range teachers {
		if _, err := t.call(ctx, "begin", 1); err != nil {
			return err
		}
		if err := t.Learn(ctx, ids, rounds, progress); err != nil {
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

// Compare calibrates the scores by quantile matching. It uses the examples numbered first and above, whose labels are
// another service's scores: equally many of them reach a given score under the model and under their labels.
func (t *Trainer) Compare(ctx context.Context, first int) error {
	_, err := t.call(ctx, "compare", uint64(first))
	return err
}

// Model returns the trained model in the format that the rule reads.
func (t *Trainer) Model(ctx context.Context) ([]byte, error) {
	at, err := t.call(ctx, "finish")
	if err != nil {
		return nil, err
	}
	model, _ := t.memory.Read(uint32(at), uint32(t.size))
	return slices.Clone(model), nil
}

// Resume loads a trained model for fine-tuning, and keeps its calibration. The higher firm is, the less new examples
// change the model.
func (t *Trainer) Resume(ctx context.Context, model []byte, firm float32) error {
	t.memory.Write(t.buffer, model)
	_, err := t.call(ctx, "resume", uint64(math.Float32bits(firm)))
	return err
}
