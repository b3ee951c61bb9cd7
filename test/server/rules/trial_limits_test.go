package rules_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testimage"
	"ticketing/test/testutil/testserver"
)

func TestRestrictedImageIsAlwaysRejected(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")
	game := s.Integration("chess")
	key := s.Key("chess", "judge", "moderate").Key

	photo := testserver.ImagesJSON(testserver.FileJSON(testimage.PhotoFile(1)))
	facts := s.Judge("chess", testserver.StoredJSON("early", photo)).Images[0]
	s.Judge("chess", testserver.StoredJSON("held", `"text":"A gambit",`+photo))
	s.BlockImage("chess", "secret", domain.HashListSettings{Restricted: true}, facts)
	wantApprovalRefused := func(id string) {
		t.Helper()
		s.Do(key, "POST", "/api/spaces/chess/items/decision", `{"id":"`+id+`","decision":"approve"}`).
			Want(409, "restricted")
	}

	assert.Equal(t, "a revision from before the list",
		s.Judge("chess", testserver.StoredJSON("early", photo)).Action, "reject")
	assert.Equal(t, "a new item", s.Judge("chess", testserver.StoredJSON("new", photo)).Action, "reject")
	wantApprovalRefused("new")
	wantApprovalRefused("held")

	held := s.TicketAboutExternal(domain.TicketHeld, "held").ID
	appeal := must(game.Appeal("by-new", "new", "Why?")).ID
	for _, id := range []string{held.String(), appeal.String()} {
		s.Do(key, "POST", "/api/tickets/"+id+"/decide", `{"outcome":"approve"}`).Want(409, "restricted")
		s.Do(key, "POST", "/api/tickets/decide", `{"ids":["`+id+`"],"outcome":"approve"}`).Want(200, `"failed":1`)
		s.Do(key, "POST", "/api/tickets/"+id+"/decide", `{"outcome":"reject"}`).Want(200)
	}

	setTrial(s, game, true)
	const incumbent = `"incumbent":{"action":"allow"},`
	const late = `"timeoutMs":1,"onTimeout":"allow",`
	s.Judge("chess", testserver.StoredJSON("reused", incumbent+`"text":"Hello."`))
	for name, item := range map[string]string{
		"in a trial":        testserver.StatelessJSON(photo),
		"stored":            testserver.StoredJSON("trial", incumbent+photo),
		"with an incumbent": testserver.StatelessJSON(incumbent + photo),
		"a reused revision": testserver.StoredJSON("reused", incumbent+photo),
		"after a timeout":   testserver.StatelessJSON(late + photo),
		"an invalid item":   testserver.StatelessJSON(incumbent + `"language":"?",` + photo),
	} {
		got := s.JudgeAt("chess", "judge/batch",
			`{"partial":true,"items":[`+item+`,`+testserver.StoredJSON("other", `"text":"A patzer"`)+`]}`)
		assert.Equal(t, name, []string{got.Items[0].Action, got.Items[1].Action}, []string{"reject", "allow"})
	}
	wantApprovalRefused("trial")

	unlisted := testserver.ImagesJSON(testserver.FileJSON(testimage.PhotoFile(2)))
	assert.Equal(t, "an image that was not checked in time",
		s.Judge("chess", testserver.StatelessJSON(late+unlisted)).Action, "hold")
	assert.Equal(t, "another image", s.Judge("chess", testserver.StatelessJSON(unlisted)).Action, "allow")
	url := "data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(testimage.PhotoFile(1))
	s.Do(key, "POST", "/v1/moderations", `{"input":[{"type":"image_url","image_url":{"url":"`+url+`"}}]}`,
		"Content-Type", "application/json").Want(200, `"flagged":true`)
}

func TestPagesAnnounceATrial(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	game := s.Integration("chess")
	op := s.Operator.Token()
	moe := s.MemberOf("Moe", "moderator", "chess")
	gus := s.MemberOf("Gus", "moderator", "golf")
	announces := func(token, path string) bool {
		return strings.Contains(s.Get(token, path).Want(200).Body, "nothing is enforced")
	}

	for _, on := range []bool{true, false} {
		setTrial(s, game, on)
		for _, path := range []string{"/queue", "/queue?space=chess", "/spaces/chess/rules", "/spaces/chess/settings",
			"/moderation/rules?space=chess", "/plugins", "/admin", "/admin/spaces"} {
			assert.Equal(t, fmt.Sprint(path, " in a trial: ", on), announces(op, path), on)
		}
		assert.Equal(t, "its moderator's queue", announces(moe.Token(), "/queue"), on)
		assert.Equal(t, "another space", announces(gus.Token(), "/queue") || announces(op, "/queue?space=golf"), false)
	}
}

func TestOperatorsControlTrialsByKeys(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	olga := s.MemberOf("Olga", "operator", "chess")
	key := s.Key("chess", "judge", "moderate").Key
	const space = "/api/spaces/chess"
	const on = `{"trial":true}`
	const off = `{"trial":false}`

	for _, body := range []string{on, off} {
		s.Do(olga.Token(), "PATCH", space, body).Want(200)
	}
	assert.Equal(t, "tickets about an operator's trial", len(s.OpenTickets()), 0)

	for _, body := range []string{on, on, off, on} {
		s.Do(key, "PATCH", space, body).Want(200)
	}
	id := s.WantOpenTickets(s.Operator, 1)[0].ID.String()
	s.Get(olga.Token(), "/queue/"+id).Want(200, "An API key started a trial", "Robot", "/spaces/chess/trial")
	s.Do(key, "POST", "/api/tickets/"+id+"/decide", `{"outcome":"answered"}`).Want(403, "Only an operator")
	s.Do(olga.Token(), "POST", "/api/tickets/"+id+"/decide", `{"outcome":"answered"}`).Want(200)

	s.Do(olga.Token(), "POST", "/spaces/chess/settings", "name=Chess&keyTrials=off").WantRedirect()
	s.Do(key, "PATCH", space, on).Want(200)
	s.Do(key, "PATCH", space, off).Want(200, `"forbidKeyTrials":true`)

	strong := s.Key("", "spaces", "rules").Key
	for _, token := range []string{key, strong} {
		s.Do(token, "PATCH", space, on).Want(403, "does not let API keys start a trial")
		s.Do(token, "PATCH", space, `{"forbidKeyTrials":false,"trial":true}`).Want(403)
	}
	s.Do(olga.Token(), "PATCH", space, on).Want(200)
	s.Get(s.Operator.Token(), "/api/export?space=chess").Want(200, `"forbidKeyTrials":true`)
}

func TestNewTrialKeepsTheLastOne(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	game := s.Integration("chess")
	setTrial(s, game, true)
	judgeManyInTrial(s, game, 30, "An early move", "reject")
	reviewSamples(s, game, 5, func(string) bool { return true })

	for range 2 {
		setTrial(s, game, false)
		setTrial(s, game, true)
	}
	judgeManyInTrial(s, game, 40, "A late move", "reject")
	reviewSamples(s, game, 100, func(text string) bool { return strings.Contains(text, "early") })

	var latest struct{ Earlier []struct{ ID, Items int64 } }
	s.Get(game.API.Token(), "/api/spaces/chess/trial").Want(200).Decode(&latest)
	if len(latest.Earlier) != 1 || latest.Earlier[0].Items != 30 || trialReport(s, game).Reviewed != 40 {
		t.Fatalf("%+v, %+v", latest, trialReport(s, game))
	}

	path := fmt.Sprint("/spaces/chess/trial?id=", latest.Earlier[0].ID)
	s.Get(game.API.Token(), "/api"+path).Want(200, `"active":false`, `"reviewed":30`, `"value":-30`, "An early move")
	s.Get(s.Operator.Token(), "/spaces/chess/trial").Want(200, path)
	s.Get(s.Operator.Token(), path).Want(200, "This is an earlier trial", "An early move")
	s.Get(game.API.Token(), "/api/spaces/chess/trial?id=7").Want(404)
	s.Get(game.API.Token(), "/api/spaces/chess/trial?id=last").Want(400)
}

func TestTrialOffersTheNeededReviewsFirst(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.BlockWords("chess", "patzer", "gambit")
	game := s.Integration("chess")
	reviewer := s.In("chess", s.Operator)
	setTrial(s, game, true)
	judgeManyInTrial(s, game, 150, "A patzer", "allow")
	r := judgeManyInTrial(s, game, 22, "A fine move", "reject")
	assert.Equal(t, "the reviews that it asks for", r.ReviewsNeeded, 40)

	var first string
	listed := map[domain.ID]int{}
	for page, more := (client.Page{Limit: 7}), true; more; more = page.Cursor != "" {
		found := must(reviewer.QualitySamples(s.Ctx, page))
		for _, x := range found.Items {
			listed[x.ID]++
			if len(listed) <= 40 {
				first += x.Text
			}
			assert.Equal(t, "the listings of a sample", listed[x.ID], 1)
		}
		page.Cursor = found.Next
	}
	assert.Equal(t, "all samples", len(listed), 172)
	assert.Equal(t, "the smaller group among the first 40", strings.Count(first, "fine"), 20)

	n := 0
	for range 8 {
		reviewSamples(s, game, 5, func(string) bool {
			n++
			return n%3 == 0
		})
	}
	if r = trialReport(s, game); r.ReviewsNeeded != 0 || r.Conclusion == "too_little_data" {
		t.Errorf("after 40 reviews: %+v", r)
	}
}

func TestFullBacklogCrowdsOutNoOtherSamples(t *testing.T) {
	shortrun.Skip(t, "moderates 1,000 items")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithShards(1))
	game := s.Integration("chess")
	s.SetRules("chess", testserver.WordRule("gambit", "hold"))
	setTrial(s, game, true)
	judgeManyInTrial(s, game, domain.MaxQualityBacklog, "A move", "reject")
	assert.Equal(t, "open samples with a second group", judgeManyInTrial(s, game, 20, "A gambit", "allow").Open, 1_020)

	setTrial(s, game, false)
	setTrial(s, game, true)
	assert.Equal(t, "open samples of a new trial", judgeManyInTrial(s, game, 30, "A late move", "reject").Open, 30)
	assert.Equal(t, "all open samples",
		must(s.In("chess", s.Operator).QualitySamples(s.Ctx, client.Page{})).Open, 1_050)
}
