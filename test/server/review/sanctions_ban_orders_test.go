package review_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// ordersOf returns every order of the steps.
func ordersOf(steps ...string) (all [][]string) {
	if len(steps) == 1 {
		return [][]string{steps}
	}
	for i, first := range steps {
		for _, rest := range ordersOf(slices.Concat(steps[:i], steps[i+1:])...) {
			all = append(all, append([]string{first}, rest...))
		}
	}
	return all
}

func unusedNetwork() string { return fmt.Sprintf("2001:db8:%x::1", serial.Add(1)) }

func unusedEmail() string { return fmt.Sprintf("m%d@example.org", serial.Add(1)) }

func aliasOf(email string) string { return strings.Replace(email, "@", "+2@", 1) }

func TestBanReachesAMailboxInAnyOrder(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy(), testserver.WithEmail())
	orders := slices.Concat(ordersOf("ban", "delete", "return"), ordersOf("mute", "delete", "return"),
		ordersOf("ban", "change", "return"), [][]string{{"change", "delete", "ban", "return"}})
	for i, order := range orders {
		if shortrun.Omits(i, 4) {
			continue
		}

		t.Run(strings.Join(order, ","), func(t *testing.T) {
			s := s.For(t)
			email := unusedEmail()
			first := signUpFrom(s, email, unusedNetwork())
			var second remoteMember
			var sanction client.Sanction
			for _, step := range order {
				switch step {
				case "ban", "mute":
					sanction = must(s.Operator.CreateSanction(s.Ctx, "", sanctionOf(first.Member, step)))
				case "delete":
					deleteAccount(s, first.Member)
				case "change":
					s.ChangeEmail(first.Member, unusedEmail())
				case "return":
					second = signUpFrom(s, aliasOf(email), unusedNetwork())
				}
			}

			second.wantNewPost("", domain.Held)
			s.Do(s.Operator.Token(), "DELETE", "/api/sanctions/"+sanction.ID.String(), "").Want(200)
			second.wantNewPost("", domain.Approved)
		})
	}

	t.Run("an undone change", func(t *testing.T) {
		s := s.For(t)
		sam := signUpFrom(s, "sam@example.org", unusedNetwork())
		s.Verify(sam.Member)
		s.ChangeEmail(sam.Member, "sam@example.net")
		token := s.EmailedToken("sam@example.org", "/address/undo")
		s.Ban("", sam.Member)
		s.Do("", "POST", "/api/users/email/undo", `{"token":"`+token+`","password":"`+testserver.Password+` 2"}`).
			Want(200)
		signUpFrom(s, "sam+2@example.net", unusedNetwork()).wantNewPost("", domain.Held)
	})
}

func TestBanReachesADeletedAccount(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy())
	for _, order := range ordersOf("ban", "delete", "return") {
		t.Run(strings.Join(order, ","), func(t *testing.T) {
			s := s.For(t)
			email := unusedEmail()
			first := signUpFrom(s, email, unusedNetwork())
			post := first.wantNewPost("", domain.Approved)
			must(s.Operator.Report(s.Ctx, domain.KindPost, post.ID, "Spam."))
			var second remoteMember
			var ban client.Sanction
			for _, step := range order {
				switch step {
				case "ban":
					ban = must(s.Operator.CreateSanction(s.Ctx, "", banWithRemoval(first.ID, "")))
					s.AwaitSanctionContent(ban.ID, "removed")
				case "delete":
					deleteAccount(s, first.Member)
				case "return":
					second = signUpFrom(s, unusedEmail(), first.from)
				}
			}

			second.from = unusedNetwork()
			second.wantNewPost("", domain.Held)
			s.Do(s.Operator.Token(), "POST", "/api/sanctions/"+ban.ID.String()+"/undo", "").Want(200)
			second.wantNewPost("", domain.Approved)
			signUpFrom(s, email, first.from).wantNewPost("", domain.Approved)
		})
	}

	t.Run("the same address", func(t *testing.T) {
		s := s.For(t)
		sam := signUpFrom(s, "sam@example.org", unusedNetwork())
		deleteAccount(s, sam.Member)
		alias := signUpFrom(s, "sam+2@example.org", sam.from)
		assert.Equal(t, "the links before the ban", linkedAuthors(s, s.Operator, s.HeldTicket(alias.Member, "")), nil)
		s.Ban("", sam.Member)
		again := signUpFrom(s, "sam@example.org", unusedNetwork())
		s.Do(again.Token(), "POST", "/api/posts", `{"title":"Hello","body":"I am back."}`).Want(403)
	})
}

func TestStoredLinksHoldAnEdit(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithProxy())
	widget := s.Embed("", domain.GuestsAllowed)
	comments := testserver.CommentsPath(s.Post(s.Operator, "", "An article"))
	for _, kind := range []string{"member", "guest"} {
		for _, order := range ordersOf("ban", "return") {
			t.Run(kind+","+strings.Join(order, ","), func(t *testing.T) {
				s := s.For(t)
				home := unusedNetwork()
				join := func() string {
					if kind == "member" {
						return signUpFrom(s, unusedEmail(), home).Token()
					}
					return s.Do("", "POST", "/api/embed/token", `{"guestName":"Gil"}`, "Origin", widget.Origin,
						"X-Forwarded-For", home).Want(200).Field("accessToken")
				}
				write := func(token, method, path string) (c client.Comment) {
					headers := []string{"X-Forwarded-For", unusedNetwork(), "If-Match", "*"}
					if kind == "guest" {
						headers = append(headers, "Origin", widget.Origin)
					}
					r := s.Do(token, method, path, fmt.Sprintf(`{"text":"Day %d."}`, serial.Add(1)), headers...)
					s.Get(s.Operator.Token(), comments+"/"+r.Field("id")).Want(200).Decode(&c)
					return c
				}

				first := testserver.Member{ID: write(join(), "POST", comments).Author.ID}
				var second, path string
				var ban client.Sanction
				for _, step := range order {
					if step == "ban" {
						ban = s.Ban("", first)
						continue
					}
					second = join()
					path = comments + "/" + write(second, "POST", comments).ID.String()
				}

				assert.Equal(t, "an edit", write(second, "PATCH", path).Status, domain.Held)
				assert.Equal(t, "a new comment", write(second, "POST", comments).Status, domain.Held)
				must(s.Operator.LiftSanction(s.Ctx, ban.ID))
				assert.Equal(t, "after the ban", write(second, "POST", comments).Status, domain.Approved)
			})
		}
	}
}

func TestStoredLinksHoldExternalAuthors(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	for _, order := range append(ordersOf("ban", "return"), []string{"ban", "erase", "return"}) {
		for _, w := range []client.Writer{{IP: unusedNetwork()}, {Email: unusedEmail()},
			{LinkKeys: []string{unusedEmail()}}} {
			first := fmt.Sprint("author", serial.Add(1))
			w.ID = first
			actionFor(s, "1", w)
			w.ID += " again"
			var ban client.Sanction
			for _, step := range order {
				switch step {
				case "ban":
					ban = banExternal(s, first)
				case "erase":
					must(0, s.Operator.EraseExternalAuthor(s.Ctx, "chess", first))
				case "return":
					actionFor(s, "1", w)
				}
			}

			what := fmt.Sprint(order, w.IP, w.Email, w.LinkKeys)
			assert.Equal(t, what+": an edit", actionFor(s, "1", client.Writer{ID: w.ID, IP: unusedNetwork()}), "hold")
			assert.Equal(t, what+": only the ID", actionFor(s, "2", client.Writer{ID: w.ID}), "hold")
			must(s.Operator.LiftSanction(s.Ctx, ban.ID))
			assert.Equal(t, what+": after the ban", actionFor(s, "3", w), "allow")
		}
	}

	school := unusedNetwork()
	home := unusedNetwork()
	for i := range domain.MaxHouseholdAuthors + 1 {
		actionFor(s, "1", client.Writer{ID: fmt.Sprint("pupil", i), IP: school, Established: i == 9})
	}

	actionFor(s, "2", client.Writer{ID: "pupil0", IP: home})
	actionFor(s, "2", client.Writer{ID: "pupil1", IP: home})
	banExternal(s, "pupil0")
	assert.Equal(t, "a classmate at home", actionFor(s, "3", client.Writer{ID: "pupil2", IP: unusedNetwork()}), "allow")
	assert.Equal(t, "a sibling at school", actionFor(s, "3", client.Writer{ID: "pupil1", IP: school}), "hold")
}

func TestSpellingsOfAnAddressAreLinked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), testserver.WithProxy())
	for i, tc := range []struct {
		banned, other client.Writer
		want          string
	}{
		{client.Writer{Email: "ab@proton.me"}, client.Writer{Email: "a.b@pm.me"}, "hold"},
		{client.Writer{Email: "shop@ab.fastmail.com"}, client.Writer{Email: "ab@fastmail.com"}, "hold"},
		{client.Writer{IP: "64:ff9b::c000:201"}, client.Writer{IP: "64:ff9b::c633:6409"}, "allow"},
		{client.Writer{IP: "64:ff9b:1::c000:202"}, client.Writer{IP: "192.0.2.2"}, "hold"},
		{client.Writer{IP: "2002:c000:203:1::1"}, client.Writer{IP: "2002:c000:203:2::1"}, "hold"},
		{client.Writer{IP: "2001:0:cb00:7101::3fff:fdfb"}, client.Writer{IP: "192.0.2.4"}, "hold"},
	} {
		tc.banned.ID = fmt.Sprint("banned", i)
		tc.other.ID = fmt.Sprint("other", i)
		actionFor(s, "1", tc.banned)
		banExternal(s, tc.banned.ID)
		assert.Equal(t, tc.other.IP+tc.other.Email, actionFor(s, "1", tc.other), tc.want)
	}

	for _, tc := range []struct {
		banned, other string
		want          domain.Status
	}{
		{"10.1.1.1, 192.0.2.11", "192.0.2.11", domain.Held},
		{"unknown, 192.0.2.12", "127.0.0.2, 192.0.2.12", domain.Held},
		{"203.0.113.1, 192.0.2.13", "203.0.113.1, 192.0.2.13", domain.Held},
		{"10.1.1.1, 203.0.113.2, 192.0.2.14", "10.1.1.1, 203.0.113.3, 192.0.2.14", domain.Approved},
	} {
		s.Ban("", signUpFrom(s, unusedEmail(), tc.banned).Member)
		signUpFrom(s, unusedEmail(), tc.other).wantNewPost("", tc.want)
	}
}
