package spaces_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/abi"
	"ticketing/test/testutil/hosttest"
)

func TestSamplesForgetDeletedContent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, ola := s.person("ada", "member", "chess"), s.as(s.person("ola", "operator", "chess").Token(), "chess")
	change := holding("containsWord", "blunder")
	change.Shadow = true
	must(ola.SaveConditions(s.ctx, "", change))
	regretted := s.post(ada, "chess", "A secret blunder")
	s.post(ada, "chess", "A famous blunder")
	b := must(ola.StartBacktest(s.ctx, client.NewBacktest{Rule: "conditions", Config: change.Config,
		Digest: must(ola.Rule(s.ctx, "conditions")).Shadow.Digest}))
	must(0, ola.FollowBacktest(s.ctx, b.ID, func(client.BacktestProgress) error { return nil }))
	titles := func() (all []string) {
		for _, sample := range must(ola.Backtest(s.ctx, b.ID)).Report.Caught {
			all = append(all, strings.Split(sample.Text, "\n")[0])
		}
		for _, stats := range must(ola.RuleStats(s.ctx, "conditions")) {
			for _, sample := range stats.Samples {
				all = append(all, strings.Split(sample.Text, "\n")[0])
			}
		}
		return slices.Sorted(slices.Values(all))
	}
	s.equal("before", titles(), "[A famous blunder A famous blunder A secret blunder A secret blunder]")
	must(ada.DeletePost(s.ctx, regretted.ID, "*"))
	s.until("the samples are erased", func() bool {
		return fmt.Sprint(titles()) == "[A famous blunder A famous blunder [deleted] [deleted]]"
	})
}

func TestSamplesDoNotQuoteStatelessChecks(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola := s.as(s.person("ola", "operator", "chess").Token(), "chess")
	s.ownRule("chess", "blocklist", `{"match":[{"action":"hold","words":["blunder"]}]}`)
	rule := must(ola.Rule(s.ctx, "blocklist"))
	s.expect(ola.Token(), "POST", "/plugins/blocklist/change/shadow?space=chess", "digest="+rule.Active+
		"&version="+strings.Trim(rule.ETag, `"`)+`&config={"match":[{"action":"reject","words":["blunder"]}]}`, 303)
	for _, keep := range []bool{false, true} {
		check := line(fmt.Sprint(keep), "A blunder.")
		check.Keep = keep
		s.equal("the verdict", must(s.Operator.Judge(s.ctx, "chess", check)).Reason, "It contains a blocked word.")
	}
	var reasons []string
	for _, stats := range must(ola.RuleStats(s.ctx, "blocklist")) {
		for _, sample := range stats.Samples {
			reasons = append(reasons, sample.ActualWhy, sample.ShadowWhy)
		}
	}
	s.equal("the samples' reasons", slices.Sorted(slices.Values(reasons)), "[It contains a blocked word. "+
		"It contains a blocked word. not stored for a stateless check not stored for a stateless check]")
}

// The pages show a space the same versions as the API does.
func TestSpacesDoNotSeeRejectedVersions(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola := s.person("ola", "operator", "chess").Token()
	module := must(abi.AppendManifest(hosttest.RejectAll, []byte(`{"name":"unreleased","abi":"`+abi.Name+`",`+
		`"fields":["text"],"golden":[{"name":"a case","item":{"text":"fine"},"want":{"action":"none"}}]}`)))
	_, _, _ = s.Operator.Upload(s.ctx, "unreleased", module) // its golden test fails
	s.equal("the state", must(s.Operator.Versions(s.ctx, "unreleased"))[0].State, domain.VersionRejected)
	s.expect(s.Operator.Token(), "GET", "/plugins/unreleased", "", 200)
	s.expect(ola, "GET", "/plugins/unreleased?space=chess", "", 404)
	s.equal("its card", strings.Contains(s.page(ola, "/spaces/chess/rules"), "unreleased"), false)
}

func compressed(text []byte) []byte {
	var b bytes.Buffer
	z := must(gzip.NewWriterLevel(&b, gzip.BestSpeed))
	must(z.Write(text))
	must(0, z.Close())
	return b.Bytes()
}

func TestSmallRequestsCannotCauseLargeWork(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola := s.as(s.person("ola", "operator", "chess").Token(), "chess")
	s.ownRule("chess", "blocklist", `{"match":[{"action":"hold","words":["patzer"]}]}`)
	digest := must(ola.Rule(s.ctx, "blocklist")).Active
	files := map[string][]byte{
		"more than 16 MiB":          compressed(bytes.Repeat([]byte("\n"), 2*domain.MaxList+1)),
		"compressed more than once": compressed(compressed([]byte("word\n"))),
	}
	for _, path := range []string{"/moderation/lists", "/plugins/blocklist/lists", "/plugins/blocklist/backtest"} {
		for want, file := range files {
			status, page := s.upload(ola.Token(), path+"?space=chess", file,
				"name", "big", "kind", "words", "version", "1", "active", digest)
			s.equal(path+": "+want, []any{status, strings.Contains(page, want)}, "[400 true]")
		}
	}
	status, _ := s.upload(ola.Token(), "/moderation/lists?space=chess", compressed([]byte("word\n")),
		"name", "small", "kind", "words")
	s.equal("a compressed list", status, 303)

	deep := strings.Repeat(`{"a":`, 33) + "1" + strings.Repeat("}", 33)
	for _, form := range []string{"rule", "backtest"} {
		s.expect(ola.Token(), "POST", "/plugins/blocklist/"+form+"?space=chess",
			"version=1&onFailure=hold&scope=post&drop=1&active="+digest+"&config="+deep, 400, "32 levels")
	}
}
