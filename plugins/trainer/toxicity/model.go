package toxicity

import (
	"bytes"
	"errors"
	"slices"
)

// form is how a model begins; another form is of another trainer. See FORM in plugins/rules/toxicity/model.h.
var form = []byte("toxicity model 3")

// errNoModel is a module without a model, or with one of another form.
var errNoModel = errors.New("the module contains no model in a format that this release supports")

// ModelOf returns the model that lies in a module of the rule. Nobody may change its bytes.
func (t *Trainer) ModelOf(module []byte) ([]byte, error) {
	at := bytes.Index(module, form)
	if at < 0 || len(module)-at < t.size || bytes.Contains(module[at+1:], form) {
		return nil, errNoModel
	}
	return module[at : at+t.size], nil
}

// Put returns the module with another model.
func (t *Trainer) Put(module, model []byte) ([]byte, error) {
	module = slices.Clone(module)
	old, err := t.ModelOf(module)
	if err != nil {
		return nil, err
	}
	copy(old, model)
	return module, nil
}
