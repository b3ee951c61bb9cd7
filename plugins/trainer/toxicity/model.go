package toxicity

import (
	"bytes"
	"errors"
	"slices"
)

// form is the magic prefix of the model format that this trainer supports. See FORM in plugins/rules/toxicity/model.h.
var form = []byte("toxicity model 3")

// errNoModel reports a module that has no model, or a model in another format.
var errNoModel = errors.New("the module contains no model in a format that this release supports")

// ModelOf returns the model that is embedded in a toxicity module. The result aliases module, and must not be modified.
func (t *Trainer) ModelOf(module []byte) ([]byte, error) {
	at := bytes.Index(module, form)
	if at < 0 || len(module)-at < t.size || bytes.Contains(module[at+1:], form) {
		return nil, errNoModel
	}
	return module[at : at+t.size], nil
}

// Put returns a copy of the module with its model replaced.
func (t *Trainer) Put(module, model []byte) ([]byte, error) {
	module = slices.Clone(module)
	old, err := t.ModelOf(module)
	if err != nil {
		return nil, err
	}
	copy(old, model)
	return module, nil
}
