package rules_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// masked replaces the characters at a verdict's places in one field with asterisks.
func masked(v client.Verdict, field, text string) string {
	characters := []rune(text)
	for _, p := range v.Places {
		if p.Field == field {
			copy(characters[p.Start:], []rune(strings.Repeat("*", p.End-p.Start)))
		}
	}
	return string(characters)
}

func TestStrictPresetMasksPersonalInfo(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	must(s.Operator.ApplyPreset(s.Ctx, "chess", "strict"))

	item := testserver.Item("a", "😀 Room 415: my number is 415-555-0134, and the card is 4111 1111 1111 1111.")
	item.Title = "Für kim@example.org"
	v := must(s.Operator.Judge(s.Ctx, "chess", item))
	assert.Equal(t, "action", v.Action, "hold")
	assert.Equal(t, "title", masked(v, "title", item.Title), "Für ***************")
	assert.Equal(t, "text", masked(v, "text", item.Text),
		"😀 Room 415: my number is ************, and the card is *******************.")

	many := testserver.Item("b", strings.Repeat("a@b.de ", 2857))
	assert.Equal(t, "places in the longest text", len(must(s.Operator.Judge(s.Ctx, "chess", many)).Places), 2857)

	phone := testserver.Item("c", "my number is 415-555-0134")
	assert.Equal(t, "strict", must(s.Operator.Judge(s.Ctx, "chess", phone)).Action, "hold")
	must(s.Operator.ApplyPreset(s.Ctx, "chess", "forum"))
	assert.Equal(t, "forum", must(s.Operator.Judge(s.Ctx, "chess", phone)).Action, "allow")
}

// Only the content itself has the value, so erasing the content erases the value.
func TestPersonalInfoIsNotQuoted(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	const card = "4111 1111 1111 1111"
	moe := s.MemberOf("moe", "moderator", "chess")
	must(s.Operator.ApplyPreset(s.Ctx, "chess", "strict"))

	s.Post(s.MemberOf("ada", "member", "chess"), "chess", "I paid with `"+card+"` yesterday.")
	ticket := s.OpenTickets()[0]
	s.Get(moe.Token(), "/queue/"+ticket.ID.String()).Want(200, "<mark>"+card+"</mark>", "Personal information")

	for path, want := range map[string]string{
		"/api/decisions?space=chess": "Private information",
		"/api/audit":                 "strict",
	} {
		s.Get(s.Operator.Token(), path).Want(200, want).Lacks(card)
	}

	item := testserver.Item("a", card)
	item.Language = "de"
	assert.Equal(t, "the reason", must(s.Operator.Judge(s.Ctx, "chess", item)).Reason,
		"Der Text scheint eine Zahlungskartennummer zu enthalten.")
}

func TestPersonalInfoPlacesFollowSettings(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	s.Do(s.Operator.Token(), "POST", "/plugins/personal-info/switch", "state=on&version=0").WantRedirect()
	must(s.Operator.ApplyPreset(s.Ctx, "chess", "classifieds"))

	item := testserver.Item("a", "415-555-0134, NO9386011117947")
	for space, want := range map[string]string{
		"chess": "415-555-0134, ***************",
		"golf":  "************, ***************",
	} {
		assert.Equal(t, space, masked(must(s.Operator.Judge(s.Ctx, space, item)), "text", item.Text), want)
	}
}
