package gateway

import (
	"bytes"
	"log/slog"
	"mime"
	"strings"
	"testing"

	"ticketing/gateway/edge"
)

// Everybody reads pages in the language that they have chosen, or else that their browser asks for, or else the site's.
func TestLanguageOfPages(t *testing.T) {
	t.Parallel()
	const german, english = `<html lang="de">`, `<html lang="en">`
	s := newStatelessSite(t)
	b := s.browser()
	speaks := func(who *browser, want string, headers ...string) {
		t.Helper()
		page := who.send("GET", "/login", "", headers...).want(200)
		if !strings.Contains(string(page.Body), want) {
			t.Errorf("%v: the page lacks %s", headers, want)
		}
		if !strings.Contains(page.Header.Get("Vary"), "Accept-Language") {
			t.Errorf("a cache could give it to others: %v", page.Header)
		}
	}
	for header, want := range map[string]string{
		"": english, "en-US,en;q=0.9,de;q=0.8": english, "de": german, "de-AT,en;q=0.5": german, "it, de;q=0.5": german,
		"en;q=0.1, de": german, "it": english, "*": english, "nonsense!": english, strings.Repeat("de,", 1000): english,
	} {
		speaks(b, want, "Accept-Language", header)
	}
	form := b.send("POST", "/language", encoded("language", "de", "next", "/search?q=x")).want(303)
	if to := form.Header.Get("Location"); to != "/search?q=x" {
		t.Errorf("it leads to %s", to)
	}
	speaks(b, german, "Accept-Language", "en")
	b.send("POST", "/language", encoded("language", "xx")).want(404)
	speaks(b, german)
	refused := b.send("GET", "/api/posts/nothing", "", "Accept", "application/json")
	if !strings.Contains(string(refused.Body), `"title":"Not Found"`) {
		t.Errorf("the API speaks %s", refused.Body)
	}

	s = newStatelessSite(t, func(c *edge.Config) { c.Language = "de" })
	speaks(s.browser(), german, "Accept-Language", "it")
	speaks(s.browser(), english, "Accept-Language", "it, en;q=0.5")
	_, err := New(Config{Dev: true, Language: "xx"}, s.node.Services, newKeyring(), &s.state, slog.Default())
	if err == nil || !strings.Contains(err.Error(), "en, de") {
		t.Errorf("an unknown language: %v", err)
	}
}

// What is wrong with a form is said in the language of its page, with the numbers of this case.
func TestFaultsInGerman(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	b := s.browser()
	b.send("POST", "/language", encoded("language", "de")).want(303)
	a := b.send("POST", "/signup", encoded("csrf_token", b.token("/signup"), "email", "nobody", "password",
		"a long passphrase")).want(400)
	for _, part := range []string{"Gib eine E-Mail-Adresse ein, zum Beispiel name@example.org.", `value="nobody"`} {
		if !strings.Contains(string(a.Body), part) {
			t.Errorf("the page lacks %q: %s", part, a.Body)
		}
	}
	for _, english := range []string{"Enter", "Password", "must"} {
		if strings.Contains(string(a.Body), ">"+english) {
			t.Errorf("the page has %q", english)
		}
	}
}

// Mails are in the language of whoever asks for them, and in the site's if that is not known.
func TestMailsInGerman(t *testing.T) {
	t.Parallel()
	s, mails := newMailSite(t)
	s.anonymous().do("POST", "/api/users/signup", signUpAnn, "Accept-Language", "de").want(201)
	m := mails.Next()
	subject, err := new(mime.WordDecoder).DecodeHeader(m.Header.Get("Subject"))
	if err != nil || subject != "E-Mail-Adresse bestätigen" || !strings.HasPrefix(m.Text, "Willkommen bei tickets.") ||
		!strings.Contains(m.Text, "Er gilt einen Tag:\n\nhttps://") {
		t.Errorf("%q: %s", subject, m.Text)
	}
	s.anonymous().do("POST", "/api/users/reset", `{"email":"ann@example.org"}`).want(202)
	if m := mails.Next(); !strings.Contains(m.Text, "open this link within 30 minutes:\n\nhttps://") {
		t.Errorf("%s", m.Text)
	}
}

// The sign-in page, emails and the widget follow the browser's language, with or without a region.
func TestMemberLanguages(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ tag, regional, password, welcome, widget string }{
		{"es", "es-MX", "Contraseña", "¡Te damos la bienvenida a tickets.", "{1} comentarios"},
		{"fr", "fr-CA", "Mot de passe", "Bienvenue sur tickets.", "{1} commentaires"},
		{"pt", "pt-BR", "Senha", "Boas-vindas a tickets.", "{1} comentários"},
	} {
		t.Run(tc.tag, func(t *testing.T) {
			t.Parallel()
			s, emails := newMailSite(t)
			for _, header := range []string{tc.tag, tc.regional, tc.regional + ",en;q=0.5"} {
				page := string(s.browser().send("GET", "/login", "", "Accept-Language", header).want(200).Body)
				if !strings.Contains(page, `<html lang="`+tc.tag+`"`) || !strings.Contains(page, tc.password) {
					t.Errorf("Accept-Language %s: %s", header, page)
				}
			}
			s.anonymous().do("POST", "/api/users/signup", signUpAnn, "Accept-Language", tc.regional).want(201)
			if m := emails.Next(); !strings.HasPrefix(m.Text, tc.welcome) || strings.Contains(m.Text, "a day") {
				t.Errorf("the email says %s", m.Text)
			}
			if script := s.browser().send("GET", "/embed.js", "").want(200); !bytes.Contains(script.Body, []byte(tc.widget)) {
				t.Errorf("the widget lacks %q", tc.widget)
			}
		})
	}
}
