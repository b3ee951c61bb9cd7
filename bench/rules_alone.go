package bench

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/memstate"
	"ticketing/plugins/rules"
)

const rulesAloneName = "floor: rules alone"

// builtinModules implements domain.ModuleSource.
type builtinModules map[domain.Digest][]byte

func (m builtinModules) Module(_ context.Context, d domain.Digest) ([]byte, error) { return m[d], nil }

// rulesAlone evaluates the texts with this binary's default rules in this process, without HTTP or storage. Every
// item starts with an empty rule state.
func rulesAlone(ctx context.Context, texts []string, duration time.Duration) (Phase, error) {
	modules := builtinModules{}
	set := domain.RuleSet{}
	for _, r := range rules.Builtin() {
		if r.Active {
			modules[r.Digest] = r.Module
			set.Rules = append(set.Rules,
				domain.Rule{Name: r.Name, Active: r.Digest, Config: r.Config, Limits: r.Limits})
		}
	}
	h := host.New(modules, host.Options{})
	defer h.Close()
	judge, err := h.Open(ctx, set)
	if err != nil {
		return Phase{}, fmt.Errorf("%s: %w", rulesAloneName, err)
	}
	defer judge.Close()

	state := memstate.New()
	latencies := newRecorder()
	n := 0
	cpu := ownCPU()
	start := time.Now()
	for now := start; now.Sub(start) < duration && ctx.Err() == nil; n++ {
		state.Reset()
		judge.Judge(&domain.Item{
			Kind:           domain.KindComment,
			Rev:            1,
			Text:           texts[n%len(texts)],
			At:             now,
			ExternalAuthor: strconv.Itoa(n),
			AuthorAge:      (365 * 24 * time.Hour).Milliseconds(),
		}, state)
		took := time.Since(now)
		latencies.record(0, took)
		now = now.Add(took)
	}
	ph := Phase{Name: rulesAloneName, Group: groupAPI, Figures: Figures{Seconds: time.Since(start).Seconds()}}
	f := &ph.Figures
	f.ServerCores = (ownCPU() - cpu).Seconds() / f.Seconds
	f.countLatencies(latencies)
	f.countItems(float64(n))
	return ph, ctx.Err()
}
