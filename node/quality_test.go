package node

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

// sampleComments samples everything from now on, and writes n comments.
func (f *raidedForum) sampleComments(n int) {
	f.t.Helper()
	waitIdle(f.t, f.Node)
	for _, id := range f.posts {
		if p, err := f.Services().Posts.Post(f.t.Context(), id); err != nil || p.Status == domain.Pending {
			f.t.Fatalf("an earlier post is %v: %v", p.Status, err)
		}
	}
	all := domain.QualityRates{Allowed: domain.QualityFullRate, Stopped: domain.QualityFullRate}
	f.check(f.changeSite(domain.ChangeSite{Quality: &domain.QualityChange{Rates: all}}))
	for i := range n {
		c := f.draft(fmt.Sprint("Comment number ", i))
		c.Author = f.author(2 * domain.NewcomerAge)
		f.send(c)
	}
}

func (f *raidedForum) openSamples() []domain.QualitySample {
	f.t.Helper()
	q := domain.QualityQuery{Reviewer: f.moderator.ID, At: time.Now()}
	page, err := f.moderation.QualitySamples(f.t.Context(), q, domain.Page{Limit: 100})
	f.check(err)
	return page.Samples
}

func (f *raidedForum) reviewSample(id domain.ID) error {
	return f.moderation.ReviewQualitySample(f.t.Context(), domain.ReviewQualitySample{Meta: meta(f.random),
		By: f.moderator, ID: id, Review: domain.Approved})
}

func TestQualitySamplesSurviveResharding(t *testing.T) {
	shortrun.Skip(t, "restores a backup with another shard count")
	t.Parallel()
	f := newRaidedForum(t, openShards(t, vfs.NewMem(), 4))
	f.sampleComments(12)
	want := f.openSamples()
	for _, shards := range []int{2, 8} {
		f.check(f.reviewSample(want[0].ID))
		want = want[1:]
		f.reshard(shards)
		if got := f.openSamples(); !reflect.DeepEqual(got, want) {
			t.Fatalf("%d shards: the samples are %+v, want %+v", shards, got, want)
		}
	}
	counts, err := f.moderation.CountQuality(t.Context(), domain.FirstSpace, time.Time{}, time.Now())
	f.check(err)
	reviewed := 0
	for _, g := range counts.Groups {
		if g.Judgments.Review != 0 {
			reviewed += g.Count
		}
	}
	if rates, _ := f.site.Site().Quality.Rates("chess"); counts.Open != 10 || reviewed != 2 || rates.Allowed == 0 {
		t.Errorf("%d open, %d reviewed, rates %+v", counts.Open, reviewed, rates)
	}
}
