package rules_test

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
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/testserver"
)

func TestSamplesForgetDeletedContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))
	change := holding("containsWord", "blunder")
	change.Shadow = true
	must(ola.SaveConditions(s.Ctx, "", change))

	const secret = "A secret blunder"
	const famous = "A famous blunder"
	regretted := s.Post(ada, "chess", secret)
	moved := s.Post(ada, "chess", famous)
	b := must(ola.StartBacktest(s.Ctx, client.NewBacktest{
		Rule:   "conditions",
		Config: change.Config,
		Digest: must(ola.Rule(s.Ctx, "conditions")).Shadow.Digest,
	}))
	must(0, ola.FollowBacktest(s.Ctx, b.ID, func(client.BacktestProgress) error { return nil }))

	titles := func() (all []string) {
		for _, sample := range must(ola.Backtest(s.Ctx, b.ID)).Report.Caught {
			all = append(all, strings.Split(sample.Text, "\n")[0])
		}
		for _, stats := range must(ola.RuleStats(s.Ctx, "conditions")) {
			for _, sample := range stats.Samples {
				all = append(all, strings.Split(sample.Text, "\n")[0])
			}
		}
		return slices.Sorted(slices.Values(all))
	}
	assert.Equal(t, "before", titles(), []string{famous, famous, secret, secret})

	must(ada.DeletePost(s.Ctx, regretted.ID, "*"))
	s.Until("the samples are erased", func() bool {
		return slices.Equal(titles(), []string{famous, famous, "[deleted]", "[deleted]"})
	})

	must(s.Operator.MovePost(s.Ctx, moved.ID, "golf"))
	assert.Equal(t, "after a move", titles(), slices.Repeat([]string{"[deleted]"}, 4))
}

func TestSamplesDoNotQuoteStatelessChecks(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"action":"hold","words":["blunder"]}]}`)
	rule := must(ola.Rule(s.Ctx, "blocklist"))
	s.Do(ola.Token(), "POST", "/plugins/blocklist/change/shadow?space=chess", "digest="+rule.Active+
		"&version="+strings.Trim(rule.ETag, `"`)+`&config={"match":[{"action":"reject","words":["blunder"]}]}`).
		WantRedirect()

	const blocked = "It contains a blocked word."
	const omitted = "not stored for a stateless check"
	for _, keep := range []bool{false, true} {
		check := testserver.Item(fmt.Sprint(keep), "A blunder.")
		check.Keep = keep
		assert.Equal(t, "the verdict", must(s.Operator.Judge(s.Ctx, "chess", check)).Reason, blocked)
	}

	var reasons []string
	for _, stats := range must(ola.RuleStats(s.Ctx, "blocklist")) {
		for _, sample := range stats.Samples {
			reasons = append(reasons, sample.ActualWhy, sample.ShadowWhy)
		}
	}
	assert.Equal(t, "the samples' reasons", slices.Sorted(slices.Values(reasons)),
		[]string{blocked, blocked, omitted, omitted})
}

// The pages show a space the same versions as the API does.
func TestSpacesDoNotSeeRejectedVersions(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ola := s.MemberOf("ola", "operator", "chess").Token()
	module := must(abi.AppendManifest(hosttest.RejectAll, []byte(`{"name":"unreleased","abi":"`+abi.Name+`",`+
		`"fields":["text"],"golden":[{"name":"a case","item":{"text":"fine"},"want":{"action":"none"}}]}`)))
	_, _, _ = s.Operator.Upload(s.Ctx, "unreleased", module) // its golden test fails
	assert.Equal(t, "the state", must(s.Operator.Versions(s.Ctx, "unreleased"))[0].State, domain.VersionRejected)
	s.Get(s.Operator.Token(), "/plugins/unreleased").Want(200)
	s.Get(ola, "/plugins/unreleased?space=chess").Want(404)
	s.Get(ola, "/spaces/chess/rules").Want(200).Lacks("unreleased")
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
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ola := s.In("chess", s.MemberOf("ola", "operator", "chess"))
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"action":"hold","words":["patzer"]}]}`)
	digest := must(ola.Rule(s.Ctx, "blocklist")).Active

	files := map[string][]byte{
		"more than 16 MiB":          compressed(bytes.Repeat([]byte("\n"), 2*domain.MaxList+1)),
		"compressed more than once": compressed(compressed([]byte("word\n"))),
	}
	for _, path := range []string{"/moderation/lists", "/plugins/blocklist/lists", "/plugins/blocklist/backtest"} {
		for want, file := range files {
			s.Upload(ola.Token(), path+"?space=chess", "list.txt", file, "name", "big", "kind", "words", "version", "1",
				"active", digest).Want(400, want)
		}
	}
	s.Upload(ola.Token(), "/moderation/lists?space=chess", "list.txt", compressed([]byte("word\n")), "name", "small",
		"kind", "words").WantRedirect()

	deep := strings.Repeat(`{"a":`, 33) + "1" + strings.Repeat("}", 33)
	for _, form := range []string{"rule", "backtest"} {
		s.Do(ola.Token(), "POST", "/plugins/blocklist/"+form+"?space=chess",
			"version=1&onFailure=hold&scope=post&drop=1&active="+digest+"&config="+deep).Want(400, "32 levels")
	}
}
