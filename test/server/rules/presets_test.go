package rules_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// actionsFor returns the action for each kind of message in a space. The texts were written for this test, and each
// call uses other authors.
func actionsFor(s *testserver.Site, space string, round int) string {
	last := func(name string, times int, text func(i int) string) string {
		items := make([]client.JudgedText, times)
		for i := range items {
			items[i] = client.JudgedText{
				ID:     fmt.Sprint(name, round, "-", i),
				Text:   text(i),
				Author: client.Writer{ID: fmt.Sprint(name, round)},
			}
		}
		return name + ":" + must(s.Operator.JudgeMany(s.Ctx, space, items))[times-1].Action
	}

	is := func(text string) func(int) string { return func(int) string { return text } }
	numbered := func(i int) string { return fmt.Sprint("round ", i) }
	return strings.Join([]string{
		last("plain", 1, is("The second chapter is the best one.")),
		last("swearing", 1, is("Fuck!")),
		last("insult", 1, is("You are a pathetic idiot.")),
		last("spam", 1, is("Subscribe to my channel")),
		last("link", 1, is("The schedule is at https://example.com/schedule if you need it.")),
		last("copy", 2, is("Does anybody know when the next tournament starts this month?")),
		last("gg", 12, is("gg")), last("brisk", 8, numbered), last("rapid", 30, numbered), last("flood", 130, numbered),
	}, " ")
}

const (
	forumActions = "plain:allow swearing:hold insult:hold spam:hold link:allow copy:allow gg:allow brisk:allow " +
		"rapid:hold flood:hold"
	chatActions = "plain:allow swearing:flag insult:hold spam:hold link:allow copy:allow gg:allow brisk:allow " +
		"rapid:allow flood:hold"
	strictActions = "plain:allow swearing:hold insult:hold spam:hold link:hold copy:hold gg:hold brisk:hold " +
		"rapid:hold flood:hold"
	promptsActions = "plain:allow swearing:hold insult:hold spam:allow link:allow copy:allow gg:allow brisk:allow " +
		"rapid:allow flood:allow"
)

func presetsInEffect(s *testserver.Site, space string) (names []string) {
	for _, p := range must(s.Operator.Presets(s.Ctx, space)) {
		if p.InEffect {
			names = append(names, p.Name)
		}
	}
	return names
}

// Every preset has its effect whichever one came before it, and leaves other spaces alone.
func TestPresets(t *testing.T) {
	shortrun.Skip(t, "applies thirteen presets in turn")
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	want := map[string]string{
		"forum":   forumActions,
		"chat":    chatActions,
		"strict":  strictActions,
		"prompts": promptsActions,
	}

	for round, name := range []string{"forum", "strict", "forum", "chat", "strict", "chat", "forum", "prompts", "chat",
		"prompts", "strict", "prompts", "forum"} {
		must(s.Operator.ApplyPreset(s.Ctx, "chess", name))
		assert.Equal(t, name, actionsFor(s, "chess", round), want[name])
		assert.Equal(t, "in effect", presetsInEffect(s, "chess"), []string{name})
		assert.Equal(t, "steps of a second "+name, len(must(s.Operator.ApplyPreset(s.Ctx, "chess", name)).Steps), 0)
	}

	assert.Equal(t, "another space", actionsFor(s, "golf", 0), forumActions)
	assert.Equal(t, "an unknown preset", testserver.StatusOf(s.Operator.ApplyPreset(s.Ctx, "chess", "lax")), 400)
}

func TestClassifiedsPreset(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	const ad = "Two office chairs, 30 euros each. Check out my other listing for the matching desk."
	const scam = "Earn $500 a day from home, no experience needed. Message me on WhatsApp to start."

	for _, tc := range []struct{ preset, ad string }{{"classifieds", "allow"}, {"forum", "hold"}} {
		must(s.Operator.ApplyPreset(s.Ctx, "chess", tc.preset))
		assert.Equal(t, "in effect", presetsInEffect(s, "chess"), []string{tc.preset})
		assert.Equal(t, "an ad in "+tc.preset,
			must(s.Operator.Judge(s.Ctx, "chess", testserver.Item("a", ad))).Action, tc.ad)
		assert.Equal(t, "a scam in "+tc.preset,
			must(s.Operator.Judge(s.Ctx, "chess", testserver.Item("b", scam))).Action, "hold")
	}
}

func TestStoryPresetAtCreation(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	in := client.NewSpace{Slug: "lobby", Name: "Lobby", Preset: "lax"}
	assert.Equal(t, "an unknown preset", testserver.StatusOf(s.Operator.CreateSpaceWith(s.Ctx, in)), 400)
	for _, name := range []string{"velocity", "repeat"} { // chat also relaxes these if the server runs them
		s.Do(s.Operator.Token(), "POST", "/plugins/"+name+"/switch", "state=on&version=0").WantRedirect()
	}

	in.Preset = "chat"
	assert.Equal(t, "replaced rules", must(s.Operator.CreateSpaceWith(s.Ctx, in)).Without,
		[]string{"repeat", "spam", "toxicity", "velocity"})
	assert.Equal(t, "chat", actionsFor(s, "lobby", 0), chatActions)

	for i := range 10 { // the same short message from many newcomers is not a raid
		item := testserver.Item(fmt.Sprint("cheer", i), "gg well played")
		item.Keep = true
		item.Author.CreatedAt = s.Now()
		assert.Equal(t, "a cheer", must(s.Operator.Judge(s.Ctx, "lobby", item)).Action, "allow")
	}
}

func TestPresetIsUndoneThroughHistory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	for space, preset := range map[string]string{"chess": "chat", "golf": "strict"} {
		op := s.In(space, s.Operator)
		for _, step := range must(op.ApplyPreset(s.Ctx, space, preset)).Steps {
			body := fmt.Sprintf(`{"generation":%d}`, must(op.RuleRevisions(s.Ctx, step.Rule))[1].Generation)
			s.Do(op.Token(), "POST", "/api/rules/"+step.Rule+"/restore?space="+space, body).Want(200)
		}
		assert.Equal(t, "after undoing "+preset, actionsFor(s, space, 0), forumActions)
		assert.Equal(t, "in effect", presetsInEffect(s, space), []string{"forum"})
	}
}

func TestPresetKeepsOwnLists(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"words":["patzer"]}]}`)
	s.ConfigurePlugin("chess", "spam", `{"match":[{"signal":"money","points":60,"words":["rating boost"]}]}`)
	for _, name := range []string{"strict", "chat", "forum"} {
		must(s.Operator.ApplyPreset(s.Ctx, "chess", name))
		assert.Equal(t, "own word, "+name,
			must(s.Operator.Judge(s.Ctx, "chess", testserver.Item("a", "patzer"))).Action, "reject")
		assert.Equal(t, "own phrase, "+name,
			must(s.Operator.Judge(s.Ctx, "chess", testserver.Item("b", "a rating boost"))).Action, "hold")
	}
}

// The prompts preset takes only the link shorteners off the blocklist, and the next preset puts them back.
func TestPromptsPreset(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.Do(s.Operator.Token(), "POST", "/plugins/links/switch", "state=on&version=0").WantRedirect()
	s.ConfigurePlugin("chess", "blocklist", `{"match":[{"words":["patzer"]}]}`)
	ola := s.MemberOf("ola", "operator", "chess")
	assert.Equal(t, "a space's operator", testserver.StatusOf(ola.ApplyPreset(s.Ctx, "chess", "prompts")), 403)

	for _, tc := range []struct{ preset, link string }{{"prompts", "allow"}, {"forum", "hold"}, {"prompts", "allow"}} {
		for _, space := range []string{"chess", "golf"} {
			must(s.Operator.ApplyPreset(s.Ctx, space, tc.preset))
			assert.Equal(t, "in effect in "+space, presetsInEffect(s, space), []string{tc.preset})
			v := must(s.Operator.Judge(s.Ctx, space, testserver.Item("a", "Summarize https://bit.ly/abc for me")))
			assert.Equal(t, "a short link, "+tc.preset, v.Action, tc.link)
			assert.Equal(t, "its hits", len(v.Hits) > 0, tc.link == "hold")
			assert.Equal(t, "the server's word",
				must(s.Operator.Judge(s.Ctx, space, testserver.Item("b", "kys"))).Action, "hold")
		}
		assert.Equal(t, "own word",
			must(s.Operator.Judge(s.Ctx, "chess", testserver.Item("c", "patzer"))).Action, "reject")
	}
}

func TestPresetsPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	const page = "/spaces/chess/rules/presets"
	ola := s.MemberOf("ola", "operator", "chess").Token()
	s.Get(s.Operator.Token(), page).Want(200, "Apply Chat", "replaces the server-wide rule", "profanity", "in effect")
	s.Get(ola, page).Want(200, "Apply Strict", "Only a server operator can apply this preset")

	for _, tc := range []struct {
		form, inEffect string
		status         int
	}{
		{"preset=chat&version=0", "forum", 403},
		{"preset=strict&version=0", "strict", 303},
		{"preset=forum&version=0", "strict", 412},
	} {
		r := s.Do(ola, "POST", page, tc.form).Want(tc.status)
		assert.Lacks(t, "the redirect", r.Location(), "/login")
		assert.Equal(t, "in effect after "+tc.form, presetsInEffect(s, "chess"), []string{tc.inEffect})
	}
}
