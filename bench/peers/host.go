package peers

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
)

// hosted is the rule in our plugin host. It runs as an untrusted plugin, with fuel metering and a deadline.
type hosted struct {
	words []string
	host  *host.Host
	judge domain.Judge
	item  domain.Item
}

// NewHosted returns the rule in our plugin host.
func NewHosted(words []string) (Rule, error) {
	config, err := json.Marshal(map[string]any{"match": [][]string{words}})
	if err != nil {
		return nil, err
	}
	return newHosted(guest("words_ticketing"), words, config)
}

func newHosted(module []byte, words []string, config []byte) (Rule, error) {
	limit := domain.RuleLimits{WallMicros: uint32(timeLimit / time.Microsecond)}
	r := &hosted{words: words, host: host.New(source(module), host.Options{Usual: limit, Most: limit})}
	rules := domain.RuleSet{
		Generation: 1,
		Rules:      []domain.Rule{{Name: "words", Active: domain.DigestOf(module), Config: config}},
	}
	ctx := context.Background()
	err := r.host.Prepare(ctx, rules)
	if err == nil {
		r.judge, err = r.host.Open(ctx, rules)
	}
	if err != nil {
		r.host.Close()
		return nil, err
	}
	r.item = domain.Item{
		Kind: domain.KindComment,
		ID:   domain.ID{1},
		Post: domain.ID{2},
		Rev:  1,
		At:   time.Unix(1, 0),
	}
	return r, nil
}

// Judge implements Rule. It runs a complete evaluation as the server does, including encoding the item and recording
// the outcome and resource usage.
func (r *hosted) Judge(text string) (Verdict, error) {
	r.item.Text = text
	o := &r.judge.Judge(&r.item, nil).Outcomes[0]
	switch {
	case o.Failure != "":
		return Verdict{}, errors.New(o.Failure)
	case o.Action == domain.ActionReject:
		return rejected(r.words, uint64(o.Code)), nil
	}
	return Verdict{}, nil
}

// Close implements Rule.
func (r *hosted) Close() {
	r.judge.Close()
	r.host.Close()
}

// source is a domain.ModuleSource with a single module.
type source []byte

// Module implements domain.ModuleSource.
func (s source) Module(_ context.Context, d domain.Digest) ([]byte, error) {
	if d != domain.DigestOf(s) {
		return nil, domain.Errorf(domain.NotFound, "There is no module %v.", d)
	}
	return s, nil
}
